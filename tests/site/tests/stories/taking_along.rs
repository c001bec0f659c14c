//! Somebody takes the picture along: as a drawing that moves, and as a video.

use std::time::Duration;

use site_tests::{Page, story};

/// Catches what the page saves: names and bytes, as numbers.
pub const CATCH: &str = "window.saved = [];
    const files = new Map(), real = URL.createObjectURL;
    URL.createObjectURL = blob => { const address = real.call(URL, blob); files.set(address, blob); return address; };
    HTMLAnchorElement.prototype.click = function () {
        const name = this.download;
        files.get(this.href).arrayBuffer().then(bytes => saved.push({ name, bytes: new Uint8Array(bytes) }));
    }; return null";

/// Opens the dialog in which runs are taken along.
async fn share(page: &Page) {
    page.ask::<()>(CATCH).await;
    page.press("Share").await;
    choose_destination(page, "platform").await;
    // A video up to this moment is short.
    page.ask::<()>("const part = document.querySelector('.destinations select'); if (part) part.selectedIndex = 1; return null")
            .await;
}

pub async fn choose_destination(page: &Page, destination: &str) {
    let choose = format!(
        "const choice = document.querySelector('[name=destination][value={destination}]'); choice?.click(); return !!choice"
    );
    page.wait_until("the destinations are there", async |page| {
        page.ask(&choose).await
    })
    .await;
}

pub async fn says(page: &Page, what: &str) {
    page.wait_until(&format!("it says “{what}”"), async |page| {
        page.notices().await.join(" ").contains(what)
    })
    .await;
}

/// The first thing has happened: a video of that is short.
async fn begin(page: &Page) {
    page.open("?scenario=late-proposer").await;
    page.step().await;
}

#[test]
fn a_run_is_saved_as_a_drawing_that_moves() {
    story(async |page| {
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        share(&page).await;
        choose_destination(&page, "readme").await;
        page.press("Download animated SVG").await;
        says(&page, "Saved hello-animated.svg: ").await;
        page.wait_until("the file is there", async |page| {
            page.ask::<usize>("return saved.length").await == 1
        })
        .await;
        // As a page shows it that has it in an <img>.
        let width: u32 = page
            .ask_later(
                "const done = arguments[arguments.length - 1], { bytes } = saved[0], image = new Image();
                image.onload = () => done(image.naturalWidth);
                image.onerror = () => done(0);
                image.src = URL.createObjectURL(new Blob([bytes], { type: 'image/svg+xml' }));",
            )
            .await;
        assert_eq!(width, 960);
        let moves: bool = page
            .ask("return new TextDecoder().decode(saved[0].bytes).includes('@keyframes')")
            .await;
        assert!(moves);
    });
}

/// The length that a WebM says that it has, in milliseconds: the element 0x4489, a number of eight bytes.
const WEBM_DURATION: &str = "const { bytes } = saved[0], view = new DataView(bytes.buffer);
    const at = bytes.findIndex((byte, at) => byte === 0x44 && bytes[at + 1] === 0x89 && bytes[at + 2] === 0x88);
    return at < 0 ? null : view.getFloat64(at + 3)";
/// The same for an MP4, whose `mvhd` box has a time scale and a duration.
const MP4_DURATION: &str = "const { bytes } = saved[0], view = new DataView(bytes.buffer);
    const at = new TextDecoder('latin1').decode(bytes).indexOf('mvhd');
    return at < 0 ? null : 1000 * view.getUint32(at + 20) / view.getUint32(at + 16)";
const ENCODES_H264: &str = "const settings = { codec: 'avc1.42001f', width: 1280, height: 720 };
    return (await VideoEncoder.isConfigSupported(settings)).supported";
const WITHOUT_H264: &str = "const ask = VideoEncoder.isConfigSupported.bind(VideoEncoder);
    VideoEncoder.isConfigSupported = async settings => settings.codec.startsWith('avc') ? { supported: false } : ask(settings);
    return null";

async fn assert_saves_video(page: Page, is_mp4: bool) {
    share(&page).await;
    page.press("Save as video").await;
    // As long as the video is, and more where others work on the machine.
    let page = page.with_patience(Duration::from_secs(60));
    let (extension, at, signature, duration) = match is_mp4 {
        true => ("mp4", 4, *b"ftyp", MP4_DURATION),
        false => ("webm", 0, [0x1a, 0x45, 0xdf, 0xa3], WEBM_DURATION),
    };
    says(&page, &format!("Saved late-proposer.{extension}: ")).await;
    page.wait_until("the file is there", async |page| {
        page.ask::<usize>("return saved.length").await == 1
    })
    .await;
    let begins: Vec<u8> = page.ask("return [...saved[0].bytes.slice(0, 8)]").await;
    assert_eq!(begins[at..at + 4], signature);
    let duration: Option<f64> = page.ask(duration).await;
    let duration = duration.expect("it says how long it is");
    assert!((4_000.0..30_000.0).contains(&duration), "{duration}");
    let warns =
        "return document.querySelector('.destinations').innerText.includes('cannot encode MP4')";
    assert_eq!(page.ask::<bool>(warns).await, !is_mp4);
    assert!(
        page.has_button("Save as video").await,
        "there can be another"
    );
}

#[test]
fn a_run_is_saved_as_a_video() {
    story(async |page| {
        begin(&page).await;
        // On Linux it falls over its own encoder, and the page does not ask it.
        if site_tests::skipped_in_webkit("its video encoder fails on Linux") {
            return;
        }
        let is_mp4 = page.promised(ENCODES_H264).await;
        assert_saves_video(page, is_mp4).await;
    });
}

#[test]
fn without_an_h264_encoder_the_video_is_a_webm_with_a_warning() {
    story(async |page| {
        begin(&page).await;
        if site_tests::skipped_in_webkit("its video encoder fails on Linux") {
            return;
        }
        page.ask::<()>(WITHOUT_H264).await;
        assert_saves_video(page, false).await;
    });
}

#[test]
fn a_video_is_cancelled_and_nothing_is_left_of_it() {
    story(async |page| {
        begin(&page).await;
        share(&page).await;
        if site_tests::skipped_in_webkit("its video encoder fails on Linux") {
            return;
        }
        page.press("Save as video").await;
        page.press("Cancel video").await;
        says(&page, "The video was canceled.").await;
        assert_eq!(page.focused_name().await, "Save as video");
        // Who closes the dialog does not wait for it either.
        page.press("Save as video").await;
        page.press("Close share").await;
        let window = Duration::from_secs(2);
        page.stays("nothing is saved", window, async |page| {
            page.ask::<usize>("return saved.length").await
        })
        .await;
        assert_eq!(page.ask::<usize>("return saved.length").await, 0);
    });
}

#[test]
fn where_there_can_be_no_video_the_page_says_why() {
    story(async |page| {
        page.open("?scenario=late-proposer").await;
        if page.browser() != "webkit" {
            share(&page).await;
            page.press("Save as video").await;
            says(&page, "nothing has happened yet: play the run first").await;
            page.press("Close share").await;
        }
        page.ask::<()>("delete window.VideoEncoder; return null")
            .await;
        share(&page).await;
        page.wait_until("the button is off", async |page| {
            let button = page.button("Save as video").await;
            let off = button.attr("aria-disabled").await.unwrap();
            off.as_deref() == Some("true")
        })
        .await;
        let button = page.button("Save as video").await;
        assert_eq!(
            page.description(&button).await,
            "This browser cannot encode video."
        );
        assert_eq!(page.accessibility_complaints().await, Vec::<String>::new());
    });
}
