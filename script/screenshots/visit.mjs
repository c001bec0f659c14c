// @ts-check
// One visit to a built site. The page's clock moves only when a moment asks, so a site always gives the same picture.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';

/** Playwright answers the requests for this origin, so no server runs. */
const ORIGIN = 'http://localhost';
const TIMEOUT = 30_000;

export const SCREENS = {
  desktop: { viewport: { width: 1280, height: 800 } },
  column: { viewport: { width: 680, height: 800 } },
  phone: { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true },
  landscape: { viewport: { width: 844, height: 390 }, isMobile: true, hasTouch: true },
};

/** @typedef {{ x: number, y: number }} Point */

export class Visit {
  /**
   * @param {any} page a Playwright page in a context of its own
   * @param {string} site the folder of the built site
   */
  constructor(page, site) {
    this.page = page;
    this.site = site;
    /** @type {(() => Promise<void>) | undefined} Ends the gesture in progress. */
    this.release = undefined;
  }

  async start() {
    this.page.setDefaultTimeout(TIMEOUT);
    await this.page.context().route('**', (/** @type {any} */ route) => {
      const path = join(this.site, new URL(route.request().url()).pathname.replace(/\/$/, '/index.html'));
      return route.fulfill(existsSync(path) ? { path } : { status: 404 });
    });
    await this.page.clock.install({ time: 0 });
    await this.page.clock.pauseAt(60_000);
    // This clock's own frames have a phase that varies between visits, and ids that do not fit the page's 32 bits.
    await this.page.addInitScript(() => {
      const timers = [0];
      window.requestAnimationFrame = draw => timers.push(window.setTimeout(() => draw(performance.now()), 16)) - 1;
      window.cancelAnimationFrame = index => clearTimeout(timers[index]);
    });
  }

  /** Advances the page's clock. */
  async wait(/** @type {number} */ millis) {
    await this.page.clock.runFor(millis);
  }

  /**
   * Waits for a download or a worker, until a locator matches.
   * @param {any} locator
   * @param {number} tick how far the clock moves meanwhile in each round, which is safe only while nothing plays
   */
  async until(locator, tick = 0) {
    for (const start = Date.now(); (await locator.count()) === 0; await sleep(50)) {
      if (Date.now() - start > TIMEOUT) throw new Error(`${locator} did not appear`);
      await this.wait(tick);
    }
    await this.wait(100);
  }

  async open(query = '') {
    await this.page.goto(`${ORIGIN}/${query}`);
    await this.until(this.page.locator('html[data-ready=true]'));
  }

  /** Leaves the front page through one of its buttons. */
  async enter(/** @type {string} */ button) {
    await this.open();
    await this.page.getByRole('button', { name: button }).click();
    await this.until(this.page.locator('html[data-playing]'));
  }

  /** Opens a scenario as if its file were pasted into the sandbox. */
  async paste(/** @type {{ title: string }} */ scenario) {
    await this.open('?speed=1');
    await this.page.evaluate((/** @type {string} */ text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', text);
      document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
    }, JSON.stringify(scenario));
    await this.until(this.page.getByText(scenario.title));
  }

  async click(/** @type {string | RegExp} */ name, within = this.page) {
    const button = within.getByRole('button', { name, exact: true }).first();
    await this.until(button, 100);
    await button.click({ force: true });
    await this.wait(100);
  }

  /** Opens a panel. Before it had tabs for all, some were in the menu. */
  async panel(/** @type {string | RegExp} */ name) {
    const opener = this.page.getByRole('tab', { name }).or(this.page.getByRole('button', { name })).first();
    if ((await opener.count()) === 0) await this.click('More');
    await opener.click();
    await this.wait(400);
  }

  /** Returns the center of the first element that a locator matches. */
  async center(/** @type {any} */ locator) {
    const { x, y, width, height } = await locator.first().boundingBox();
    return { x: x + width / 2, y: y + height / 2 };
  }

  /**
   * Presses the mouse, or on a phone a finger, and moves it. It stays down until `lift`.
   * @param {Point} from
   * @param {Point} to
   */
  async hold(from, to = from) {
    const STEPS = 4;
    const hasTouch = await this.page.evaluate(() => navigator.maxTouchPoints > 0);
    const session = await this.page.context().newCDPSession(this.page);
    /** @type {(types: string[], at: Point) => Promise<void>} */
    const send = ([touch, mouse], at) =>
      hasTouch
        ? session.send('Input.dispatchTouchEvent', { type: touch, touchPoints: touch === 'touchEnd' ? [] : [at] })
        : session.send('Input.dispatchMouseEvent', { type: mouse, ...at, button: 'left', buttons: 1, clickCount: 1 });
    await send(['touchStart', 'mousePressed'], from);
    for (let step = 1; step <= STEPS; step += 1) {
      const share = step / STEPS;
      const at = { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
      await send(['touchMove', 'mouseMoved'], at);
      await this.wait(32);
    }
    this.release = () => send(['touchEnd', 'mouseReleased'], to);
  }

  async lift() {
    await this.release?.();
    this.release = undefined;
    await this.wait(400);
  }

  async play(/** @type {number} */ millis, within = this.page) {
    await this.click('Play', within);
    await this.wait(millis);
  }

  /** Opens a blog post that contains this markup. */
  async post(/** @type {string} */ html) {
    const body = `<!doctype html><meta charset="utf-8"><meta name="viewport" content="width=device-width">
      <meta name="color-scheme" content="light dark"><body style="max-width: 680px; margin: auto; font: 18px serif">
      <p>The text before the picture.</p>${html}<p>The text after it.</p>`;
    await this.page.route('**/post', (/** @type {any} */ route) => route.fulfill({ body, contentType: 'text/html' }));
    await this.page.goto(`${ORIGIN}/post`);
  }

  /** Opens a post with the element, and returns the element's frame. */
  async embed(/** @type {object} */ scenario, attributes = '') {
    await this.post(`<script src="/embed.js"></script><paxos-playground ${attributes}>
      <script type="application/json">${JSON.stringify(scenario)}</script></paxos-playground>`);
    await this.until(this.page.locator('iframe'));
    const frame = this.page.frameLocator('iframe');
    await this.until(frame.locator('html[data-ready=true]'));
    await this.page.evaluate(() => /** @type {any} */ (document.querySelector('paxos-playground')).state());
    return frame;
  }

  /** Returns a run as this site's module exports it. */
  async exported(/** @type {object} */ scenario, /** @type {string} */ format) {
    const { Cluster } = await import(pathToFileURL(join(this.site, 'node/index.js')).href);
    const cluster = new Cluster(scenario);
    cluster.run();
    return /** @type {string} */ (cluster.export(format)[0].text);
  }

  /** Returns a PNG. The clock does not control CSS animations, so each is stopped at a fixed time. */
  async screenshot() {
    if (!this.release) await this.page.mouse.move(0, 0);
    for (const frame of this.page.frames()) {
      await frame.evaluate(() => {
        const roots = [document, ...[...document.querySelectorAll('*')].flatMap(element => element.shadowRoot ?? [])];
        for (const animation of roots.flatMap(root => root.getAnimations())) {
          animation.pause();
          animation.currentTime = 4_000;
        }
      });
    }
    return /** @type {Buffer} */ (await this.page.screenshot({ fullPage: this.page.url().endsWith('/post') }));
  }
}
