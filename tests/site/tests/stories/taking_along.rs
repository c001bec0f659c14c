//! Tests exporting a run as an animated SVG and as a video.

use std::time::Duration;

use site_tests::{Page, story};

/// A script that intercepts downloads, and records their names and bytes in `window.saved`.
pub const CATCH: &str = "window.saved = [];
    const files = new Map(), real = URL.createObjectURL;
    URL.createObjectURL = blob => { const address = real.call(URL, blob); files.set(address, blob); return address; };
    HTMLAnchorElement.prototype.click = function () {
        const name = this.download;
        files.get(this.href).arrayBuffer().then(bytes => saved.push({ name, bytes: new Uint8Array(bytes) }));
    }; return null";

/// Intercepts downloads and opens the Share dialog at its video options.
async fn share(page: &Page) {
    page.ask::<()>(CATCH).await;
    page.press("Share").await;
    choose_destination(page, "platform").await;
    // Export only up to the current time, to keep the video short.
    page.ask::<()>("const part = document.querySelector('.destinations select'); if (part) part.selectedIndex = 1; return null")
            .await;
}

/// Selects an export destination in the Share dialog.
pub async fn choose_destination(page: &Page, destination: &str) {
    let choose = format!(
        "const choice = document.querySelector('[name=destination][value={destination}]'); choice?.click(); return !!choice"
    );
    page.wait_until("the destinations are listed", async |page| {
        page.ask(&choose).await
    })
    .await;
}

pub async fn says(page: &Page, what: &str) {
    page.wait_until(&format!("a notice contains “{what}”"), async |page| {
        page.notices().await.join(" ").contains(what)
    })
    .await;
}

/// Opens a scenario and takes one step, which makes for a short video.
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
        page.wait_until("the file is downloaded", async |page| {
            page.ask::<usize>("return saved.length").await == 1
        })
        .await;
        // Load the file as an `<img>` would.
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

/// A script that reads the saved WebM's duration in milliseconds: the element 0x4489, an eight-byte float.
const WEBM_DURATION: &str = "const { bytes } = saved[0], view = new DataView(bytes.buffer);
    const at = bytes.findIndex((byte, at) => byte === 0x44 && bytes[at + 1] === 0x89 && bytes[at + 2] === 0x88);
    return at < 0 ? null : view.getFloat64(at + 3)";
/// A script that reads the saved MP4's duration in milliseconds from its `mvhd` box.
const MP4_DURATION: &str = "const { bytes } = saved[0], view = new DataView(bytes.buffer);
    const at = new TextDecoder('latin1').decode(bytes).indexOf('mvhd');
    return at < 0 ? null : 1000 * view.getUint32(at + 20) / view.getUint32(at + 16)";
const ENCODES_H264: &str = "const settings = { codec: 'avc1.42001f', width: 1280, height: 720 };
    return (await VideoEncoder.isConfigSupported(settings)).supported";
const WITHOUT_H264: &str = "const ask = VideoEncoder.isConfigSupported.bind(VideoEncoder);
    VideoEncoder.isConfigSupported = async settings => settings.codec.startsWith('avc') ? { supported: false } : ask(settings);
    return null";

/// Saves a video and checks its file signature, its duration and the warning about MP4.
async fn assert_saves_video(page: Page, is_mp4: bool) {
    share(&page).await;
    page.press("Save as video").await;
    // Encoding can take as long as the video, and longer on a busy machine.
    let page = page.with_patience(Duration::from_secs(60));
    let (extension, at, signature, duration) = match is_mp4 {
        true => ("mp4", 4, *b"ftyp", MP4_DURATION),
        false => ("webm", 0, [0x1a, 0x45, 0xdf, 0xa3], WEBM_DURATION),
    };
    says(&page, &format!("Saved late-proposer.{extension}: ")).await;
    page.wait_until("the file is downloaded", async |page| {
        page.ask::<usize>("return saved.length").await == 1
    })
    .await;
    let begins: Vec<u8> = page.ask("return [...saved[0].bytes.slice(0, 8)]").await;
    assert_eq!(begins[at..at + 4], signature);
    let duration: Option<f64> = page.ask(duration).await;
    let duration = duration.expect("the video has a duration");
    assert!((4_000.0..30_000.0).contains(&duration), "{duration}");
    let warns =
        "return document.querySelector('.destinations').innerText.includes('cannot encode MP4')";
    assert_eq!(page.ask::<bool>(warns).await, !is_mp4);
    assert!(
        page.has_button("Save as video").await,
        "another video can be saved"
    );
}

#[test]
fn a_run_is_saved_as_a_video() {
    story(async |page| {
        begin(&page).await;
        // WebKit's video encoder fails on Linux, so the page does not use it.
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
        // Closing the dialog also cancels the video.
        page.press("Save as video").await;
        page.press("Close share").await;
        let window = Duration::from_secs(2);
        page.stays("the number of downloads", window, async |page| {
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
