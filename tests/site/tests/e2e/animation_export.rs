//! Tests exporting a run as an animated SVG and as a video.

use std::time::Duration;

use site_tests::{Page, browser_test};

/// A script that intercepts downloads, and records their names and bytes in `window.saved`.
pub const CAPTURE_DOWNLOADS: &str = "window.saved = [];
    const files = new Map(), real = URL.createObjectURL;
    URL.createObjectURL = blob => { const address = real.call(URL, blob); files.set(address, blob); return address; };
    HTMLAnchorElement.prototype.click = function () {
        const name = this.download;
        files.get(this.href).arrayBuffer().then(bytes => saved.push({ name, bytes: new Uint8Array(bytes) }));
    }; return null";

/// Intercepts downloads and opens the Share dialog at its video options.
async fn open_video_export(page: &Page) {
    page.eval::<()>(CAPTURE_DOWNLOADS).await;
    page.share("Save a picture").await;
    page.button("Save as GIF").await;
    // Export only up to the current time, to keep the video short.
    page.eval::<()>("const part = document.querySelector(`[aria-label='Part of the run']`); if (part) part.selectedIndex = 1; return null")
            .await;
}

pub async fn wait_for_notice(page: &Page, what: &str) {
    page.wait_until(&format!("a notice contains “{what}”"), async |page| {
        page.notices().await.join(" ").contains(what)
    })
    .await;
}

/// Opens a scenario and takes one step, which makes for a short video.
async fn open_short_run(page: &Page) {
    page.open("?scenario=late-proposer").await;
    page.step().await;
}

