import { describe } from 'mocha';
import { testBundlers } from './support/bundlers.js';

describe('a bundled server', () => {
  testBundlers({ webpack: 'npx webpack', Vite: 'npx vite' });
});
