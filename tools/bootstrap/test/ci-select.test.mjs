import { existsSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { BUDGET_SECONDS, CHECKS_OF_ALL_FILES, likeliestFirst, selectTests } from '../ci/select.mjs';
import { root } from '../projects.mjs';

/** A test file that adds `cost` seconds to a run. */
function testFile(file, { cost = 1, ...more } = {}) {
  const project = file.split('/test/')[0];
  return { file, text: '', project, dependencies: [project], killsMutants: false, seconds: [0, 2 * cost], ...more };
}
const filesOf = (tests) => tests.map(({ file }) => file);

describe('the system tests of a short run of CI', () => {
  it('have the required files, whatever they cost', () => {
    const cost = 10 * BUDGET_SECONDS;
    const required = [
      testFile('tools/compatibility/test/data.system.ts', { cost }),
      testFile('tools/node-sim/test/seeds.system.ts', { cost }),
      testFile('packages/a/test/killer.system.ts', { cost, killsMutants: true }),
      testFile('packages/a/test/changed.system.ts', { cost }),
      testFile('packages/a/test/unrecorded.system.ts', { seconds: undefined }),
    ];
    const other = testFile('packages/a/test/other.system.ts', { cost });
    const selection = selectTests([...required, other], ['packages/a/test/changed.system.ts']);
    expect(selection).to.deep.equal({ required, likely: [], left: [other] });
  });

  it('have a test that kills mutants if a change can reach it', () => {
    const killer = testFile('apps/a/test/a.system.ts', { killsMutants: true, dependencies: ['apps/a', 'packages/b'] });
    const isRequiredBy = (file) => selectTests([killer], [file]).required.length === 1;
    const reaching = ['apps/a/src/a.ts', 'packages/b/proto/b.proto', 'tsconfig.base.json', 'tools/bootstrap/build.mjs'];
    const others = ['packages/bc/src/c.ts', 'apps/a/README.md', 'docs/guide.md', 'tools/bootstrap/test/a.test.mjs'];
    expect([...reaching, ...others].filter(isRequiredBy)).to.deep.equal(reaching);
  });

  it('have as many others as fit, the likeliest first', () => {
    const [unrelated, second, first, small] = [
      testFile('packages/b/test/x.system.ts', { cost: BUDGET_SECONDS / 2 }),
      testFile('packages/a/test/y.system.ts', { cost: BUDGET_SECONDS / 2 }),
      testFile('packages/a/test/log.system.ts', { cost: BUDGET_SECONDS - 1 }),
      testFile('packages/b/test/z.system.ts', { cost: 1 }),
    ];
    const selection = selectTests([unrelated, second, first, small], ['packages/a/src/log.ts']);
    expect(selection).to.deep.equal({ required: [], likely: [first, small], left: [unrelated, second] });
  });

  it('have the checks of all files of a changed kind', () => {
    const checks = [...CHECKS_OF_ALL_FILES.keys()].map((file) => testFile(file, { cost: 10 * BUDGET_SECONDS }));
    const required = (changed) =>
      selectTests(checks, [changed]).required.map(({ file }) => path.basename(file).split('.')[0]);
    expect(required('README.md')).to.have.members(['references', 'doc-blocks']);
    expect(required('packages/a/proto/a.proto')).to.have.members(['references', 'codegen']);
    expect(required('apps/a/src/a.ts')).to.have.members(['references', 'option-checks', 'reference', 'api']);
    expect(filesOf(checks).filter((file) => !existsSync(path.join(root, file)))).to.deep.equal([]);
  });

  it('count the time in which a test waits, and all of it if the test runs alone', () => {
    const waiting = testFile('packages/a/test/a.system.ts', { seconds: [5 * BUDGET_SECONDS, 0] });
    const alone = testFile('packages/a/test/b.system.ts', { seconds: [2 * BUDGET_SECONDS, 0], isAlone: true });
    expect(selectTests([waiting, alone], []).left).to.deep.equal([waiting, alone]);
  });
});

describe('the likeliest system tests', () => {
  function expectOrder(changed, tests) {
    expect(filesOf(likeliestFirst(tests.toReversed(), changed))).to.deep.equal(filesOf(tests));
  }

  it('of a source file share its words, its project, or depend on that', () => {
    const dependencies = ['packages/a'];
    expectOrder(
      ['packages/a/src/archives/upload.ts'],
      [
        testFile('packages/a/test/archive/restore.system.ts'),
        testFile('apps/b/test/archive/upload-x.system.ts', { dependencies, cost: 2 }),
        testFile('packages/a/test/votes.system.ts'),
        testFile('apps/b/test/votes.system.ts', { dependencies }),
        testFile('packages/c/test/votes.system.ts', { text: "import '../src/upload.js';" }),
      ],
    );
  });

  it('of a support file import it', () => {
    expectOrder(
      ['tools/a/test/support/days.ts'],
      [
        testFile('tools/a/test/x.system.ts', { text: "import './support/days.js';" }),
        testFile('tools/a/test/y.system.ts'),
      ],
    );
  });

  it('of a page name it', () => {
    expectOrder(
      ['docs/guide.md'],
      [testFile('tools/a/test/x.system.ts', { text: "read('docs/guide.md')" }), testFile('tools/a/test/y.system.ts')],
    );
  });

  it('of a small change are not displaced by those of a large one', () => {
    expectOrder(
      ['packages/a/src/log/x.ts', 'packages/a/src/log/y.ts', 'packages/b/src/z.ts'],
      [
        testFile('packages/a/test/log/first.system.ts'),
        testFile('packages/b/test/other.system.ts'),
        testFile('packages/a/test/log/second.system.ts', { cost: 2 }),
      ],
    );
  });
});
