//! What the page's address asks for.

use crate::base::hundredths;
use crate::goals::{GOALS, Goal};
use crate::protocol::{AnyMutation, Mutation};
use crate::scenario::{Scenario, built_in, first};
use crate::simulation::shorten;

/// The slowest speed that the address may ask for.
pub const SLOWEST: f64 = 0.1;
/// The fastest.
pub const FASTEST: f64 = 100.0;

/// The themes that the address may ask for.
pub const THEMES: [&str; 3] = ["auto", "light", "dark"];

/// What stands between two links of one address: their runs are shown beside each other.
pub const BETWEEN: char = '~';

/// How much an embedded page shows around its stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Controls {
    /// The story, all of time, and all that can be done to what is there.
    Full,
    /// The story, play and step, and what a tap on a thing offers.
    #[default]
    Minimal,
    /// Nothing: whoever embeds the page leads through it.
    None,
}

impl Controls {
    /// All of them, with the words of the address.
    pub const ALL: [(Controls, &str); 3] = [
        (Controls::Minimal, "minimal"),
        (Controls::Full, "full"),
        (Controls::None, "none"),
    ];
}

/// The page as the address wants it.
#[derive(Clone, Debug, PartialEq)]
pub struct Wanted {
    /// What to open.
    pub scenario: Scenario,
    /// Whether to play at once.
    pub autoplay: bool,
    /// Whether to ask the reader before something happens, if the address says so.
    pub asks: Option<bool>,
    /// Whether to show the page to a hall.
    pub presents: bool,
    /// How fast; 1 is the usual pace.
    pub speed: f64,
    /// Light or dark, if the address says so.
    pub theme: Option<&'static str>,
    /// The goal that the reader is to go after.
    pub goal: Option<&'static Goal>,
    /// The run that is shared with it, as a link.
    pub link: Option<String>,
    /// The rule with and without which it is shown.
    pub compare: Option<Mutation>,
    /// The same for a rule of any protocol; `compare` has only those of single-decree Paxos.
    pub compare_any: Option<AnyMutation>,
    /// Whether the address leaves it to the page what to open: such a page shows the saved session,
    /// and saves its own even if the user only watches.
    pub keeps: bool,
    /// If the page is part of another one, how much of it is shown.
    pub embed: Option<Controls>,
    /// Whether the other page will say what to open.
    pub awaited: bool,
    /// Why there is nothing to open, if the address asks for a scenario that is not there.
    pub missing: Option<String>,
    /// Whether the page is in a frame without being told that it is a part of another page.
    pub framed: bool,
    /// A sentence for each parameter that could not be followed, which names it.
    pub complaints: Vec<String>,
}

impl Wanted {
    /// What an address wants that asks for nothing.
    pub fn first() -> Self {
        Self {
            scenario: first(),
            autoplay: false,
            asks: None,
            presents: false,
            speed: 1.0,
            theme: None,
            goal: None,
            link: None,
            compare: None,
            compare_any: None,
            keeps: true,
            embed: None,
            awaited: false,
            missing: None,
            framed: false,
            complaints: Vec::new(),
        }
    }

    /// The same in a frame of another page: whoever embeds it is not to have a hand in what the
    /// reader keeps.
    pub fn in_frame(self) -> Self {
        Self {
            keeps: false,
            framed: self.embed.is_none(),
            ..self
        }
    }
}

