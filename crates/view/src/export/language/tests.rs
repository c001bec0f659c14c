use crate::base::i18n::{key, set_catalog};
use crate::export::figure::labels::LABELS;
use crate::export::{Assets, Chart, Figure, Format, export, figure};
use crate::scenario::{Played, built_in};
use crate::view::letters::{characters_in, columns, width};

/// Selects Chinese for this thread, with these translations.
fn load(entries: &[(&str, &str)]) {
    let keys = String::from_iter(entries.iter().map(|it| format!("{:07x}", key(it.0))));
    let texts = Vec::from_iter(entries.iter().map(|it| it.1)).join("\n");
    set_catalog(&format!("zh\n{}\n{keys}\n{texts}\n", "0".repeat(200)));
}

fn hello() -> Played {
    Played::of(built_in("hello").unwrap()).unwrap()
}

fn pictures() -> [String; 3] {
    let text = |format| export(format, &hello()).unwrap().remove(0).text;
    [
        text(Format::Svg),
        text(Format::SvgAnimated),
        Chart::picture(&hello()).unwrap(),
    ]
}

#[test]
fn a_picture_declares_its_language_unless_that_is_english() {
    assert!(pictures().iter().all(|svg| !svg.contains(" lang=")));
    load(&[
        ("hello\u{4}Hello", "你好"),
        ("acceptor", "接受者"),
        ("promised", "已承诺"),
        ("promise {ballot}", "承诺 {ballot}"),
    ]);
    for (svg, label) in pictures()
        .iter()
        .zip([">接受者<", ">已承诺<", ">承诺 1.P<"])
    {
        let document = roxmltree::Document::parse(svg).unwrap();
        assert_eq!(document.root_element().attribute("lang"), Some("zh"));
        assert!(
            svg.contains(">你好</title>") && svg.contains(label),
            "{label}"
        );
    }
}

#[test]
fn a_figure_has_its_own_labels_and_shares_its_controller() {
    let element = || {
        let figure = Figure::of(&hello(), Some("https://example.org/"), false).unwrap();
        figure
            .element(Assets::InlineWithoutController, None)
            .replace(" v-pre", "")
    };
    let (english, controller) = (element(), Figure::controller());
    assert!(!english.contains(" lang=") && !english.contains("data-labels"));
    load(&[
        ("Play", "<播放>"),
        ("Open the live run", "\"打开\""),
        ("Your files", "你的文件"),
    ]);
    assert_eq!(Figure::controller(), controller);
    let html = element();
    let document = roxmltree::Document::parse(&html).unwrap();
    let element = document.root_element().first_child().unwrap();
    assert_eq!(element.attribute("lang"), Some("zh"));
    let labels = element.attribute("data-labels").unwrap();
    assert!(
        labels.starts_with("{\"Play\":") && labels.contains("播放") && !labels.contains(','),
        "{labels}"
    );
    assert!(
        document
            .descendants()
            .any(|it| it.attribute("aria-label") == Some("\"打开\""))
    );
    let file = figure(&hello(), None).unwrap().text;
    assert!(file.starts_with("<!DOCTYPE html><html lang=\"zh\">"));
}

#[test]
fn the_controller_uses_every_label() {
    let controller = Figure::controller();
    for label in LABELS {
        assert!(controller.contains(&format!("'{label}'")), "{label}");
    }
}

#[test]
fn chinese_text_and_its_punctuation_are_measured_at_full_width() {
    assert!(width("“”", 10.0) < 12.0);
    load(&[]);
    for sign in "“”，。（）：、…选".chars() {
        assert!(width(&sign.to_string(), 10.0) >= 10.0, "{sign}");
    }
    assert_eq!(columns("选票 1.P"), 8);
    assert_eq!(
        ["abcdefgh", "一二三四五六"].map(|text| characters_in(6, text)),
        [6, 3]
    );
}