#[test]
fn a_run_is_saved_as_an_animated_svg() {
    browser_test(async |page| {
        page.open("?speed=50").await;
        page.play_until_learned("Hello").await;
        open_video_export(&page).await;
        page.click_button("Download animated SVG").await;
        wait_for_notice(&page, "Saved hello-animated.svg: ").await;
        page.wait_until("the file is downloaded", async |page| {
            page.eval::<usize>("return saved.length").await == 1
        })
        .await;
        // Load the file as an `<img>` would.
        let width: u32 = page
            .eval_with_callback(
                "const done = arguments[arguments.length - 1], { bytes } = saved[0], image = new Image();
                image.onload = () => done(image.naturalWidth);
                image.onerror = () => done(0);
                image.src = URL.createObjectURL(new Blob([bytes], { type: 'image/svg+xml' }));",
            )
            .await;
        assert_eq!(width, 680);
        let moves: bool = page
            .eval("return new TextDecoder().decode(saved[0].bytes).includes('@keyframes')")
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
/// A script that returns whether the browser can encode H.264, which MP4 needs.
const ENCODES_H264: &str = "const settings = { codec: 'avc1.42001f', width: 1280, height: 720 };
    return (await VideoEncoder.isConfigSupported(settings)).supported";
/// A script that makes the browser claim that it cannot encode H.264.
const WITHOUT_H264: &str = "const ask = VideoEncoder.isConfigSupported.bind(VideoEncoder);
    VideoEncoder.isConfigSupported = async settings => settings.codec.startsWith('avc') ? { supported: false } : ask(settings);
    return null";

/// Saves a video and checks its file signature, its duration and the warning about MP4.
async fn assert_saves_video(page: Page, is_mp4: bool) {
    open_video_export(&page).await;
    page.click_button("Save as video").await;
    // Encoding can take as long as the video, and longer on a busy machine.
    let page = page.with_timeout(Duration::from_secs(60));
    // `at` is the offset of the file's signature.
    let (extension, at, signature, duration) = match is_mp4 {
        true => ("mp4", 4, *b"ftyp", MP4_DURATION),
        false => ("webm", 0, [0x1a, 0x45, 0xdf, 0xa3], WEBM_DURATION),
    };
    wait_for_notice(&page, &format!("Saved late-proposer.{extension}: ")).await;
    page.wait_until("the file is downloaded", async |page| {
        page.eval::<usize>("return saved.length").await == 1
    })
    .await;
    let begins: Vec<u8> = page.eval("return [...saved[0].bytes.slice(0, 8)]").await;
    assert_eq!(begins[at..at + 4], signature);
    let duration: Option<f64> = page.eval(duration).await;
    let duration = duration.expect("the video has a duration");
    assert!((4_000.0..30_000.0).contains(&duration), "{duration}");
    let warns =
        "return document.querySelector('.destinations').innerText.includes('cannot encode MP4')";
    assert_eq!(page.eval::<bool>(warns).await, !is_mp4);
    assert!(
        page.has_button("Save as video").await,
        "another video can be saved"
    );
}

#[test]
fn a_run_is_saved_as_a_video() {
    browser_test(async |page| {
        open_short_run(&page).await;
        // WebKit's video encoder fails on Linux, so the page offers no video there.
        if site_tests::skipped_in_webkit("its video encoder fails on Linux") {
            return;
        }
        let is_mp4 = page.eval_async(ENCODES_H264).await;
        assert_saves_video(page, is_mp4).await;
    });
}

#[test]
fn without_an_h264_encoder_the_video_is_a_webm_with_a_warning() {
    browser_test(async |page| {
        open_short_run(&page).await;
        if site_tests::skipped_in_webkit("its video encoder fails on Linux") {
            return;
        }
        page.eval::<()>(WITHOUT_H264).await;
        assert_saves_video(page, false).await;
    });
}

#[test]
fn an_h264_encoder_that_fails_falls_back_to_webm() {
    browser_test(async |page| {
        open_short_run(&page).await;
        if site_tests::skipped_in_webkit("its video encoder fails on Linux") {
            return;
        }
        let script = "const { configure } = VideoEncoder.prototype;
            VideoEncoder.isConfigSupported = async () => ({ supported: true });
            VideoEncoder.prototype.configure = function (settings) {
                configure.call(this, { ...settings, codec: settings.codec.replace('avc1', 'broken') });
            };
            return null";
        page.eval::<()>(script).await;
        open_video_export(&page).await;
        page.click_button("Save as video").await;
        wait_for_notice(&page, ".webm").await;
    });
}

#[test]
fn canceled_video_is_not_saved() {
    browser_test(async |page| {
        open_short_run(&page).await;
        open_video_export(&page).await;
        if site_tests::skipped_in_webkit("its video encoder fails on Linux") {
            return;
        }
        page.click_button("Save as video").await;
        page.click_button("Cancel video").await;
        wait_for_notice(&page, "The video was canceled.").await;
        assert_eq!(page.focused_name().await, "Save as video");
        // Closing the dialog also cancels the video.
        page.click_button("Save as video").await;
        page.click_button("Close share").await;
        let window = Duration::from_secs(2);
        page.assert_stable("the number of downloads", window, async |page| {
            page.eval::<usize>("return saved.length").await
        })
        .await;
        assert_eq!(page.eval::<usize>("return saved.length").await, 0);
    });
}

#[test]
fn page_explains_why_a_video_cannot_be_made() {
    browser_test(async |page| {
        page.open("?scenario=late-proposer").await;
        if page.browser() != "webkit" {
            open_video_export(&page).await;
            page.click_button("Save as video").await;
            wait_for_notice(&page, "nothing has happened yet: play the run first").await;
            page.click_button("Close share").await;
        }
        page.eval::<()>("delete window.VideoEncoder; return null")
            .await;
        open_video_export(&page).await;
        page.wait_until("the button is off", async |page| {
            let button = page.button("Save as video").await;
            let off = button.attr("aria-disabled").await.unwrap();
            off.as_deref() == Some("true")
        })
        .await;
        let button = page.button("Save as video").await;
        assert_eq!(
            page.accessible_description(&button).await,
            "This browser cannot encode video."
        );
        assert_eq!(page.axe_violations().await, Vec::<String>::new());
    });
}
