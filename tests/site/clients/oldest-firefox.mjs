// The built site in the oldest supported Firefox, which lacks light-dark(), :has(), color-mix() and module workers.

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';

import { host, oldestFirefox, until } from './support.mjs';

const ROOT = 'document.documentElement.dataset';
const PAPER = { light: 'rgb(251, 250, 247)', dark: 'rgb(20, 23, 29)' };
const CARD = { light: 'rgb(255, 255, 255)', dark: 'rgb(38, 44, 55)' };
const DARK_FIGURE = 'rgb(27, 31, 39)';

test('the oldest Firefox', async t => {
  const browser = await oldestFirefox(t);
  const site = await host(t, process.env.SITE);
  const style = (selector, property) =>
    browser.executeScript(
      'return getComputedStyle(document.querySelector(arguments[0]))[arguments[1]]',
      selector,
      property,
    );
  const open = async path => {
    await browser.get(site + path);
    await until(browser, `${ROOT}.ready`);
  };
  const press = async name => {
    const named = `(it.getAttribute("aria-label") ?? it.textContent).trim() === ${JSON.stringify(name)}`;
    await (
      await until(browser, `[...document.querySelectorAll("button")].find(it => it.offsetParent && ${named})`)
    ).click();
  };
  assert.equal(await browser.executeScript("return CSS.supports('color', 'light-dark(red, red)')"), false);

  await t.test('plays Hello in both themes', async () => {
    for (const [theme, seen] of [
      ['auto', 'dark'],
      ['light', 'light'],
      ['dark', 'dark'],
    ]) {
      await open(`?scenario=hello&speed=50&autoplay&theme=${theme}`);
      assert.equal(await until(browser, `${ROOT}.learned`), 'Hello');
      assert.equal(await style('body', 'backgroundColor'), PAPER[seen]);
      assert.equal(await style('.stage .outline', 'fill'), CARD[seen]);
    }
  });

  await t.test('lays out the page by :has()', async () => {
    await open('?scenario=hello');
    assert.equal(await style('.legend', 'minHeight'), '28px');
  });

  await t.test('runs the model checker in a worker', async () => {
    await open('?scenario=duel');
    await press('Check every schedule');
    await press('Check');
    const ended = `document.querySelector("[data-check]:not([data-check=idle], [data-check=running])")?.dataset.check`;
    assert.equal(await until(browser, ended), 'holds');
  });

  await t.test('runs and checks a program in the code editor', async () => {
    await open('?code=one-acceptor');
    await press('Play it');
    await until(browser, "document.querySelector('.cm-line.runs') && document.querySelector('[data-flight]')");
    assert.equal(await style('.cm-scroller', 'display'), 'flex');
    assert.equal(await style('.result', 'backgroundColor'), 'rgb(60, 27, 27)');
  });

  await t.test('checks a program with the module, from its own origin and from another', async () => {
    const script = `const [url, done] = arguments;
      import(url).then(({ checkProgram }) => checkProgram("function propose(value) { learn(value); }"))
        .then(({ verdict }) => done(verdict), error => done(String(error)))`;
    writeFileSync('post.html', '<!doctype html><title>Post</title>');
    for (const page of [`${site}example`, `${await host(t, '.')}post`]) {
      await browser.get(page);
      assert.equal(await browser.executeAsyncScript(script, `${site}program.js`), 'violated');
    }
  });

  await t.test('shows an article with a figure and a live embed', async () => {
    await browser.get(`${site}paxos-explained`);
    assert.equal(await style('body', 'backgroundColor'), PAPER.dark);
    await until(browser, "document.querySelector('paxos-figure').shadowRoot.querySelector('.drawn')");
    await browser.executeScript("document.querySelector('.ruled input').click()");
    const live = "document.querySelector('.ruled paxos-playground')";
    await browser.switchTo().frame(await until(browser, `${live}.shadowRoot.querySelector('iframe')`));
    await until(browser, `${ROOT}.ready`);
    assert.equal(await style('.figure', 'backgroundColor'), DARK_FIGURE);
    assert.equal(await style('body', 'backgroundColor'), 'rgba(0, 0, 0, 0)');
    await browser.switchTo().defaultContent();
  });

  await t.test('runs the JavaScript module', async () => {
    await browser.get(`${site}example`);
    await until(browser, "document.querySelector('#stage button')");
    await press('P proposes “Hello”');
    await until(browser, "document.body.innerText.includes('learned Hello')");
  });
});
