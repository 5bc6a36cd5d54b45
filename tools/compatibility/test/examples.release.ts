import path from 'node:path';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { releases, ROOT } from '../src/fixtures.js';
import { Project } from '../src/project.js';

const MOCHA = path.join(ROOT, 'node_modules/mocha/bin/mocha.js');
const SUITE_TIMEOUT = 900_000;

for (const release of releases('examples'))
  describe(`examples of ${release}`, () => {
    it('compile, and pass the tests that were released with them', async () => {
      using project = new Project(path.join(ROOT, 'node_modules'), release, 'examples');
      expect(project.problems).to.equal('');
      // Tests with README in their titles check the pages of the release, and run no code.
      // python-app of 0.4.0 uses the client of class apps: see `REMOVED` in project.ts.
      const skipped = release === '5959b35' ? 'README|python-app' : 'README';
      const options = ['--no-config', '--fail-zero', '--exit', '--timeout=300000', `--grep=${skipped}`, '--invert'];
      await project.run([MOCHA, ...options, 'test/*.js'], SUITE_TIMEOUT);
    }).timeout(2 * SUITE_TIMEOUT);
  });
