//! The startup code and hooks that the two root components share: that of the full playground, and that of an *embed*,
//! which is the page inside a frame of another site.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use web_sys::{CustomEvent, CustomEventInit};
use yew::prelude::*;

use super::keys::use_keys;
use super::theme;
use crate::app::browser::dom::{
    find, fragment, is_framed, on_window, parameters, set_on_root, text,
};
use crate::app::browser::focus_recovery::use_focus_recovery;
use crate::app::browser::identity::ByAddress;
use crate::app::import::files::use_dropping;
use crate::app::lessons::quiz::use_teaching_attributes;
use crate::app::playback::clock::use_clock;
use crate::app::playback::painter::Painter;
use crate::app::state::{Build, Mode, Page, Runs};
use crate::base::i18n::set_catalog;
use crate::view::address::{self, Wanted};

/// Starts the page by rendering a root component into `#playground`.
pub fn start<Root: BaseComponent<Properties = AppProps>>() {
    report_panics();
    // `front-language.js` has downloaded it, unless the page is in English.
    set_catalog(&text(&js_sys::global(), "paxosCatalog").unwrap_or_default());
    let wanted = wanted();
    let Some(place) = find::<web_sys::Element>("#playground") else {
        return;
    };
    if wanted.embed.is_some() {
        place.set_class_name("embedded");
    } else {
        // Apply the theme here, because comparisons and presentations have no theme button to do so.
        set_on_root("data-theme", Some(theme::initial(wanted.theme)));
    }
    let props = AppProps {
        wanted: Rc::new(wanted),
    };
    // Render in a separate task, so that the browser can handle input after the long task of starting the WebAssembly.
    let draw = || drop(yew::Renderer::<Root>::with_root_and_props(place, props).render());
    Timeout::new(0, draw).forget();
}

/// Reads the options from the URL.
fn wanted() -> Wanted {
    let mut wanted = address::read(parameters());
    if is_framed() {
        wanted = wanted.in_frame();
    }
    wanted.link = fragment();
    wanted
}

/// Reports panics to `rescue.js`, which still works after a panic. To test that, a page with `?crash-test` in its URL
/// panics when the window gets the event `paxos:crash-test`.
fn report_panics() {
    yew::set_custom_panic_hook(Box::new(|info| {
        let init = CustomEventInit::new();
        init.set_detail(&info.to_string().into());
        let event = CustomEvent::new_with_event_init_dict("paxos:panic", &init);
        if let (Some(window), Ok(event)) = (web_sys::window(), event) {
            let _ = window.dispatch_event(&event);
        }
    }));
    let search = web_sys::window().and_then(|window| window.location().search().ok());
    if search.as_deref() == Some("?crash-test") {
        on_window("paxos:crash-test", |_| panic!("test crash"));
    }
}

/// The props of a root component.
#[derive(Properties, PartialEq)]
pub struct AppProps {
    /// What the URL asks for.
    pub wanted: Rc<Wanted>,
}

/// Extra markup that depends on the build of the page: the one for the built-in protocols, or the one for users'
/// programs.
#[derive(Default)]
pub struct Extras {
    /// Goes before the picture of the cluster, except in a presentation.
    pub before: Html,
    /// Goes after the picture of the cluster, except in an embed.
    pub after: Html,
}

/// Runs the clock and installs the input listeners, in the playground and in an embed alike.
#[hook]
pub fn use_playback(page: &UseReducerHandle<Page>) -> ByAddress<Painter> {
    let painter = use_memo((), |()| Painter::default());
    let dispatch = page.dispatcher();
    let moved = painter.clone();
    let animate = Rc::new(move |instant| moved.animate(instant));
    // Stop this clock during a comparison of two runs, which has its own.
    let clocked = page.side_by_side().is_none().then_some(&**page);
    use_clock(clocked, &dispatch, Some(painter.clone()), animate);
    use_root_attributes(page);
    use_teaching_attributes(page);
    use_dropping(&dispatch);
    use_keys(page);
    use_focus_recovery();
    ByAddress(painter)
}

/// Mirrors the page's state in attributes of the root element, for tests and embedding pages. `data-beat` is the index
/// of the lesson's shown caption.
#[hook]
fn use_root_attributes(page: &Page) {
    let [chosen, learned] = page.decided();
    let violation = Page::violation(&page.run()).map(|it| it.0);
    let playing = page.time.mode != Mode::Paused;
    let note = page.shown_note(&page.run());
    // The stage measures itself after the first rendering. Wait for the second, because `www/start` then uncovers it.
    let is_laid_out = use_state_eq(|| false);
    let setter = is_laid_out.setter();
    use_effect_with((), move |()| setter.set(true));
    let all = (chosen, learned, violation, playing, note, page.is_loaded());
    use_effect_with(is_laid_out.then_some(all), |all| {
        let Some((chosen, learned, violation, playing, note, is_loaded)) = all else {
            return;
        };
        set_on_root("data-chosen", chosen.as_deref());
        set_on_root("data-learned", learned.as_deref());
        set_on_root("data-violation", *violation);
        set_on_root("data-beat", note.map(|note| note.to_string()).as_deref());
        set_on_root("data-playing", Some(&playing.to_string()));
        // Set this last, because tests wait for it and then read the other attributes.
        set_on_root("data-ready", is_loaded.then_some("true"));
    });
}
