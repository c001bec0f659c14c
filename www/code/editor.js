// @ts-check
// CodeMirror, with the contract's names, inline errors, and the lines of the current step highlighted.

// @ts-expect-error: these packages are installed only for the build.
import { autocompletion, completeFromList, ifNotIn } from '@codemirror/autocomplete';
// @ts-expect-error
import { defaultKeymap, history, historyField, historyKeymap, isolateHistory, redoDepth, undo, undoDepth } from '@codemirror/commands';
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
import { h, prose, sentence } from './dom.js';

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
        } catch { /* The rule is for another browser. */ }
      }
    }
  };
}

/** Decorations that an effect replaces. */
function layer(/** @type {boolean} */ survivesEdits) {
  const set = StateEffect.define();
  const field = StateField.define({
    create: () => Decoration.none,
    update(/** @type {any} */ current, /** @type {any} */ { effects, docChanged, changes }) {
      const effect = effects.find((/** @type {any} */ it) => it.is(set));
      if (effect) return Decoration.set(effect.value, true);
      return docChanged && !survivesEdits ? Decoration.none : current.map(changes);
    },
    provide: (/** @type {unknown} */ it) => EditorView.decorations.from(it),
  });
  return { set, field };
}
const marks = layer(false), problems = layer(true);

class ProblemWidget extends WidgetType {
  constructor(/** @type {string} */ message) {
    super();
    this.message = message;
  }

  toDOM() {
    return h('div', { class: 'problem' }, ...prose(sentence(this.message)));
  }
}

const names = CONTRACT.filter(([name]) => name !== 'receiveName')
  .map(([label, detail, info]) => ({ label, detail, info, boost: 1 }));

/** Completes the name of a message in `send`, and the handler of a message that is sent. */
function completeMessages(/** @type {any} */ context) {
  const source = String(context.state.doc);
  const found = (/** @type {RegExp} */ pattern) => [...new Set([...source.matchAll(pattern)].map(([, name]) => name))];
  const handled = found(/\breceive([A-Z]\w*)\s*[(=]/g), word = context.matchBefore(/\w*/);
  const offer = (/** @type {string[]} */ labels) => ({ from: word.from, options: labels.map(label => ({ label })), validFor: /^\w*$/ });
  if (context.matchBefore(/send\([^,]+,\s*["']\w*/)) return offer(handled);
  const unhandled = found(/send\([^,]+,\s*["'](\w+)/g).filter(name => !handled.includes(name));
  return context.matchBefore(/function \w+/) && offer(unhandled.map(name => `receive${name}`));
}

export class Editor {
  /**
   * @param {HTMLElement} parent
   * @param {{ onChange(source: string): void, onRun(): void }} listeners
   */
  constructor(parent, { onChange, onRun }) {
    const sources = [completeMessages, localCompletionSource, ifNotIn(['String', 'TemplateString', 'LineComment', 'BlockComment', 'PropertyName', '.', '?.', 'VariableDefinition'], completeFromList(names))];
    this.extensions = [
      lineNumbers(), history(), indentOnInput(), bracketMatching(), EditorView.lineWrapping,
      javascriptLanguage, syntaxHighlighting(classHighlighter), marks.field, problems.field,
      sources.map(autocomplete => javascriptLanguage.data.of({ autocomplete })),
      autocompletion({ icons: false }),
      // Tab is not bound, so it leaves the editor.
      keymap.of([{ key: 'Mod-Enter', run: () => (onRun(), true) }, ...defaultKeymap, ...historyKeymap]),
      EditorView.contentAttributes.of({ 'aria-label': 'Code', tabindex: '0' }),
      // The page opens a dropped file as a document of its own.
      EditorView.domEventHandlers({ drop: (/** @type {DragEvent} */ event) => Boolean(event.dataTransfer?.files.length) }),
      EditorView.updateListener.of((/** @type {any} */ update) => update.docChanged && onChange(String(update.state.doc))),
    ];
    this.view = new EditorView({ parent });
  }

  /** The code and its undo history, as JSON. */
  get snapshot() { return this.view.state.toJSON({ history: historyField }); }

  /** Shows another document. It gets the history of an earlier `snapshot` of the same code, or else a new one. */
  open(/** @type {string} */ source, /** @type {{ doc: string } | undefined} */ snapshot) {
    const { extensions } = this;
    this.view.setState(snapshot?.doc === source ? EditorState.fromJSON(snapshot, { extensions }, { history: historyField }) : EditorState.create({ doc: source, extensions }));
    this.view.scrollDOM.scrollTop = 0;
  }

  /** Replaces the code, as an edit that can be undone. */
  replace(/** @type {string} */ insert) {
    if (insert === String(this.view.state.doc)) return;
    this.view.dispatch({ changes: { from: 0, to: this.view.state.doc.length, insert }, annotations: isolateHistory.of('full') });
  }

  get canUndo() { return undoDepth(this.view.state) > 0; }
  get hasHistory() { return this.canUndo || redoDepth(this.view.state) > 0; }

  undo() {
    undo(this.view);
  }

  /** @returns {{ from: number, to: number, number: number, text: string }} */
  line(/** @type {number} */ number) {
    const { doc } = this.view.state;
    return doc.line(Math.max(1, Math.min(number, doc.lines)));
  }

  /** The lines of the statement that starts on a line. */
  statement(/** @type {number} */ number) {
    const { state } = this.view, first = this.line(number);
    const start = first.from + Math.max(0, first.text.search(/\S/));
    let node = (ensureSyntaxTree(state, state.doc.length, 20) ?? syntaxTree(state)).resolveInner(start, 1);
    while (node.parent?.parent && node.parent.from >= first.from) node = node.parent;
    const last = node.parent ? state.doc.lineAt(node.to).number : first.number;
    return Array.from({ length: Math.max(1, last - first.number + 1) }, (_, index) => this.line(first.number + index));
  }

  mark(/** @type {import('./types.js').Marks} */ { handler, cause, calls = [], failure }) {
    const lines = (/** @type {string} */ name, /** @type {(number | null | undefined)[]} */ numbers) =>
      numbers.flatMap(number => number ? [Decoration.line({ class: name }).range(this.line(number).from)] : []);
    const running = handler ? this.statement(handler).map(line => line.number) : [];
    this.view.dispatch({ effects: marks.set.of([...lines('runs', running), ...lines('caused', [cause]), ...lines('calls', calls), ...lines('fails', [failure])]) });
  }

  /** Scrolls the statement that starts on a line into view. */
  reveal(/** @type {number} */ number) {
    const lines = this.statement(number), { scrollDOM } = this.view;
    const top = this.view.lineBlockAt(lines[0].from).top - 24, bottom = this.view.lineBlockAt(lines[lines.length - 1].from).bottom + 24;
    // CodeMirror's own scrolling would also scroll the page around an embed.
    scrollDOM.scrollTop = Math.min(top, Math.max(scrollDOM.scrollTop, bottom - scrollDOM.clientHeight));
  }

  /** Shows an error below its line, or removes the one that is shown. */
  showProblem(/** @type {import('./types.js').Problem | null} */ problem) {
    const line = problem?.line ? this.line(problem.line) : undefined;
    this.view.dispatch({
      effects: problems.set.of(problem && line ? [
        Decoration.line({ class: 'fails' }).range(line.from),
        Decoration.widget({ widget: new ProblemWidget(problem.message), block: true, side: 1 }).range(line.to),
      ] : []),
    });
  }
}
