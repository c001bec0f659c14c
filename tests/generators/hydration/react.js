// A post that React hydrates: one fence with the root, and one later, behind a suspense boundary.

import { createElement as h, lazy, Suspense, useState } from 'react';

const fence = script => h('pre', null, h('code', { className: 'language-paxos' }, script));
const Part = () => h('section', null, fence('late-proposer'), h('p', null, 'After the run'));
const LatePart = lazy(() => new Promise(done => setTimeout(done, 500, { default: Part })));

export function Post({ scripts, isServer }) {
  const [shown, show] = useState(0);
  return h(
    'main',
    null,
    h('button', { onClick: () => show(shown + 1) }, 'Next'),
    shown < scripts.length && fence(scripts[shown]),
    h(Suspense, null, h(isServer ? Part : LatePart)),
  );
}
