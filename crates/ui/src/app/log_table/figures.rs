//! The drawings that a lesson shows in place of the log.

use std::fmt::Write as _;

use yew::prelude::*;

use crate::base::t;
use crate::protocol::Kind;
use crate::scenario::guide::Figure;

/// The messages of phase 1 and phase 2, in order.
const ROUND: [Kind; 4] = [Kind::Prepare, Kind::Promise, Kind::Accept, Kind::Accepted];
/// The width of one message delay, and of the labels on the left.
const DELAY: usize = 74;
const LEFT: usize = 60;

/// Draws a figure.
pub fn figure(figure: Figure) -> Html {
    let (description, drawing) = match figure {
        Figure::Roles => (
            t!("One server is a proposer, an acceptor and a learner."),
            roles(),
        ),
        Figure::FourDelays => (
            t!("The first command takes four delays: Prepare, Promise, Accept and Accepted."),
            delays(40, t!("First command: 4 delays"), &ROUND),
        ),
        Figure::TwoDelays => (
            t!("The first command takes four delays. The next takes two: Accept and Accepted."),
            delays(0, t!("First command: 4 delays"), &ROUND)
                + &delays(88, t!("Next command: 2 delays"), &ROUND[2..]),
        ),
    };
    let description = escaped(description);
    let svg = format!(
        r#"<svg class="idea" viewBox="0 0 364 172" role="img" aria-label="{description}">{drawing}</svg>"#
    );
    Html::from_html_unchecked(svg.into())
}

fn roles() -> String {
    let mut svg = format!(
        r#"<circle cx="62" cy="86" r="42"/><text class="name" x="62" y="91">{}</text>"#,
        escaped(t!("server"))
    );
    let roles = [
        (t!("proposer"), t!("asks for votes")),
        (t!("acceptor"), t!("promises and votes")),
        (t!("learner"), t!("learns what is chosen")),
    ];
    for ((role, job), y) in roles.into_iter().zip([32, 86, 140]) {
        let (role, job) = (escaped(role), escaped(job));
        let _ = write!(
            svg,
            r#"<g transform="translate(260 {y})"><path class="lane" d="M-84 0L-156 {}"/><rect x="-84" y="-22" width="168" height="44" rx="9"/><text class="name" y="-3">{role}</text><text y="14">{job}</text></g>"#,
            86 - y
        );
    }
    svg
}

/// Draws messages that go back and forth between the leader and its followers, each one delay wide.
fn delays(top: usize, title: &str, messages: &[Kind]) -> String {
    let [title, leader, followers] = [title, t!("leader"), t!("followers")].map(escaped);
    let mut svg = format!(
        r#"<g transform="translate({LEFT} {top})"><text class="name start" y="13">{title}</text><text x="-30" y="28">{leader}</text><text x="-30" y="78">{followers}</text><path class="lane" d="M0 24h300M0 74h300"/>"#
    );
    for (index, kind) in messages.iter().enumerate() {
        let x = index * DELAY + DELAY / 2;
        let flip = if kind.is_answer() { -1 } else { 1 };
        let _ = write!(
            svg,
            r#"<g transform="translate({x} 49)"><path class="arrow" transform="scale(1 {flip})" d="M-37 -25L37 25m-10 -2l10 2l-6 -8"/><rect x="-31" y="-9" width="62" height="18" rx="4"/><text y="4">{}</text></g>"#,
            kind.title()
        );
    }
    svg + "</g>"
}

/// Escapes a translation, which may contain any character, for an attribute or a text of the markup.
fn escaped(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('"', "&quot;")
}
