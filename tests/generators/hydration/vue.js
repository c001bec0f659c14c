// The same post in Vue.

import { createSSRApp, h, ref } from 'vue';

const fence = script => h('pre', [h('code', { class: 'language-paxos' }, script)]);

export function createPost(scripts) {
  const shown = ref(0);
  return createSSRApp(() =>
    h('main', [
      h('button', { onClick: () => shown.value++ }, 'Next'),
      shown.value < scripts.length && fence(scripts[shown.value]),
      h('section', [fence('late-proposer'), h('p', 'After the run')]),
    ]),
  );
}
