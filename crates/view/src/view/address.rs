//! Parses the web page's URL: its query parameters, and its fragment, which may hold a *share link* (a whole run,
//! encoded as text).

use crate::base::{hundredths, t};
use crate::goals::{GOALS, Goal};
use crate::protocol::rule::Rule;
use crate::protocol::{AnyMutation, Mutation};
use crate::scenario::{Scenario, View, built_in, first};
use crate::simulation::shorten;

/// The lowest playback speed that a URL can set.
pub const SLOWEST: f64 = 0.1;
/// The highest playback speed that a URL can set.
pub const FASTEST: f64 = 100.0;

/// The values of the `theme` parameter.
pub const THEMES: [&str; 3] = ["auto", "light", "dark"];

/// The separator between two share links in one URL, whose runs are then compared side by side.
pub const BETWEEN: char = '~';

/// The controls that an embedded page shows around its picture of the cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Controls {
    /// Captions, the timeline, and the tools for editing the cluster.
    Full,
    /// Captions, playback, and the actions on existing processes and messages.
    #[default]
    Minimal,
    /// No controls: the embedding page drives playback.
    None,
}

impl Controls {
    /// Every variant, with its value in the `controls` parameter.
    pub const ALL: [(Controls, &str); 3] = [
        (Controls::Minimal, "minimal"),
        (Controls::Full, "full"),
        (Controls::None, "none"),
    ];
}

/// The settings that the page's URL requests.
#[derive(Clone, Debug, PartialEq)]
pub struct Wanted {
    /// The scenario to open.
    pub scenario: Scenario,
    /// Whether to start playing at once.
    pub autoplay: bool,
    /// Whether quiz mode is on, if the URL has the `predict` parameter.
    pub asks: Option<bool>,
    /// Whether to start in presentation mode.
    pub presents: bool,
    /// The playback speed, where 1 is normal.
    pub speed: f64,
    /// One of [`THEMES`], if the URL sets a theme.
    pub theme: Option<&'static str>,
    /// The challenge to start.
    pub goal: Option<&'static Goal>,
    /// The share link from the URL's fragment.
    pub link: Option<String>,
    /// The single-decree rule to compare: the scenario is shown side by side with the rule intact and broken.
    pub compare: Option<Mutation>,
    /// Like `compare`, but for a rule of any protocol.
    pub compare_any: Option<AnyMutation>,
    /// Whether the page restores the saved session, and saves the new session even if the user only watches. That is
    /// the case if the URL requests nothing in particular to open.
    pub keeps: bool,
    /// The controls to show, if the page is embedded in another.
    pub embed: Option<Controls>,
    /// Whether the embedding page will send the scenario to open.
    pub awaited: bool,
    /// The error message, if the URL names an unknown scenario.
    pub missing: Option<String>,
    /// Whether the page is in an iframe although its URL has no `embed` parameter.
    pub framed: bool,
    /// An error message for each invalid parameter.
    pub complaints: Vec<String>,
}

impl Wanted {
    /// Returns the settings of a URL without parameters.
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

    /// Adapts the settings to a page inside an iframe. Such a page uses no saved session, so that the embedding page
    /// cannot influence the user's saved data.
    pub fn in_frame(self) -> Self {
        Self {
            keeps: false,
            framed: self.embed.is_none(),
            ..self
        }
    }
}

/// Parses the parameters `scenario`, `goal`, `compare`, `autoplay`, `predict`, `present`, `speed`, `theme`, `embed` and
/// `controls`. Other parameters, such as those for tracking, are ignored. An invalid value is reported in
/// [`Wanted::complaints`], and the default is used instead.
pub fn read(parameters: Vec<(String, String)>) -> Wanted {
    let mut scenario = None;
    let mut wanted = Wanted::first();
    let mut controls = Controls::default();
    let names_autoplay = parameters.iter().any(|(name, _)| name == "autoplay");
    for (name, value) in parameters {
        // A URL is untrusted, so error messages quote only the start of a value.
        let shown = shorten(&value, 40);
        match name.as_str() {
            "scenario" => match built_in(&value) {
                Some(found) => scenario = Some(found),
                None => {
                    wanted.missing = Some(t!("There is no scenario “{shown}”."));
                    wanted.complaints.push(t!(
                        "Unknown scenario=“{shown}” in the URL. Showing “{title}” instead.",
                        title = wanted.scenario.shown_title()
                    ));
                }
            },
            "embed" => {
                // `controls` may come before or after `embed`, so it is applied again at the end.
                wanted.embed = Some(controls);
                // `www/embed.js` uses the value `inline` if its HTML element contains a scenario, which it sends once
                // the page is listening.
                wanted.awaited = value == "inline";
            }
            "controls" => match Controls::ALL.iter().find(|(_, word)| *word == value) {
                Some(&(known, _)) => controls = known,
                None => wanted.complaints.push(t!(
                    "Invalid controls=“{shown}” in the URL: use full, minimal or none."
                )),
            },
            _ => read_setting(&mut wanted, &name, &value, &shown),
        }
    }
    wanted.embed = wanted.embed.map(|_| controls);
    // If the URL requests something specific, show that instead of the saved session.
    wanted.keeps = wanted.embed.is_none()
        && scenario.is_none()
        && wanted.goal.is_none()
        && wanted.compare_any.is_none()
        && wanted.complaints.is_empty()
        && !wanted.autoplay
        && !wanted.presents;
    if let Some(found) = scenario {
        // A cluster whose clients keep sending commands has nothing to show at its start, so it plays at once, unless
        // the page is embedded, shows a comparison or has an `autoplay` parameter.
        let is_alone = wanted.embed.is_none() && wanted.compare_any.is_none();
        wanted.autoplay |= found.setup.workload.is_some() && !names_autoplay && is_alone;
        wanted.scenario = found;
    }
    wanted
}

