// script/test-clients puts this project below the folder with the tools' node_modules.
export default { output: 'export', turbopack: { root: process.env.NPM_FULL }, experimental: { cpus: 1 } };
