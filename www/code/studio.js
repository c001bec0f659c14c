// @ts-check
// The whole editor page. It owns the open document, and replays and checks it after each change.

import { brief } from './brief.js';
import { Checker, usualChecks } from './checker.js';
import { openHelp } from './contract.js';
import { button, fill, h, openDialog, sentence } from './dom.js';
import { Editor } from './editor.js';
import { readFile } from './formats.js';
import { Header } from './header.js';
import * as library from './library.js';
import { downloadCode, linkTo, openShare } from './share.js';
import { Theater } from './theater.js';
import { Verdict } from './verdict.js';

/** @typedef {import('./types.js').Doc} Doc */

/** The pause in typing after which the code runs, in milliseconds. */
const PAUSE = 400;

export class Studio {
  /** Hears of each move of the cursor. */
  onStep = (/** @type {boolean} */ _isNext) => {};
  #brief = h('section', { class: 'brief', 'aria-label': 'About this program', tabindex: 0 });
  #notice = h('div', { class: 'alert', role: 'alert' });
  #unsaved = h('div', { class: 'alert unsaved', role: 'alert' });
  #tabs = ['Code', 'Stage'].map(name => button(name, () => this.showTab(name)));
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /** The processes that the checks are about, as JSON. */
  #checked = '';

  constructor(/** @type {boolean} */ isEmbedded) {
    this.isEmbedded = isEmbedded;
    const listing = h('div', { class: 'listing' }), onRun = () => this.#run(), onOpen = (/** @type {string} */ id) => this.#visit(id);
    const onReveal = (/** @type {number} */ line) => [this.showTab('Code'), requestAnimationFrame(() => this.editor.reveal(line))];
    this.editor = new Editor(listing, { onRun, onChange: source => this.#onType(source) });
    this.theater = new Theater(this.editor, {
      onReveal,
      onRun: () => [this.#showProblem(), this.#showVerdict()],
      onStep: isNext => this.onStep(isNext),
      onEdit: () => this.#onRunsChanged(),
      onProcesses: () => this.#exercise && this.notify('An exercise is checked with its original processes, whichever ones are on the stage.'),
    });
    this.player = this.theater.player;
    this.checker = new Checker(() => this.#showVerdict());
    this.verdict = new Verdict({
      onOpen,
      onReveal,
      onCheck: () => this.#settle(),
      onCrash: hasCrash => [this.doc.hasCrash = hasCrash, this.#save(), this.#check()],
      onPlay: async run => {
        this.showTab('Stage');
        this.theater.transport.toggle.focus({ preventScroll: true });
        if (await this.player.switchTo(run)) this.player.play();
      },
    });
    this.header = new Header(isEmbedded, { onOpen, onRun, onShare: () => this.#share(), items: () => this.#menuItems() });
    this.element = h('div', { class: isEmbedded ? 'studio embedded' : 'studio' }, this.header.element, this.#unsaved, this.#notice,
      h('nav', { class: 'panes', 'aria-label': 'View' }, ...this.#tabs),
      h('main', {}, h('div', { class: 'desk' }, this.#brief, listing, this.verdict.element), this.theater.element));
    this.showTab('Code');
  }

  get doc() { return this.player.doc; }
  get #exercise() { return this.doc.kind === 'exercise' ? library.entryOf(this.doc.id) : undefined; }

  /** Shows a document, and resolves once its run is on the stage. */
  open(/** @type {Doc} */ doc) {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.notify(doc.warning ?? '');
    delete doc.warning;
    this.keepUndo();
    this.theater.deselect();
    this.editor.open(doc.source, library.undoOf(doc.id));
    this.player.doc = doc;
    this.checker.cancel();
    const replay = this.player.open(doc), entry = library.entryOf(doc.id);
    this.#brief.hidden = !entry || this.isEmbedded && !entry.checks;
    fill(this.#brief, ...entry ? brief(entry, { onOpen: id => this.#visit(id), onReplace: source => this.editor.replace(source) }) : []);
    this.header.show(doc);
    this.#showUnsaved();
    [this.verdict.crash.checked, this.verdict.switch.hidden] = [doc.hasCrash, doc.kind === 'exercise'];
    this.showTab('Code');
    this.#checked = JSON.stringify(this.player.run.processes);
    // A post may have many embeds, so they check only on request or after an edit.
    if (this.isEmbedded) this.#showVerdict();
    else this.#check();
    return replay;
  }

  /** Lets Undo and Redo work after a reload, or a visit to another program. */
  keepUndo() {
    if (this.editor.hasHistory) library.keepUndo(this.doc.id, this.editor.snapshot);
  }

  /** Reads a program or a scenario file as a document. */
  async read(/** @type {string} */ name, /** @type {string} */ text) {
    return library.shared(await this.player.remote.call('import', [name, text]));
  }

  async openFile(/** @type {File} */ file) {
    try {
      const doc = await this.read(file.name, await readFile(file));
      this.openOwn(doc);
    } catch (error) {
      this.notify(`Cannot open ${file.name}: ${/** @type {Error} */ (error).message}`);
    }
  }

  /** Opens a document and saves it as a new program of the user's. */
  openOwn(/** @type {Doc} */ doc, /** @type {'pushState' | 'replaceState'} */ method = 'pushState') {
    library.adopt(doc);
    this.#setURL(doc.id, method);
    const replay = this.open(doc);
    this.#save();
    this.header.show(doc);
    return replay;
  }

  #visit(/** @type {string} */ id) {
    const doc = library.find(id);
    if (!doc) return this.header.show(this.doc);
    this.#setURL(id, 'pushState');
    this.open(doc);
  }

  #setURL(/** @type {string} */ id, /** @type {'pushState' | 'replaceState'} */ method) {
    const query = new URLSearchParams(location.search);
    query.set('code', id);
    if (!this.isEmbedded) history[method](null, '', `?${query}`);
  }

  /** Shows a problem that is not about the code, or removes it. */
  notify(/** @type {string} */ text = '') {
    fill(this.#notice, text && h('p', {}, sentence(text)), text && button('×', () => this.notify(), { class: 'icon', 'aria-label': 'Dismiss' }));
  }

  showTab(/** @type {string} */ name) {
    this.element.dataset.tab = name;
    for (const tab of this.#tabs) tab.setAttribute('aria-pressed', String(tab.textContent === name));
  }

  #onType(/** @type {string} */ source) {
    this.doc.source = source;
    this.player.pause();
    this.checker.cancel();
    this.#save(true);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#settle(), PAUSE);
  }

  /** Runs and checks the code now. */
  #settle() {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#check();
    return this.player.replay();
  }

  async #run() {
    if (this.#timer && !await this.#settle()) return;
    if (this.player.problem) return this.editor.reveal(this.player.problem.line ?? 1);
    this.showTab('Stage');
    this.player.seek(0);
    this.player.play();
  }

  async #share() {
    if (this.#timer) await this.#settle();
    else if (this.player.isReplaying) await this.player.replay();
    openShare(this.player);
  }

  #onRunsChanged() {
    this.#save();
    if (!this.#exercise && JSON.stringify(this.player.run.processes) !== this.#checked) this.#check();
  }

  /** Saves the document. A shared one stays in the tab's history until the user writes something, and is then saved as a copy. */
  #save(isWritten = false) {
    const { doc } = this;
    if (this.isEmbedded) return;
    if (doc.kind === 'shared' && !isWritten) return library.keepInHistory(doc);
    const isNew = doc.kind === 'shared';
    if (isNew) library.adopt(doc);
    library.save(doc);
    if (isNew) this.#setURL(doc.id, 'replaceState');
    if (isNew) this.header.show(doc);
    this.#showUnsaved();
  }

  /** Names the documents that the browser has not saved, for as long as there are any. */
  #showUnsaved() {
    const titles = library.unsaved().map(doc => `“${doc.title}”`).join(', ');
    const text = titles && `Not saved: ${titles}. This browser’s storage is full or blocked, so download your code before you close this tab.`;
    // A screen reader would repeat the alert after every keystroke.
    if (text === (this.#unsaved.firstChild?.textContent ?? '')) return;
    fill(this.#unsaved, text && h('p', {}, text), text && button('Download', () => library.unsaved().forEach(downloadCode), { class: 'link' }));
  }

  /** Takes over what another tab has saved, which this tab's next save would otherwise overwrite. */
  refresh() {
    const stored = library.saved(this.doc.id);
    const content = (/** @type {Doc} */ { source, runs, hasCrash }) => JSON.stringify([source, runs, hasCrash]);
    if (stored && content(stored) !== content(this.doc)) return void this.open(stored);
    this.doc.title = stored?.title ?? this.doc.title;
    this.header.show(this.doc);
  }

  #check() {
    const exercise = this.#exercise, { processes } = exercise ? library.firstRun(exercise) : this.player.run;
    const checks = exercise?.checks ? [...exercise.checks, ...exercise.outlook ? [exercise.outlook.check] : []] : usualChecks(this.doc.hasCrash);
    this.#checked = JSON.stringify(processes);
    this.checker.start(this.doc.source, processes, checks);
  }

  #showVerdict() {
    const exercise = this.#exercise, { result } = this.checker;
    const idle = this.isEmbedded ? 'Edit the code, or press Check to try every schedule.' : 'The check starts when you pause.';
    const onStage = this.player.isCurrent ? this.player.played?.violations[0] : undefined;
    const hasPassed = this.verdict.show(result, idle, onStage, exercise, exercise && (library.course[library.course.indexOf(exercise) + 1] ?? library.entryOf(exercise.next ?? '')));
    if (exercise && hasPassed && !library.passed().includes(exercise.id)) {
      library.markPassed(exercise.id);
      this.header.show(this.doc);
    }
    if (result?.isDone) this.#showProblem();
  }

  #showProblem() {
    const { problem, played, isCurrent } = this.player;
    if (!this.#timer) this.editor.showProblem(problem ?? (isCurrent && played?.error || this.checker.result?.problem) ?? null);
  }

  /** Asks for one text, and returns its field. */
  #ask(/** @type {string} */ title, /** @type {string} */ value, /** @type {number} */ maxlength, /** @type {(text: string) => void} */ onDone) {
    this.player.pause();
    const field = h('input', { 'aria-label': title, value, maxlength });
    const submit = (/** @type {Event} */ event) => [event.preventDefault(), dialog.close(), onDone(field.value.trim())];
    const dialog = openDialog(title, h('form', { class: 'copyable', submit }, field, h('button', {}, 'Save')));
    field.select();
    return field;
  }

  /** The note is saved as it is typed, so that closing the dialog or the tab loses nothing. */
  #editNote() {
    const save = (/** @type {string} */ text) => [this.#save(true), this.player.setNote(text)];
    const field = this.#ask(`Note on step ${this.player.cursor}`, this.player.writtenNote() ?? '', 2_000, save);
    field.addEventListener('input', () => save(field.value.trim()));
  }

  /** @returns {import('./header.js').Item[]} */
  #menuItems() {
    const { doc, player } = this, exercise = this.#exercise, isPage = !this.isEmbedded;
    const picker = h('input', { type: 'file', accept: '.js,.mjs,.json,.txt', change: () => picker.files?.[0] && this.openFile(picker.files[0]) });
    const rename = (/** @type {string} */ title) => [this.doc.title = title || this.doc.title, this.#save(), this.header.show(this.doc)];
    const remove = () => confirm(`Delete “${doc.title}” from this browser?`) && [library.remove(doc.id), this.#visit(library.examples[0].id)];
    const openPage = () => window.open(linkTo(player), '_blank', 'noopener');
    return [
      this.editor.canUndo && ['Undo code edit', () => this.editor.undo()],
      ['Start a new run', () => [this.showTab('Stage'), player.switchTo({ processes: player.run.processes, script: [], name: 'new run' })]],
      isPage && Boolean(player.played) && player.happens() && [`${player.writtenNote() ? 'Edit' : 'Add'} note`, () => this.#editNote()],
      isPage && ['New program', () => this.openOwn(library.shared({ title: 'My program', source: library.BLANK, run: library.firstRun({}) }))],
      isPage && ['Open file', () => picker.click()],
      ['Download code', () => downloadCode(doc)],
      isPage ? ['Share', () => this.#share()] : Boolean(linkTo(player)) && ['Open in the playground', openPage],
      exercise !== undefined && ['Start over', () => (!isPage || confirm('Replace your code with the exercise’s starting code?')) && this.editor.replace(exercise.source)],
      doc.kind === 'own' && ['Rename', () => this.#ask('Title', doc.title, 120, rename)],
      doc.kind === 'own' && ['Delete', remove],
      ['Help', openHelp],
    ];
  }
}