/// Applies a parameter that does not depend on other parameters. `shown` is its value as error messages quote it.
fn read_setting(wanted: &mut Wanted, name: &str, value: &str, shown: &str) {
    match name {
        "theme" => match THEMES.iter().find(|theme| **theme == value) {
            Some(theme) => wanted.theme = Some(theme),
            None => wanted.complaints.push(t!(
                "Invalid theme=“{shown}” in the URL: use auto, light or dark."
            )),
        },
        // The page reads a valid view itself, because `Wanted` cannot gain a field.
        "view" if View::named(value).is_none() => wanted.complaints.push(t!(
            "Invalid view=“{shown}” in the URL: use cluster, sequence, lanes or log."
        )),
        "goal" => match GOALS.iter().find(|goal| goal.id == value) {
            Some(goal) => wanted.goal = Some(goal),
            None => wanted.complaints.push(t!(
                "Unknown goal=“{shown}” in the URL. The challenges are: {choices}.",
                choices = GOALS.map(|goal| goal.id).join(", ")
            )),
        },
        "compare" => match AnyMutation::named(value) {
            Some(rule) => (wanted.compare, wanted.compare_any) = (rule.single(), Some(rule)),
            None => wanted.complaints.push(t!(
                "Invalid compare=“{shown}” in the URL: use a rule of Multi-Paxos, or one of {choices}.",
                choices = Rule::ALL.map(Rule::name).join(", ")
            )),
        },
        "autoplay" | "predict" | "present" => {
            let is_on = match value {
                // As with an HTML attribute, the name alone means true.
                "" | "true" | "1" => true,
                "false" | "0" => false,
                _ => {
                    wanted.complaints.push(t!(
                        "Invalid {name}=“{shown}” in the URL: use true, false or no value."
                    ));
                    return;
                }
            };
            match name {
                "autoplay" => wanted.autoplay = is_on,
                "predict" => wanted.asks = Some(is_on),
                _ => wanted.presents = is_on,
            }
        }
        "speed" => match crate::base::decimal(value) {
            Some(speed) if (SLOWEST..=FASTEST).contains(&speed) => wanted.speed = speed,
            _ => wanted.complaints.push(t!(
                "Invalid speed=“{shown}” in the URL: use a number from {least} to {most}.",
                least = hundredths(SLOWEST),
                most = hundredths(FASTEST)
            )),
        },
        _ => {}
    }
}

/// Returns the link in a URL's fragment, without the `#`. Returns `None` if the fragment is empty.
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
    fn url_without_parameters_opens_hello_paused() {
        let wanted = parameters(&[]);
        assert_eq!(wanted.scenario.id, "hello");
        assert!(!wanted.autoplay);
        assert_eq!(wanted.speed, 1.0);
        assert!(wanted.complaints.is_empty());
        assert!(wanted.keeps);
        assert_eq!(wanted.theme, None);
    }

    #[test]
    fn fragment_is_read_as_a_link() {
        assert_eq!(link(""), None);
        assert_eq!(link("#"), None);
        assert_eq!(link("#1abc").as_deref(), Some("1abc"));
    }

    #[test]
    fn unknown_theme_is_reported() {
        assert_eq!(parameters(&[("theme", "dark")]).theme, Some("dark"));
        let wrong = parameters(&[("theme", "pink")]);
        assert_eq!(wrong.theme, None);
        assert!(wrong.complaints[0].contains("theme"));
        assert!(!parameters(&[("scenario", "duel")]).keeps);
    }

    #[test]
    fn embed_sets_the_controls_and_uses_no_saved_session() {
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
    fn compare_takes_a_rule_and_its_error_lists_all_rules() {
        let wanted = parameters(&[("compare", "promise-hides-vote")]);
        assert_eq!(wanted.compare, Some(Mutation::PromiseHidesVote));
        assert!(!wanted.keeps, "the URL must open the comparison");
        let wrong = parameters(&[("compare", "votes")]);
        assert_eq!(wrong.compare, None);
        for rule in Mutation::ALL {
            assert!(wrong.complaints[0].contains(rule.name()));
        }
    }

    #[test]
    fn page_in_a_frame_never_uses_the_saved_session() {
        for list in [&[][..], &[("speed", "2")], &[("embed", "")]] {
            let wanted = parameters(list);
            let framed = wanted.clone().in_frame();
            assert!(!wanted.framed && !framed.keeps);
            assert_eq!(framed.framed, wanted.embed.is_none(), "{list:?}");
        }
    }

    #[test]
    fn valid_parameters_are_applied_and_unknown_ones_ignored() {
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
    fn predict_and_present_set_quiz_and_presentation_mode() {
        let plain = parameters(&[]);
        assert_eq!((plain.asks, plain.presents), (None, false));
        let asked = parameters(&[("predict", "")]);
        assert_eq!((asked.asks, asked.presents), (Some(true), false));
        // A presentation must not show a session that an earlier user saved in this browser.
        assert!(asked.keeps && !parameters(&[("present", "")]).keeps);
        let quiet = parameters(&[("present", "1"), ("predict", "false")]);
        assert_eq!((quiet.asks, quiet.presents), (Some(false), true));
        assert!(parameters(&[("predict", "maybe")]).complaints[0].contains("predict=“maybe”"));
    }

    #[test]
    fn invalid_parameters_are_reported_and_change_nothing() {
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