/// Reads the parameters `scenario`, `goal`, `compare`, `autoplay`, `predict`, `present`, `speed`, `theme`, `embed` and
/// `controls`. Other parameters belong to others: an address often carries some. What is broken is said, and the default
/// used instead.
pub fn read(parameters: Vec<(String, String)>) -> Wanted {
    let mut scenario = None;
    let mut wanted = Wanted::first();
    let mut controls = Controls::default();
    let names_autoplay = parameters.iter().any(|(name, _)| name == "autoplay");
    for (name, value) in parameters {
        // Anybody can write an address, so what it says is shown shortened.
        let shown = shorten(&value, 40);
        match name.as_str() {
            "theme" => match THEMES.iter().find(|theme| **theme == value) {
                Some(theme) => wanted.theme = Some(theme),
                None => wanted.complaints.push(format!(
                    "Invalid theme=“{shown}” in the URL: use auto, light or dark."
                )),
            },
            "scenario" => match built_in(&value) {
                Some(found) => scenario = Some(found),
                None => {
                    wanted.missing = Some(format!("There is no scenario “{shown}”."));
                    wanted.complaints.push(format!(
                        "Unknown scenario=“{shown}” in the URL. Showing “{}” instead.",
                        wanted.scenario.title
                    ));
                }
            },
            "goal" => match GOALS.iter().find(|goal| goal.id == value) {
                Some(goal) => wanted.goal = Some(goal),
                None => wanted.complaints.push(format!(
                    "Unknown goal=“{shown}” in the URL. The challenges are: {}.",
                    GOALS.map(|goal| goal.id).join(", ")
                )),
            },
            "compare" => match AnyMutation::named(&value) {
                Some(rule) => (wanted.compare, wanted.compare_any) = (rule.single(), Some(rule)),
                None => wanted.complaints.push(format!(
                    "Invalid compare=“{shown}” in the URL: use a rule of Multi-Paxos, or one of {}.",
                    Mutation::ALL.map(Mutation::name).join(", ")
                )),
            },
            "embed" => {
                // `controls` may stand before or after this one, so it is looked at again at the
                // end.
                wanted.embed = Some(controls);
                // `www/embed.js` says so when the element that embeds the page has a scenario
                // inside it, which it sends once the page listens.
                wanted.awaited = value == "inline";
            }
            "controls" => match Controls::ALL.iter().find(|(_, word)| *word == value) {
                Some(&(known, _)) => controls = known,
                None => wanted.complaints.push(format!(
                    "Invalid controls=“{shown}” in the URL: use full, minimal or none."
                )),
            },
            "autoplay" | "predict" | "present" => {
                let is = match value.as_str() {
                    // As for an attribute of HTML, the name alone means yes.
                    "" | "true" | "1" => true,
                    "false" | "0" => false,
                    _ => {
                        wanted.complaints.push(format!(
                            "Invalid {name}=“{shown}” in the URL: use true, false or no value."
                        ));
                        continue;
                    }
                };
                match name.as_str() {
                    "autoplay" => wanted.autoplay = is,
                    "predict" => wanted.asks = Some(is),
                    _ => wanted.presents = is,
                }
            }
            "speed" => match crate::base::decimal(&value) {
                Some(speed) if (SLOWEST..=FASTEST).contains(&speed) => wanted.speed = speed,
                _ => wanted.complaints.push(format!(
                    "Invalid speed=“{shown}” in the URL: use a number from {} to {}.",
                    hundredths(SLOWEST),
                    hundredths(FASTEST)
                )),
            },
            _ => {}
        }
    }
    wanted.embed = wanted.embed.map(|_| controls);
    // Whoever follows a link to something must see that, and not the session of another day.
    wanted.keeps = wanted.embed.is_none()
        && scenario.is_none()
        && wanted.goal.is_none()
        && wanted.compare_any.is_none()
        && wanted.complaints.is_empty()
        && !wanted.autoplay
        && !wanted.presents;
    if let Some(found) = scenario {
        // A live cluster has no beginning to look at. An embed still waits for its reader.
        let is_alone = wanted.embed.is_none() && wanted.compare_any.is_none();
        wanted.autoplay |= found.setup.workload.is_some() && !names_autoplay && is_alone;
        wanted.scenario = found;
    }
    wanted
}

