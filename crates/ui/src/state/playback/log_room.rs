//! Divides the stage between the picture of the cluster and the replicated log, and picks the log's font size.
//!
//! The log's lengths are pixels at its smallest font size. A larger font scales all of them.

/// The width of a slot.
pub const SLOT: f64 = 60.0;
/// The width of the columns beside the slots: the servers' names, and the contents of their state machines.
pub const MARGIN: f64 = 104.0;
/// The height of a row with two lines.
const ROW: f64 = 39.0;
/// The font sizes with their classes in `log.css`, from the largest.
const FONTS: [(f64, &str); 4] = [
    (18.0, "large"),
    (15.0, "medium"),
    (13.0, "small"),
    (12.0, ""),
];

/// The stage width in pixels below which the log goes under the cluster.
const SIDE_BY_SIDE: f64 = 560.0;
/// The same for a stage that is too low for that, as on a phone in landscape.
const SIDE_BY_SIDE_IF_LOW: f64 = 420.0;
/// The height of such a stage.
const LOW: f64 = 300.0;
/// The least height in pixels that the cluster keeps otherwise.
const CLUSTER: f64 = 250.0;
/// The log's fraction of the stage's height if it is below the cluster, and of its width if it is beside it, as in
/// `log.css`.
const SHARE: f64 = 0.47;

/// The space for the log.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Room {
    /// Its width.
    pub width: f64,
    /// Whether it is below the cluster.
    pub is_stacked: bool,
    /// Whether its rows have no height for a second line.
    pub is_tight: bool,
    /// The font size in pixels, and its class.
    pub font: (f64, &'static str),
}

impl Room {
    /// Returns the room on a stage of this size, for a row per server, and `rest` for everything else.
    pub fn on_stage(width: f64, height: f64, servers: usize, rest: f64) -> Self {
        let needed = servers as f64 * ROW + rest;
        let within = |width: f64, height: f64, is_stacked| {
            let scale = (width / (MARGIN + 4.0 * SLOT)).min(height / needed);
            let fitting = FONTS.into_iter().find(|it| it.0 <= 12.0 * scale);
            let font = fitting.unwrap_or(FONTS[3]);
            Self {
                width: width * 12.0 / font.0,
                is_stacked,
                is_tight: needed > height,
                font,
            }
        };
        let below = within(width, height * SHARE, true);
        let beside = within(width * SHARE, height, false);
        let is_better =
            !below.is_tight && below.font.0 >= beside.font.0 && height * (1.0 - SHARE) >= CLUSTER;
        let is_landscape = width >= SIDE_BY_SIDE_IF_LOW && height < LOW;
        if width < SIDE_BY_SIDE && !is_landscape || is_better {
            below
        } else {
            beside
        }
    }

    /// Returns the width for the clients' timeline, whose font stops growing at 14 pixels.
    pub fn width_for_clients(self) -> f64 {
        let (font, _) = self.font;
        self.width * (font / 14.0).max(1.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_log_gets_the_largest_font_that_fits() {
        let room = |width, height, servers, rest| {
            let room = Room::on_stage(width, height, servers, rest);
            (room.font.0, room.is_stacked, room.is_tight)
        };
        assert_eq!(room(940.0, 690.0, 3, 44.0), (18.0, true, false));
        assert_eq!(room(940.0, 690.0, 5, 150.0), (15.0, false, false));
        assert_eq!(room(680.0, 520.0, 3, 44.0), (18.0, true, false));
        assert_eq!(room(680.0, 340.0, 3, 44.0), (12.0, false, false));
        assert_eq!(room(530.0, 254.0, 5, 150.0), (12.0, false, true));
        assert_eq!(room(390.0, 480.0, 3, 44.0), (13.0, true, false));
        assert_eq!(room(390.0, 480.0, 5, 150.0), (12.0, true, true));
    }
}
