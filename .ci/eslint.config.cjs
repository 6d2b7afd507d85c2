// This file is CommonJS, because only require() finds the packages that .ci/lint puts on NODE_PATH.
const js = require('@eslint/js');
const globals = require('globals');

const browserFiles = ['**/static/**', '**/.vitepress/theme/**'];

module.exports = [
  js.configs.recommended,
  { files: browserFiles, languageOptions: { globals: globals.browser } },
  { ignores: browserFiles, languageOptions: { globals: globals.node } },
];