/// The link of an address, from what follows its `#`.
pub fn link(fragment: &str) -> Option<String> {
    let link = fragment.strip_prefix('#').unwrap_or(fragment);
    (!link.is_empty()).then(|| link.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parameters(list: &[(&str, &str)]) -> Wanted {
        let owned = list.iter().map(|&(n, v)| (n.to_string(), v.to_string()));
        read(owned.collect())
    }

    #[test]
    fn nothing_asked_for_is_hello_at_rest() {
        let wanted = parameters(&[]);
        assert_eq!(wanted.scenario.id, "hello");
        assert!(!wanted.autoplay);
        assert_eq!(wanted.speed, 1.0);
        assert!(wanted.complaints.is_empty());
        assert!(wanted.keeps);
        assert_eq!(wanted.theme, None);
    }

    #[test]
    fn what_follows_the_number_sign_is_a_link() {
        assert_eq!(link(""), None);
        assert_eq!(link("#"), None);
        assert_eq!(link("#1abc").as_deref(), Some("1abc"));
    }

    #[test]
    fn a_theme_is_one_of_three() {
        assert_eq!(parameters(&[("theme", "dark")]).theme, Some("dark"));
        let wrong = parameters(&[("theme", "pink")]);
        assert_eq!(wrong.theme, None);
        assert!(wrong.complaints[0].contains("theme"));
        assert!(!parameters(&[("scenario", "duel")]).keeps);
    }

    #[test]
    fn an_embedded_page_says_how_much_is_shown_and_opens_no_session() {
        assert_eq!(parameters(&[]).embed, None);
        let plain = parameters(&[("embed", "")]);
        assert_eq!(plain.embed, Some(Controls::Minimal));
        assert!(!plain.keeps && !plain.awaited && plain.missing.is_none());
        let full = parameters(&[("controls", "full"), ("embed", "inline")]);
        assert_eq!(full.embed, Some(Controls::Full));
        assert!(full.awaited);
        let wrong = parameters(&[("embed", ""), ("controls", "some"), ("scenario", "nope")]);
        assert_eq!(wrong.embed, Some(Controls::Minimal));
        assert!(wrong.complaints[0].contains("controls=“some”"));
        let missing = wrong.missing.unwrap_or_default();
        assert_eq!(missing, "There is no scenario “nope”.");
    }

    #[test]
    fn what_is_compared_is_a_broken_rule_and_a_wrong_name_is_told_all() {
        let wanted = parameters(&[("compare", "promise-hides-vote")]);
        assert_eq!(wanted.compare, Some(Mutation::PromiseHidesVote));
        assert!(!wanted.keeps, "whoever follows it must see that");
        let wrong = parameters(&[("compare", "votes")]);
        assert_eq!(wrong.compare, None);
        for rule in Mutation::ALL {
            assert!(wrong.complaints[0].contains(rule.name()));
        }
    }

    #[test]
    fn in_a_frame_nothing_is_kept_with_embed_or_without() {
        for list in [&[][..], &[("speed", "2")], &[("embed", "")]] {
            let wanted = parameters(list);
            let framed = wanted.clone().in_frame();
            assert!(!wanted.framed && !framed.keeps);
            assert_eq!(framed.framed, wanted.embed.is_none(), "{list:?}");
        }
    }

    #[test]
    fn sound_parameters_are_followed_and_foreign_ones_left_alone() {
        let wanted = parameters(&[
            ("scenario", "hello"),
            ("autoplay", ""),
            ("speed", "2.5"),
            ("utm_source", "blog"),
        ]);
        assert!(wanted.autoplay);
        assert_eq!(wanted.speed, 2.5);
        assert!(wanted.complaints.is_empty());
        assert!(!parameters(&[("autoplay", "false")]).autoplay);
    }

    #[test]
    fn a_class_is_asked_and_shown_what_the_address_says() {
        let plain = parameters(&[]);
        assert_eq!((plain.asks, plain.presents), (None, false));
        let asked = parameters(&[("predict", "")]);
        assert_eq!((asked.asks, asked.presents), (Some(true), false));
        // What somebody else has left in this browser is nothing for a hall.
        assert!(asked.keeps && !parameters(&[("present", "")]).keeps);
        let quiet = parameters(&[("present", "1"), ("predict", "false")]);
        assert_eq!((quiet.asks, quiet.presents), (Some(false), true));
        assert!(parameters(&[("predict", "maybe")]).complaints[0].contains("predict=“maybe”"));
    }

    #[test]
    fn broken_parameters_are_named_and_change_nothing() {
        for speed in ["abc", "", "-1", "0", "NaN", "inf", "1e9"] {
            let wanted = parameters(&[("speed", speed)]);
            assert_eq!(wanted.speed, 1.0);
            assert!(wanted.complaints[0].contains("speed"), "{speed}");
        }
        let wanted = parameters(&[("scenario", "<b>nope</b>"), ("autoplay", "maybe")]);
        assert_eq!(wanted.scenario.id, "hello");
        assert_eq!(wanted.complaints.len(), 2);
        assert!(wanted.complaints[0].contains("scenario=“<b>nope</b>”"));
        assert!(wanted.complaints[1].contains("autoplay"));
        let long = parameters(&[("scenario", &"x".repeat(10_000))]);
        assert!(long.complaints[0].chars().count() < 150);
    }
}
