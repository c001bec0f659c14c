import starlight from '@astrojs/starlight';
import paxos from 'paxos-playground/astro';

export default { base: '/blog', integrations: [starlight({ title: 'Blog' }), paxos()] };
