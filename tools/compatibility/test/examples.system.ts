import path from 'node:path';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { releases, ROOT } from '../src/fixtures.js';
import { Project } from '../src/project.js';

// examples.release.ts also runs the released examples, with their own tests.
for (const release of releases('examples'))
  describe(`examples of ${release}`, () => {
    it('compile', () => {
      using project = new Project(path.join(ROOT, 'node_modules'), release, 'examples');
      expect(project.problems).to.equal('');
    });
  });
