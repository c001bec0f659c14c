// The part of the dialog Share that saves a run as a video. What makes one, film.js, is loaded when the first is asked
// for.

import { mark, t } from './i18n.js';
import { make, withFilm } from './run-files.js';
import { save } from './save.js';

/** A video has at most this many pixels, in the proportions of its film, and so many pictures in a second. */
const PICTURE = { width: 1280, height: 720, framerate: 25 };
/** Bits in a second, at most: a drawing has large plain areas, and letters that must stay sharp. */
const BITRATE = 2_500_000;
/** In order of preference: more sites accept MP4 than WebM. In real-time mode, an H.264 encoder drops frames. */
const CODECS = [['avc', 'avc1.42001f', 'mp4', 'quality'], ['vp9', 'vp09.00.31.08', 'webm', 'realtime'], ['vp8', 'vp8', 'webm', 'realtime']];
/** What is there to choose from, and whether it is the whole run. */
const PARTS = [[mark('the whole run'), true], [mark('up to this moment'), false]];

/** WebKit on Linux takes the whole page down when it is asked what it can encode. */
const FALLS_OVER = /Linux.* AppleWebKit(?!.*Chrome)/.test(navigator.userAgent);

/** The first codec after `failed` that this browser can write, with the settings of its encoder, or else null. */
async function encoding(failed) {
  if (typeof VideoEncoder !== 'function' || FALLS_OVER) return null;
  for (const [name, codec, container, latencyMode] of CODECS.slice(CODECS.findIndex(([name]) => name === failed?.name) + 1)) {
    const settings = { codec, ...PICTURE, bitrate: BITRATE, latencyMode };
    const { supported } = await VideoEncoder.isConfigSupported(settings).catch(() => ({}));
    if (supported) return { name, container, settings };
  }
  return null;
}

/** Saves a video of the run, and gives the sentence that says so. */
async function film(whole, codec, signal, tell) {
  const { record } = await import('./film.js');
  return withFilm(async film => {
    let video;
    while (!video) {
      // An encoder can accept its settings and then fail, so try the next codec.
      video = await record(film, codec, signal, tell).catch(async error => {
        codec = signal.aborted ? null : await encoding(codec);
        if (!codec) throw error;
      });
    }
    const name = `${film.stem}.${codec.container}`;
    save(name, video);
    const [seconds, size] = [Math.round(film.duration / 1000), (video.size / 1e6).toFixed(1)];
    return t('Saved {name}: {seconds} seconds, {size} MB.', { name, seconds, size });
  }, whole);
}

/** The controls; `say` tells the reader something. */
export function videoControls(say) {
  const part = make('select', { 'aria-label': t('Part of the run') }, ...PARTS.map(([label]) => make('option', {}, t(label))));
  const start = make('button', { type: 'button' }, t('Save as video'));
  const done = make('progress', { max: '1', value: '0', 'aria-label': t('Video') });
  const cancel = make('button', { type: 'button' }, t('Cancel video'));
  const idle = [start, part];
  const controls = make('div', { class: 'actions' }, ...idle);
  let recording;
  const codec = encoding().then(codec => {
    if (!codec) {
      start.setAttribute('aria-disabled', 'true');
      start.setAttribute('aria-describedby', 'no-video');
      controls.replaceChildren(start, make('span', { id: 'no-video' }, t('This browser cannot encode video.')));
    } else if (codec.container === 'webm') {
      idle.push(make('span', {}, t('This browser cannot encode MP4, and Medium and Substack may refuse its WebM.')));
      controls.replaceChildren(...idle);
    }
    return codec;
  });
  start.addEventListener('click', async () => {
    const known = await codec;
    if (!known || recording) return;
    recording = new AbortController();
    done.value = 0;
    controls.replaceChildren(done, cancel);
    cancel.focus();
    say(t('Encoding the video…'));
    try {
      const whole = PARTS[part.selectedIndex][1];
      say(await film(whole, known, recording.signal, share => { done.value = share; }));
    } catch (error) {
      say(recording.signal.aborted ? t('The video was canceled.') : t('The video export failed: {reason}.', { reason: error.message }));
    }
    recording = undefined;
    const had = controls.contains(document.activeElement);
    controls.replaceChildren(...idle);
    // Who has gone on elsewhere is left there.
    if (had) start.focus();
  });
  cancel.addEventListener('click', () => recording?.abort());
  /** For when the dialog is closed: nobody is left to wait for it. */
  const stop = () => recording?.abort();
  return { controls, stop };
}
