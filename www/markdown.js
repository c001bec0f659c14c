// @ts-check
// Gives every fenced `paxos` block of a page a player, also one that is added or changed later:
//
//   <script defer src="https://…/markdown.js"></script>
//
// A framework may own the block, so it is never moved. The player goes before it, and hides it once there is a picture.
(() => {
  const PLAYER = 'paxos-playground';
  /** Markdown processors put the language on the code, on the `pre` or on a wrapper. */
  const MARKED = `[class~=language-paxos i], .lang-paxos, .highlight-paxos, .highlight-source-paxos, .src-paxos,
    :is(pre, code, .highlight).paxos, pre[lang=paxos], [data-lang=paxos], [data-language=paxos]`;
  /** The class of an element that a highlighter puts around a block. */
  const WRAPPER = /highlight|code|language-|chroma|(^| )frame( |$)/i;
  /** A wrapper that the page shows and hides. The player must be inside it to come and go with it. */
  const PANEL = '[role=tabpanel], [class*=tab]:not([class*=table]), .fragment, [class*=code-group] > .blocks > *';
  /** The usual roots of React and Vue, for the time before their scripts have run. */
  const APP = '#root, #app, #__docusaurus, #__next, #___gatsby, #__nuxt';
  /** How long a block of a loaded page waits for hydration that may never come, in milliseconds. */
  const PATIENCE = 3000;
  const OPTIONS = ['controls', 'theme', 'speed', 'autoplay', 'predict', 'view', 'lang'];
  const TAG = Symbol.for('paxos-playground/markdown');

  const tag = document.currentScript ?? document.querySelector('script[src*="markdown.js"]');
  if (!(tag instanceof HTMLScriptElement)) return;
  // A client-side router runs a post's tag again on each visit. The first copy goes on, with the newest tag's options.
  const isRunning = TAG in window;
  Reflect.set(window, TAG, tag);
  if (isRunning) return;
  // The tag's URL may be relative to a page that the router is about to leave.
  const embed = Object.assign(document.createElement('script'), {
    src: new URL('embed.js', tag.src).href,
    nonce: tag.nonce,
  });

  /**
   * @typedef {object} Fence
   * @property {HTMLElement} player
   * @property {string} script what the player was given
   * @property {string} markup the block's HTML when the script was read
   * @property {boolean} isReady whether the player has a picture
   * @property {HTMLElement[]} hidden what the player stands in for
   */

  /** @type {Map<HTMLElement, Fence>} */
  const fences = new Map();
  /** @type {WeakMap<HTMLElement, number>} When each block stops waiting for hydration. */
  const deadlines = new WeakMap();
  let isRequested = false;
  let isScheduled = false;
  let isPrinting = false;

  /**
   * Returns the `pre` of each block. Of two in a wrapper, the first has the line numbers or a caption.
   * @returns {Set<HTMLElement>}
   */
  function findBlocks() {
    const blocks = [...document.querySelectorAll(MARKED)].flatMap(
      marked => marked.closest('pre') ?? [...marked.querySelectorAll('pre')].pop() ?? [],
    );
    return new Set(blocks.filter(block => !block.closest(`${PLAYER}, paxos-figure`)));
  }

  /**
   * Returns whether a node beside a block is the highlighter's, such as a button, a label or line numbers.
   * @param {Node} node
   * @returns {boolean}
   */
  function isDecoration(node) {
    if (!(node instanceof Element)) return !(node instanceof Text) || /^([\d\s]*|\s*(paxos|copy)\s*)$/i.test(node.data);
    if (node.matches('button, link, script, style, :is(span, a) > svg')) return true;
    return node.matches('div, span, a, br, td, pre, code, figcaption') && [...node.childNodes].every(isDecoration);
  }

  /**
   * Returns whether a highlighter has put this element around a block. An inner one may have no class.
   * @param {Element | null} element
   * @returns {boolean}
   */
  function isWrapper(element) {
    if (!element?.matches('div, figure, table, tbody, tr, td')) return false;
    if (element.matches(MARKED) || WRAPPER.test(element.className)) return true;
    return (!element.className || !element.matches('div, figure')) && isWrapper(element.parentElement);
  }

  /**
   * Returns the block's outermost wrapper that has no caption or other content, followed by the decorations beside it.
   * @param {HTMLElement} block
   * @returns {HTMLElement[]}
   */
  function partsOf(block) {
    const parent = block.parentElement;
    if (!parent || !isWrapper(parent)) return [block];
    const others = [...parent.childNodes].filter(node => node !== block);
    if (others.every(isDecoration) && !parent.matches(PANEL)) return partsOf(parent);
    if (!parent.matches(`figure, ${MARKED}`)) return [block];
    return [block, ...others.filter(node => node instanceof HTMLElement).filter(isDecoration)];
  }

  /**
   * Returns the property that React has put on a node. Its name ends in a random number.
   * @param {Node} node
   * @param {string} name
   */
  const ofReact = (node, name) => Object.entries(node).find(([key]) => key.startsWith(`__react${name}$`))?.[1];

  /**
   * Returns whether a framework has yet to hydrate the children of `parent`, which fails if it finds one of ours there.
   * No framework has a public way to ask.
   * @param {Element} parent
   */
  function awaitsHydration(parent) {
    let isClaimed;
    for (let /** @type {Node | null} */ node = parent; node; node = node.parentNode) {
      if ('__vue_app__' in node || '__vue__' in node) return false;
      const root = ofReact(node, 'Container')?.stateNode;
      if (root) return root.current?.memoizedState?.isDehydrated || !(isClaimed ?? node === parent);
      // A part behind a suspense boundary is hydrated after the root.
      const props = ofReact(node, 'Props');
      if (props) isClaimed ??= node === parent || 'dangerouslySetInnerHTML' in props;
    }
    return '__next_f' in window || parent.closest(`${APP}, astro-island[ssr]`) !== null;
  }

  /**
   * Returns whether it is too early to put a player beside a block.
   * @param {HTMLElement} block
   */
  function mustWait(block) {
    if (!awaitsHydration(partsOf(block)[0].parentElement ?? block)) return false;
    if (document.readyState !== 'complete' || !deadlines.has(block)) deadlines.set(block, performance.now() + PATIENCE);
    return performance.now() < (deadlines.get(block) ?? 0);
  }

  /**
   * Creates a player that takes no room until it has a picture or an error to show.
   * @param {string} script
   * @returns {Fence}
   */
  function createFence(script) {
    const player = document.createElement(PLAYER);
    const fence = { player, script, markup: '', isReady: false, hidden: [] };
    for (const name of OPTIONS) {
      const value = Reflect.get(window, TAG).dataset[name];
      if (value !== undefined) player.setAttribute(name, value);
    }
    player.dataset.fence = '';
    // A highlighter's `all: revert` on what is in its wrapper would override the element's own `display`.
    player.style.cssText = 'display: block; height: 0; margin: 0; overflow: hidden';
    player.append(Object.assign(document.createElement('script'), { type: 'text/plain', textContent: script }));
    const open = () => (player.style.cssText = 'display: block; margin: min(1em, 20px) 0');
    player.addEventListener('paxos:error', open);
    player.addEventListener('paxos:ready', () => {
      fence.isReady = true;
      open();
      update();
    });
    return fence;
  }

  /**
   * Hides these elements, and shows those that the fence hid before.
   * @param {Fence} fence
   * @param {HTMLElement[]} parts
   */
  function hide(fence, parts) {
    for (const part of fence.hidden) if (!parts.includes(part)) part.style.removeProperty('display');
    for (const part of parts) part.style.setProperty('display', 'none', 'important');
    fence.hidden = parts;
  }

  /** @param {HTMLElement} block */
  function removePlayer(block) {
    const fence = fences.get(block);
    if (!fence) return;
    fence.player.remove();
    hide(fence, []);
    fences.delete(block);
  }

  /**
   * Makes sure that the player before a block has its current script.
   * @param {HTMLElement} block
   * @param {(block: HTMLElement) => string} read
   */
  function updatePlayer(block, read) {
    let fence = fences.get(block);
    const markup = block.innerHTML;
    const script = fence?.markup === markup ? fence.script : read(block);
    if (fence?.script !== script) {
      removePlayer(block);
      fence = createFence(script);
      fences.set(block, fence);
    }
    fence.markup = markup;
    const parts = partsOf(block);
    if (fence.player.nextElementSibling !== parts[0]) parts[0].before(fence.player);
    // On paper, a script says more than one frame of its run. The id of a scenario does not.
    const printsScript = isPrinting && script.includes('\n');
    fence.player.style.display = printsScript ? 'none' : 'block';
    hide(fence, fence.isReady && !printsScript ? parts : []);
  }

  function update() {
    const blocks = findBlocks();
    // A translated script would no longer compile.
    for (const block of blocks) if (fences.has(block) || !awaitsHydration(block)) block.setAttribute('translate', 'no');
    const Player = customElements.get(PLAYER);
    if (!Player) {
      // An element needs this too: a script tag beside it does not run if the page inserts both as HTML.
      if (isRequested || (blocks.size === 0 && !document.querySelector(PLAYER))) return;
      isRequested = true;
      document.head.append(embed);
      return;
    }
    for (const block of fences.keys()) if (!blocks.has(block)) removePlayer(block);
    // A page that restores a snapshot of itself brings back copies of players, which belong to no block.
    const players = new Set(Array.from(fences.values(), fence => /** @type {Element} */ (fence.player)));
    for (const player of document.querySelectorAll(`${PLAYER}[data-fence]`)) if (!players.has(player)) player.remove();
    for (const block of blocks) {
      if (!fences.has(block) && mustWait(block)) schedule();
      else updatePlayer(block, Reflect.get(Player, 'readBlock'));
    }
  }

  function schedule() {
    if (isScheduled) return;
    isScheduled = true;
    setTimeout(() => {
      isScheduled = false;
      update();
    }, 50);
  }

  function start() {
    const changes = { subtree: true, childList: true, characterData: true };
    const attributeFilter = ['class', 'data-lang', 'data-language'];
    new MutationObserver(schedule).observe(document, { ...changes, attributeFilter });
    for (const name of ['beforeprint', 'afterprint']) {
      window.addEventListener(name, () => {
        isPrinting = name === 'beforeprint';
        update();
      });
    }
    customElements.whenDefined(PLAYER).then(update);
    update();
  }

  if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', start);
  else start();
})();
