// @ts-check
// CodeMirror, with the contract's names, inline errors, and the lines of the current step highlighted.

import {
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  completeFromList,
  ifNotIn,
  // @ts-expect-error: these packages are installed only for the build.
} from '@codemirror/autocomplete';
import {
  defaultKeymap,
  history,
  historyField,
  isolateHistory,
  redo,
  redoDepth,
  undo,
  undoDepth,
  // @ts-expect-error
} from '@codemirror/commands';
// @ts-expect-error
import { javascriptLanguage, localCompletionSource } from '@codemirror/lang-javascript';
// @ts-expect-error
import { bracketMatching, ensureSyntaxTree, indentOnInput, syntaxHighlighting, syntaxTree } from '@codemirror/language';
// @ts-expect-error
import { EditorState, StateEffect, StateField } from '@codemirror/state';
// @ts-expect-error
import { Decoration, EditorView, keymap, lineNumbers, WidgetType } from '@codemirror/view';
// @ts-expect-error
import { classHighlighter } from '@lezer/highlight';
// @ts-expect-error
import { StyleModule } from 'style-mod';

import { CONTRACT } from './contract.js';

/** An undo history lasts as long as its tab. */
const UNDO = 'paxos-code-undo:';

/** The content security policy forbids style elements, so CodeMirror's rules go into a style sheet that is linked. */
export function mountStylesIn(/** @type {CSSStyleSheet} */ sheet) {
  const mounted = new Set();
  let index = 0;
  StyleModule.mount = (/** @type {unknown} */ _, /** @type {{ rules: string[] }[]} */ modules) => {
    for (const module of [modules].flat().filter(it => !mounted.has(it))) {
      mounted.add(module);
      for (const rule of module.rules) {
        try {
          sheet.insertRule(rule, index);
          index += 1;
        } catch {
          /* The rule is for another browser. */
        }
      }
    }
  };
}

/** Decorations that an effect replaces. */
function layer(/** @type {boolean} */ survivesEdits) {
  const set = StateEffect.define();
  const field = StateField.define({
    create: () => Decoration.none,
    update(/** @type {any} */ current, /** @type {any} */ { effects, docChanged, changes: edits }) {
      const effect = effects.find((/** @type {any} */ it) => it.is(set));
      if (effect) return Decoration.set(effect.value, true);
      return docChanged && !survivesEdits ? Decoration.none : current.map(edits);
    },
    provide: (/** @type {unknown} */ it) => EditorView.decorations.from(it),
  });
  return { set, field };
}
const marks = layer(false),
  problems = layer(true),
  unreached = layer(false),
  changes = layer(true);

class ProblemWidget extends WidgetType {
  constructor(/** @type {string} */ message) {
    super();
    this.message = message;
  }

  toDOM() {
    const node = Object.assign(document.createElement('div'), { className: 'problem' });
    const quoted = (/** @type {string} */ textContent) =>
      Object.assign(document.createElement('code'), { textContent });
    node.append(...this.message.split('`').map((text, index) => (index % 2 ? quoted(text) : text)));
    return node;
  }
}

const names = CONTRACT.filter(([name]) => name !== 'receiveName').map(([label, detail, info]) => ({
  label,
  detail,
  info,
  boost: 1,
}));

