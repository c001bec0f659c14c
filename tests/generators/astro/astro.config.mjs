import mdx from '@astrojs/mdx';
import paxos from 'paxos-playground/astro';

export default { base: '/blog', integrations: [mdx(), paxos()] };
