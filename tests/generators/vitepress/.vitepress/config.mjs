import paxos from 'paxos-playground/markdown-it';

export default { base: '/blog/', markdown: { config: md => md.use(paxos) } };
