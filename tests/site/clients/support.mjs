// A static host and a browser for the tests in this folder.

import { once } from 'node:events';
import { createServer } from 'node:http';

import { Builder } from 'selenium-webdriver';
import chrome from 'selenium-webdriver/chrome.js';
import firefox from 'selenium-webdriver/firefox.js';
import handler from 'serve-handler';

/** Serves a folder as `serve --cors` does until the test ends, and returns its URL. */
export async function host(t, folder) {
  const server = createServer((request, response) => {
    response.setHeader('Access-Control-Allow-Origin', '*');
    return handler(request, response, { public: folder });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${server.address().port}/`;
}

async function start(t, builder) {
  const browser = await builder.build();
  t.after(() => browser.quit());
  await browser.manage().setTimeouts({ script: 120_000 });
  return browser;
}

/** Starts Chromium until the test ends. */
export function chromium(t) {
  const options = new chrome.Options()
    .setChromeBinaryPath(process.env.CHROMIUM)
    .addArguments(
      '--headless=new',
      '--disable-gpu',
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
      '--disable-dev-shm-usage',
      ...(process.getuid() === 0 ? ['--no-sandbox'] : []),
    );
  const service = new chrome.ServiceBuilder(process.env.CHROMEDRIVER);
  return start(t, new Builder().forBrowser('chrome').setChromeOptions(options).setChromeService(service));
}

/** Starts the Firefox in OLDEST_FIREFOX_DIR until the test ends. Its reader prefers the dark theme. */
export function oldestFirefox(t) {
  const bin = `${process.env.OLDEST_FIREFOX_DIR}/bin`;
  const options = new firefox.Options()
    .setBinary(`${bin}/FirefoxApp/firefox`)
    .addArguments('-headless', '--width=1280', '--height=900')
    .setPreference('layout.css.prefers-color-scheme.content-override', 0);
  const service = new firefox.ServiceBuilder(`${bin}/geckodriver`);
  return start(t, new Builder().forBrowser('firefox').setFirefoxOptions(options).setFirefoxService(service));
}

/** Waits until an expression in the page is truthy, and returns its value. */
export function until(browser, expression) {
  return browser.wait(() => browser.executeScript(`return ${expression}`), 60_000, expression, 100);
}
