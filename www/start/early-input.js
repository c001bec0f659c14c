// @ts-check
// Records what the reader does on an opening, and repeats it in the app.

const CONTROLS = 'button, input, select, [role=button]';
/** The keys that may be shortcuts of the app. */
const SHORTCUT = /^(.|Arrow(Left|Right)|Home|End)$/;
const PLAY = '.controls .primary, .walk .round:not(.previous)';
const NEXT = '.walk .next';
/** The control that a key stands for. */
const SIGNS = new Map(Object.entries({ ' ': PLAY, n: NEXT, ArrowRight: NEXT }));

/** A pointer that moves fewer pixels than this makes a click. */
const SLACK = 6;

const nameOf = (/** @type {Element} */ control) =>
  control.getAttribute('data-process') ?? control.getAttribute('aria-label') ?? control.textContent?.trim();

/** Returns the app's control that has the same name as one of the opening. */
function counterpart(/** @type {Element} */ app, /** @type {Element} */ control) {
  const controls = /** @type {HTMLElement[]} */ ([...app.querySelectorAll(CONTROLS)]);
  return controls.find(other => nameOf(other) === nameOf(control) && other.getClientRects().length > 0);
}

/** @type {(process: Element | undefined, from: PointerEvent, to: PointerEvent) => void} */
function repeatDrag(process, from, to) {
  for (const [type, { clientX, clientY }] of Object.entries({ pointerdown: from, pointermove: to, pointerup: to })) {
    process?.dispatchEvent(new PointerEvent(type, { clientX, clientY, buttons: 1, isPrimary: true, bubbles: true }));
  }
}

/**
 * Starts recording, and returns the function that repeats the input. A control acts once, however often an impatient
 * reader has pressed it.
 * @param {HTMLElement} screen
 * @param {boolean} isPlaying whether Play has been pressed already
 * @param {AbortSignal} signal ends the recording
 */
export function recordInput(screen, isPlaying, signal) {
  /** @type {Map<unknown, (app: Element) => void>} */
  const pending = new Map();
  /** @type {(control: Element | null, repeat: (app: Element) => void, id?: unknown) => void} */
  const wait = (control, repeat, id = control) => {
    if (control?.matches('[aria-disabled=true]')) return;
    control?.setAttribute('aria-busy', 'true');
    document.documentElement.dataset.waiting = '';
    pending.set(id, repeat);
  };
  const click = (/** @type {Event} */ { target }) => {
    const control = /** @type {Element} */ (target).closest(CONTROLS);
    if (!control || control.matches('input, select')) return;
    wait(control, app => counterpart(app, control)?.dispatchEvent(new MouseEvent('click', { bubbles: true })));
  };
  /** @type {{ process: Element | null, from: PointerEvent } | undefined} */
  let held;
  const pointerdown = (/** @type {PointerEvent} */ from) => {
    held = { process: /** @type {Element} */ (from.target).closest('[data-process]'), from };
  };
  const pointerup = (/** @type {PointerEvent} */ to) => {
    const { process, from } = held ?? {};
    if (!process || !from || Math.hypot(to.x - from.x, to.y - from.y) < SLACK) return;
    wait(process, app => repeatDrag(counterpart(app, process), from, to), from);
  };
  const input = (/** @type {Event} */ { target }) => {
    const field = /** @type {HTMLInputElement} */ (target);
    wait(field, app => {
      const own = Object.assign(counterpart(app, field) ?? field, { value: field.value });
      for (const type of ['input', 'change']) own.dispatchEvent(new Event(type, { bubbles: true }));
    });
  };
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.target);
    wait(form, app => counterpart(app, form.elements[0])?.closest('form')?.requestSubmit());
  };
  const keydown = (/** @type {KeyboardEvent} */ event) => {
    const { key, ctrlKey, metaKey, altKey } = event;
    const target = /** @type {Element} */ (event.target);
    if (ctrlKey || metaKey || altKey || target.matches('input, select')) return;
    if ((key === ' ' || key === 'Enter') && target.matches(CONTROLS)) {
      // A real button turns these keys into a click.
      if (!target.matches('button')) click(event);
    } else if (SHORTCUT.test(key)) {
      const press = () => document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
      // Space would scroll the page.
      if (key === ' ') event.preventDefault();
      const sign = SIGNS.get(key);
      wait(sign ? screen.querySelector(sign) : null, press, key);
    }
    // The app may be listening already.
    event.stopPropagation();
  };
  screen.addEventListener('click', click, { signal });
  addEventListener('pointerdown', pointerdown, { signal });
  addEventListener('pointerup', pointerup, { signal });
  // Chromium would scroll instead, whatever the styles say.
  const lockScroll = (/** @type {Event} */ event) => {
    if (/** @type {Element} */ (event.target).closest('[data-process]')) event.preventDefault();
  };
  screen.addEventListener('touchmove', lockScroll, { signal, passive: false });
  screen.addEventListener('input', input, { signal });
  screen.addEventListener('submit', submit, { signal });
  addEventListener('keydown', keydown, { signal, capture: true });
  if (isPlaying) wait(screen.querySelector(PLAY), () => {}, 'play');
  // The front page's button has disappeared with the focus.
  if (document.documentElement.dataset.door) {
    /** @type {HTMLElement | null} */ (screen.querySelector(NEXT))?.focus({ preventScroll: true });
  }

  return (/** @type {Element} */ app, /** @type {Element | null} */ focused) => {
    delete document.documentElement.dataset.waiting;
    if (focused && screen.contains(focused)) counterpart(app, focused)?.focus({ preventScroll: true });
    for (const repeat of pending.values()) repeat(app);
  };
}
