// @ts-check
// The stage with its caption and controls, kept in step with the player and with the editor's highlights.

import { caption } from './caption.js';
import { button, fill, h } from './dom.js';
import { inspect } from './inspector.js';
import { freeName } from './library.js';
import { Player } from './player.js';
import { Remote } from './remote.js';
import { Stage } from './stage.js';
import { Transport } from './transport.js';

export class Theater {
  /** @type {import('./types.js').Selection | undefined} */
  #selection;
  /** What had the focus before the inspector took it. */
  #opener = document.activeElement;
  #banner = h('p', { class: 'banner', hidden: true });
  #caption = h('div', { class: 'narrative', role: 'status', tabindex: 0, 'aria-label': 'Current step' });
  #inspector = h('section', { class: 'inspection', 'aria-label': 'Selection', tabindex: -1, hidden: true });
  /** @type {unknown[]} What the inspector was last filled from. */
  #inspected = [];
  /** The run and the step that the editor was last scrolled for. */
  #revealed = '';

  /**
   * @param {import('./editor.js').Editor} editor
   * @param {{ onRun(): void, onStep(isNext: boolean): void, onEdit(): void, onProcesses(): void, onReveal(line: number): void }} listeners
   */
  constructor(editor, listeners) {
    this.editor = editor;
    this.listeners = listeners;
    /** @type {Player} */
    const player = this.player = new Player(new Remote(), {
      onEdit: listeners.onEdit,
      onApproach: (step, duration) => this.stage.approach(step, duration),
      onRun: () => {
        this.stage.build();
        this.transport.showRun();
        listeners.onRun();
      },
      onStep: isNext => {
        this.stage.show(isNext);
        this.#showStep();
        listeners.onStep(isNext);
      },
      onPlaying: () => {
        this.transport.showPlaying();
        // A screen reader could not keep up with playback.
        this.#caption.setAttribute('aria-live', player.isPlaying ? 'off' : 'polite');
        document.documentElement.dataset.playing = String(player.isPlaying);
        if (player.isPlaying) this.#select(undefined);
        else if (player.cursor < player.steps.length) this.stage.show(false);
      },
    });
    this.stage = new Stage(player, { onSelect: it => this.#select(it), onAdd: role => this.#add(role), onScene: () => this.#showSelection() });
    this.transport = new Transport(player, () => this.deselect());
    this.element = h('section', { class: 'theater', 'aria-label': 'Stage', keydown: (/** @type {KeyboardEvent} */ event) => this.#onKey(event) },
      this.#banner, this.stage.element, h('div', { class: 'beneath' }, this.#caption, this.#inspector, this.transport.events), this.transport.element);
  }

  deselect() {
    this.#select(undefined);
  }

  #onKey(/** @type {KeyboardEvent} */ event) {
    if (event.key === 'Escape') this.#select(undefined);
    const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (!by || event.altKey || event.metaKey || /** @type {Element} */ (event.target).matches('input, select')) return;
    event.preventDefault();
    this.player.seek(this.player.cursor + by);
  }

  #showStep() {
    const { player, editor } = this, { step, played, problem, cursor } = player;
    this.#banner.hidden = Boolean(played) && !problem;
    this.#banner.textContent = !problem ? 'Running the code…' : `The code ${problem.line ? 'has an error' : 'could not be run'}. ${played ? 'This is the last run that worked.' : ''}`;
    this.element.classList.toggle('stale', Boolean(problem));
    fill(this.#caption, ...caption(player, editor, this.listeners.onReveal));
    this.transport.showStep();
    this.#mark();
    const key = `${player.doc.branch} ${cursor}`, line = step?.failure ?? step?.handler?.[1] ?? step?.cause;
    // A replay after an edit must not scroll the code away from the caret.
    if (key === this.#revealed) return;
    this.#revealed = key;
    if (line && player.isCurrent && (player.isPlaying || !editor.view.hasFocus)) editor.reveal(line);
  }

  #mark() {
    const { step, isCurrent } = this.player, selection = this.#selection;
    const message = selection && 'message' in selection && this.stage.scene?.messages.find(it => it.id === selection.message);
    this.editor.mark(!isCurrent ? {} : message ? { cause: message.line } : { ...step, handler: step?.handler?.[1] });
  }

  #select(/** @type {import('./types.js').Selection | undefined} */ selection) {
    if (!selection && !this.#selection) return;
    if (selection) this.player.pause();
    this.#selection = JSON.stringify(selection) === JSON.stringify(this.#selection) ? undefined : selection;
    if (this.#selection && !this.#inspector.contains(document.activeElement)) this.#opener = document.activeElement;
    this.#showSelection();
    this.#mark();
    if (this.#selection) this.#inspector.focus({ preventScroll: true });
  }

  #showSelection() {
    const { player, stage } = this, { scene } = stage, close = () => this.#select(undefined);
    const inspection = this.#selection && scene && inspect(this.#selection, {
      player,
      scene,
      select: selection => this.#select(selection),
      reveal: this.listeners.onReveal,
      act: async action => {
        close();
        await player.act(action);
        if (action.do === 'propose') player.play();
      },
      remove: index => [close(), this.#setProcesses(player.processes.filter((_, other) => other !== index))],
    });
    if (inspection && scene) {
      const header = h('header', {}, h('h2', {}, inspection.title), ...inspection.controls, button('×', close, { class: 'icon close', 'aria-label': 'Close' }));
      const subject = [this.#selection, player.played, player.cursor, player.isCurrent, JSON.stringify([scene.cuts, scene.messages.map(it => it.selector)])];
      // A resize redraws the scene too. Replacing the controls then would lose a typed value, or a click that has begun.
      if (subject.some((it, index) => it !== this.#inspected[index])) fill(this.#inspector, header, inspection.details);
      this.#inspected = subject;
    } else {
      this.#selection = undefined;
      const opener = /** @type {HTMLElement} */ (this.#opener?.isConnected ? this.#opener : stage.element);
      if (this.#inspector.contains(document.activeElement)) opener.focus({ preventScroll: true });
    }
    [this.#inspector.hidden, this.#caption.hidden] = [!inspection, Boolean(inspection)];
    stage.markSelected(this.#selection);
  }

  #add(/** @type {import('./stage.js').Role} */ role) {
    const { processes } = this.player.run, id = freeName(role, processes);
    if (id) this.#setProcesses([...processes, { id, roles: [role] }]);
  }

  #setProcesses(/** @type {import('./types.js').Process[]} */ processes) {
    this.player.setProcesses(processes);
    this.listeners.onProcesses();
  }
}
