import paxos from 'paxos-playground/remark';

export default {
  title: 'Blog',
  url: 'https://example.org',
  baseUrl: '/blog/',
  presets: [['classic', { docs: { routeBasePath: '/', remarkPlugins: [paxos] }, blog: false, pages: false }]],
  themeConfig: { navbar: { title: 'Blog' } },
};
