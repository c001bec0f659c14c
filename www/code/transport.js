// @ts-check
// The playback controls, the choice of branch, and the event list.

import { button, fill, h, icon } from './dom.js';

const PLAY = 'M6 4l10 6l-10 6z', PAUSE = 'M5 4h3v12H5zM12 4h3v12h-3z';

export class Transport {
  events = h('ol', { class: 'events', 'aria-label': 'Events', hidden: true });
  #count = h('span', { class: 'count' });

  constructor(/** @type {import('./player.js').Player} */ player, /** @type {() => void} */ deselect) {
    this.player = player;
    this.toggle = button(undefined, () => player.isPlaying ? player.pause() : player.play(), { class: 'icon toggle' });
    this.slider = h('input', { type: 'range', min: 0, 'aria-label': 'Position', input: () => player.seek(this.slider.valueAsNumber) });
    this.branches = h('select', { 'aria-label': 'Branch', change: () => player.switchTo(this.branches.selectedIndex) });
    const lister = button('Events', () => {
      const isOpen = !this.events.offsetParent;
      this.events.hidden = !isOpen;
      // On a narrow screen, a selection takes the list's place.
      if (isOpen && !this.events.offsetParent) deselect();
      lister.setAttribute('aria-expanded', String(isOpen));
      this.events.parentElement?.classList.toggle('lists', isOpen);
      this.showStep();
    }, { 'aria-expanded': 'false' });
    this.element = h('div', { class: 'transport', role: 'group', 'aria-label': 'Playback' },
      button(icon('M15 4l-8 6l8 6zM4 4v12'), () => player.seek(player.cursor - 1), { class: 'icon', 'aria-label': 'Step back', title: 'Step back' }),
      this.toggle,
      button(icon('M5 4l8 6l-8 6zM16 4v12'), () => player.seek(player.cursor + 1), { class: 'icon', 'aria-label': 'Step', title: 'Step' }),
      this.slider, this.#count, this.branches, lister);
    this.showPlaying();
  }

  showPlaying() {
    const { isPlaying } = this.player;
    for (const name of ['aria-label', 'title']) this.toggle.setAttribute(name, isPlaying ? 'Pause' : 'Play');
    fill(this.toggle, icon(isPlaying ? PAUSE : PLAY));
  }

  showRun() {
    const { steps, doc } = this.player;
    this.slider.max = String(steps.length);
    fill(this.branches, ...doc.runs.map(({ name = 'first run' }, index) => h('option', { selected: index === doc.branch }, `${index + 1}: ${name}`)));
    this.branches.hidden = doc.runs.length === 1;
    fill(this.events, ...steps.map((step, index) => h('li', { class: step.violation ? 'bad' : step.isSkipped && 'soft' },
      button(`${index + 1}. ${step.title} ${step.violation ?? step.choice ?? step.repetition ?? step.remark ?? ''}`, () => this.player.seek(index + 1)))));
  }

  showStep() {
    const { cursor, steps } = this.player, { events } = this;
    this.slider.value = String(cursor);
    this.slider.setAttribute('aria-valuetext', `Step ${cursor} of ${steps.length}`);
    this.#count.textContent = `${cursor}/${steps.length}`;
    events.querySelector('[aria-current]')?.removeAttribute('aria-current');
    const row = /** @type {HTMLElement | undefined} */ (events.children[cursor - 1]);
    row?.setAttribute('aria-current', 'step');
    if (!events.hidden) events.scrollTop = !row ? 0 : Math.min(row.offsetTop, Math.max(events.scrollTop, row.offsetTop + row.offsetHeight - events.clientHeight));
  }
}