/** Completes the name of a message in `send`, and the handler of a message that is sent. */
function completeMessages(/** @type {any} */ context) {
  const source = String(context.state.doc);
  const found = (/** @type {RegExp} */ pattern) => [...new Set([...source.matchAll(pattern)].map(([, name]) => name))];
  const handled = found(/\breceive([A-Z]\w*)\s*[(=]/g),
    word = context.matchBefore(/\w*/);
  const offer = (/** @type {string[]} */ labels) => ({
    from: word.from,
    options: labels.map(label => ({ label })),
    validFor: /^\w*$/,
  });
  if (context.matchBefore(/send\([^,]+,\s*["']\w*/)) return offer(handled);
  const unhandled = found(/send\([^,]+,\s*["'](\w+)/g).filter(name => !handled.includes(name));
  return context.matchBefore(/function \w+/) && offer(unhandled.map(name => `receive${name}`));
}

/**
 * Moves past the brace that closes a block, if the user types it too. CodeMirror does that only within a line.
 * @type {(view: any, from: number, to: number, text: string) => boolean}
 */
function typeOverBrace(view, from, to, text) {
  if (text !== '}' || from !== to) return false;
  const { doc } = view.state,
    line = doc.lineAt(from),
    [gap] = /^\s*\n\s*(?=})/.exec(doc.sliceString(from, from + 200)) ?? [];
  const count = (/** @type {string} */ brace) => String(doc).split(brace).length;
  if (!gap || line.text.trim() || count('{') > count('}')) return false;
  const indent = gap.slice(gap.lastIndexOf('\n') + 1);
  view.dispatch({
    changes: { from: line.from, to: from + gap.length, insert: indent },
    selection: { anchor: line.from + indent.length + 1 },
    userEvent: 'input.type',
  });
  return true;
}

export class Editor {
  /** The id of the open document. Until there is one, the code cannot be edited. @type {string | undefined} */
  #id;
  #onChange = (/** @type {string} */ _source, /** @type {string} */ _cause) => {};
  #onHistory = (/** @type {boolean} */ _canUndo, /** @type {boolean} */ _canRedo) => {};
  #onKey = (/** @type {string} */ _name) => {};
  /** @type {number | undefined} The line to show once the editor is visible. */
  #wanted;
  /** @type {number | undefined} The line that was shown last. A browser forgets the scroll position of a detached element. */
  #revealed;
  /** @type {number[]} The lines that differ from the code that passed. */
  #changed = [];

  constructor() {
    const sources = [
      completeMessages,
      localCompletionSource,
      ifNotIn(
        ['String', 'TemplateString', 'LineComment', 'BlockComment', 'PropertyName', '.', '?.', 'VariableDefinition'],
        completeFromList(names),
      ),
    ];
    // The page decides whether Undo is for the code or for the run.
    const keys = { 'Mod-Enter': 'run', 'Mod-z': 'undo', 'Mod-y': 'redo', 'Mod-Shift-z': 'redo' };
    const onUpdate = (/** @type {any} */ { docChanged, state, transactions }) => {
      const cause = ['undo', 'redo'].find(name => transactions.some((/** @type {any} */ it) => it.isUserEvent(name)));
      if (!docChanged) return;
      this.#onChange(String(state.doc), cause ?? '');
      if (cause) this.#reportHistory();
    };
    this.extensions = [
      lineNumbers(),
      history(),
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      EditorView.inputHandler.of(typeOverBrace),
      EditorView.lineWrapping,
      javascriptLanguage,
      syntaxHighlighting(classHighlighter),
      changes.field,
      marks.field,
      unreached.field,
      problems.field,
      sources.map(autocomplete => javascriptLanguage.data.of({ autocomplete })),
      autocompletion({ icons: false }),
      // Tab is not bound, so it leaves the editor.
      keymap.of([
        ...Object.entries(keys).map(([key, name]) => ({ key, run: () => (this.#onKey(name), true) })),
        ...closeBracketsKeymap,
        ...defaultKeymap,
      ]),
      EditorView.contentAttributes.of({ 'aria-label': 'Code', tabindex: '0' }),
      // The page opens a dropped file as a document of its own.
      EditorView.domEventHandlers({
        drop: (/** @type {DragEvent} */ event) => Boolean(event.dataTransfer?.files.length),
      }),
      EditorView.updateListener.of(onUpdate),
    ];
    this.view = new EditorView();
    new ResizeObserver(() => requestAnimationFrame(() => this.#wanted && this.reveal(this.#wanted))).observe(
      this.view.dom,
    );
    addEventListener('pagehide', () => this.#keepHistory());
  }

  /**
   * @param {(source: string, cause: string) => void} onChange the cause is "undo", "redo" or empty
   * @param {(name: string) => void} onKey the name is "run", "undo" or "redo"
   * @param {(canUndo: boolean, canRedo: boolean) => void} onHistory
   */
  listen(onChange, onKey, onHistory) {
    // The page may answer with calls of its own, which CodeMirror refuses during an update.
    this.#onChange = (source, cause) => queueMicrotask(() => onChange(source, cause));
    this.#onKey = onKey;
    this.#onHistory = onHistory;
  }

  #reportHistory() {
    queueMicrotask(() => this.#onHistory(undoDepth(this.view.state) > 0, redoDepth(this.view.state) > 0));
  }

  mount(/** @type {Element} */ parent) {
    parent.append(this.view.dom);
    if (this.#revealed) this.reveal(this.#revealed);
  }

  /** Shows code while the page is still loading. */
  preview(/** @type {string} */ doc) {
    this.view.setState(EditorState.create({ doc, extensions: [this.extensions, EditorState.readOnly.of(true)] }));
  }

  #keepHistory() {
    const { state } = this.view;
    if (this.#id === undefined || undoDepth(state) + redoDepth(state) === 0) return;
    try {
      sessionStorage.setItem(UNDO + this.#id, JSON.stringify(state.toJSON({ history: historyField })));
    } catch {
      /* The code itself is saved elsewhere. */
    }
  }

  /** Shows another document, with the undo history that it had in this tab. */
  open(/** @type {string} */ id, /** @type {string} */ doc) {
    const { extensions, view } = this,
      scrollTop = (this.#id ?? id) === id ? view.scrollDOM.scrollTop : 0;
    let state;
    this.#keepHistory();
    try {
      const snapshot = JSON.parse(sessionStorage.getItem(UNDO + id) ?? '{}');
      if (snapshot.doc === doc) state = EditorState.fromJSON(snapshot, { extensions }, { history: historyField });
    } catch {
      /* It starts a new history. */
    }
    [this.#id, this.#revealed] = [id, undefined];
    view.setState(state ?? EditorState.create({ doc, extensions }));
    view.scrollDOM.scrollTop = scrollTop;
    this.#reportHistory();
  }

  rename(/** @type {string} */ id) {
    if (this.#id !== undefined) this.#id = id;
  }

  /** Replaces the code, as an edit that can be undone. */
  replace(/** @type {string} */ insert) {
    if (insert === String(this.view.state.doc)) return;
    this.view.dispatch({
      changes: { from: 0, to: this.view.state.doc.length, insert },
      annotations: isolateHistory.of('full'),
    });
  }

  undo() {
    undo(this.view);
  }

  redo() {
    redo(this.view);
  }

  /** @returns {{ from: number, to: number, number: number, text: string }} */
  line(/** @type {number} */ number) {
    const { doc } = this.view.state;
    return doc.line(Math.max(1, Math.min(number, doc.lines)));
  }

  #afterIndent(/** @type {number} */ number) {
    const { from, text } = this.line(number);
    return from + Math.max(0, text.search(/\S/));
  }

  /** The lines of the statement that starts on a line. */
  statement(/** @type {number} */ number) {
    const { state } = this.view,
      first = this.line(number);
    const start = this.#afterIndent(number);
    let node = (ensureSyntaxTree(state, state.doc.length, 20) ?? syntaxTree(state)).resolveInner(start, 1);
    while (node.parent?.parent && node.parent.from >= first.from) node = node.parent;
    const last = node.parent ? state.doc.lineAt(node.to).number : first.number;
    return Array.from({ length: Math.max(1, last - first.number + 1) }, (_, index) => this.line(first.number + index));
  }

  #lines(/** @type {string} */ name, /** @type {(number | null | undefined)[]} */ numbers) {
    return numbers.flatMap(number => (number ? [Decoration.line({ class: name }).range(this.line(number).from)] : []));
  }

  /** Highlights the lines of a step, given as the JSON of `Marks` in crates/ui/src/state/program/editor.rs. */
  mark(/** @type {string} */ json) {
    const { handler, cause, calls, failure } = JSON.parse(json),
      first = failure ?? handler ?? cause;
    const running = handler ? this.statement(handler).map(line => line.number) : [];
    const lines = [
      this.#lines('runs', running),
      this.#lines('caused', [cause]),
      this.#lines('calls', calls),
      this.#lines('fails', [failure]),
    ];
    this.view.dispatch({ effects: marks.set.of(lines.flat()) });
    // A replay after an edit must not scroll the code away from the caret.
    if (first && !this.view.hasFocus) this.reveal(first);
  }

  /** Marks the lines that differ from the code that passed, given as JSON. */
  markChanged(/** @type {string} */ json) {
    const numbers = (this.#changed = JSON.parse(json));
    this.view.dispatch({ effects: changes.set.of(this.#lines('changed', numbers)) });
    if (numbers.length > 0 && undoDepth(this.view.state) === 0 && !this.view.hasFocus) this.reveal(numbers[0]);
  }

  /** Marks the first lines of the functions that no run has reached. */
  markUnreached(/** @type {Uint32Array} */ numbers) {
    this.view.dispatch({ effects: unreached.set.of(this.#lines('unreached', [...numbers])) });
  }

  /** Reveals a line, and puts the caret there. A tap only reveals it, because a keyboard would open and cover it. */
  goTo(/** @type {number} */ number, /** @type {boolean} */ isByKey) {
    if (isByKey || !matchMedia('(pointer: coarse)').matches) {
      this.view.dispatch({ selection: { anchor: this.#afterIndent(number) } });
      this.view.focus();
    }
    this.reveal(number);
  }

  /** Scrolls the statement that starts on a line into view. Its layout is read together with CodeMirror's own. */
  reveal(/** @type {number} */ number) {
    const { view } = this,
      { scrollDOM } = view;
    const read = () => {
      const lines = this.statement(number),
        height = scrollDOM.clientHeight;
      const top = view.lineBlockAt(lines[0].from).top - 24,
        bottom = view.lineBlockAt(lines[lines.length - 1].from).bottom + 24;
      if (height > 0) this.#wanted = undefined;
      // If the statement does not fit, a changed line in it matters more than its first line.
      const changed = lines.find(line => this.#changed.includes(line.number)),
        least = changed ? view.lineBlockAt(changed.from).bottom + 24 - height : top;
      // The verdict below may still grow, so a line stays clear of the lower edge.
      return Math.min(Math.max(top, least), Math.max(scrollDOM.scrollTop, bottom - 0.8 * height));
    };
    this.#wanted = this.#revealed = number;
    // CodeMirror's own scrolling would also scroll the page around an embed.
    view.requestMeasure({
      key: this,
      read,
      write: (/** @type {number} */ top) => {
        scrollDOM.scrollTop = top;
      },
    });
  }

  /** Shows an error below its line, or removes the one that is shown. */
  showProblem(/** @type {number | undefined} */ number, /** @type {string} */ message) {
    const end = this.line(number ?? 1).to,
      isLast = end === this.view.state.doc.length;
    // The error belongs to the start of the next line, if there is one. After a block at the end of a line, CodeMirror
    // overlooks the line break when it reads typed text from the DOM, and so deletes it.
    const widget = Decoration.widget({ widget: new ProblemWidget(message), block: true, side: isLast ? 1 : -1 });
    const shown = [...this.#lines('fails', [number]), widget.range(isLast ? end : end + 1)];
    this.view.dispatch({ effects: problems.set.of(number ? shown : []) });
  }
}
