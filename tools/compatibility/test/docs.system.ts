import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { outputOf } from '../src/docs.js';
import { FIXTURES, releases, ROOT } from '../src/fixtures.js';
import { Project } from '../src/project.js';

for (const release of releases('examples/docs')) {
  const file = path.join(FIXTURES, release, 'examples/docs/outputs.json');
  describe(`programs in the docs of ${release}`, () => {
    const outputs = JSON.parse(readFileSync(file, 'utf8')) as Record<string, string>;
    let project: Project;
    before(() => {
      project = new Project(path.join(ROOT, 'node_modules'), release, 'examples/docs');
    });
    after(() => project[Symbol.dispose]());

    it('compile', () => {
      expect(project.problems).to.equal('');
    });

    for (const [program, recorded] of Object.entries(outputs))
      it(`${program} runs as it did`, async () => {
        expect(await outputOf(project, program)).to.equal(recorded);
      });
  });
}
