import { describe } from 'mocha';
import { testBundlers } from './support/bundlers.js';

describe('a bundled server', () => {
  testBundlers({
    'esbuild, as an ES module': '--outfile=out/main.mjs',
    'esbuild, as CommonJS': '--outfile=out/main.cjs',
  });
});
