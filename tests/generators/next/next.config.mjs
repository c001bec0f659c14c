import createMDX from '@next/mdx';

const withMDX = createMDX({ options: { remarkPlugins: ['paxos-playground/remark'] } });

export default withMDX({ output: 'export', basePath: '/blog', trailingSlash: true, pageExtensions: ['jsx', 'mdx'] });
