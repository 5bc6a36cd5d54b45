import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { cleanCommit, MAX_PRODUCT_COMMITS, RECORD, sinceFullRun, writeRecord } from '../ci/record.mjs';
import { Scratch } from './support/scratch.mjs';

describe('the changes since the last full run of CI', () => {
  let repo;
  let commit;
  const seconds = { 'packages/a/test/a.system.ts': [2, 1.5] };
  const since = () => sinceFullRun(repo.folder);

  beforeEach(() => {
    repo = new Scratch(mkdtempSync(path.join(tmpdir(), 'lol-ci-')));
    commit = repo.commit({ '.ci/run': '', 'packages/a/src/a.ts': 'a' });
    writeRecord(repo.folder, { commit, seconds });
    repo.commit({});
  });
  afterEach(() => rmSync(repo.folder, { recursive: true }));

  it('are none after the commit of its record', () => {
    expect(since()).to.deep.equal({ base: { commit, seconds, changed: [], commits: 0 } });
  });

  it('have the files of all later commits, both names of a renamed file, and uncommitted files', () => {
    repo.git('mv', 'packages/a/src/a.ts', 'packages/a/src/ä b.ts');
    repo.commit({});
    repo.commit({ 'README.md': '' });
    repo.write({ 'new.md': '' });
    expect(since().base.changed).to.have.members([
      'packages/a/src/a.ts',
      'packages/a/src/ä b.ts',
      'README.md',
      'new.md',
    ]);
  });

  it('need a full run after too many commits to the product, but not to tests, tools or pages', () => {
    for (let i = 0; i < MAX_PRODUCT_COMMITS; i++) repo.commit({ 'apps/b/src/b.ts': String(i) });
    repo.commit({ 'apps/b/test/sub/b.test.ts': '', 'apps/b/README.md': '', 'tools/c/src/c.ts': '' });
    expect(since().reason).to.equal(undefined);
    repo.commit({ 'packages/a/src/a.ts': '' });
    expect(since().reason).to.match(/^26 commits/);
  });

  for (const file of [
    'package-lock.json',
    '.ci/run',
    '.mocharc.cjs',
    'tools/bootstrap/test.mjs',
    'tools/bootstrap/runner/run.mjs',
    'tools/bootstrap/ci/select.mjs',
    '.ci/soak.json',
  ])
    it(`need a full run after a change of ${file}`, () => {
      repo.write({ [file]: 'changed' });
      expect(since().reason).to.include(file);
      expect(since().base.commit, 'the base of the mutants').to.equal(commit);
    });

  it('have paths from the root of the project, if that is a folder of another repository', () => {
    const folder = path.join(repo.folder, 'lol');
    writeRecord(folder, { commit: repo.commit({ 'lol/.ci/run': '' }), seconds });
    repo.commit({ 'lol/apps/b/src/b.ts': '', 'other.md': '' });
    expect(sinceFullRun(folder).base).to.deep.include({ changed: ['apps/b/src/b.ts'], commits: 1 });
  });

  it('are unknown if the commit is missing, or is no ancestor', () => {
    const other = repo.git('commit-tree', 'HEAD^{tree}', '-m', 'other');
    for (const each of [other, 'f'.repeat(40)]) {
      writeRecord(repo.folder, { commit: each, seconds });
      expect(since()).to.have.all.keys('reason');
      expect(since().reason).to.include('no ancestor');
    }
  });

  it('are unknown if the record is missing or damaged', () => {
    const texts = [{ commit: 'HEAD', seconds }, { commit }, { commit, seconds: { a: 1 } }, null].map(JSON.stringify);
    for (const text of [...texts, '<<<<<<< HEAD', '']) {
      repo.write({ [RECORD]: text });
      expect(since(), text).to.have.all.keys('reason');
    }
    rmSync(path.join(repo.folder, RECORD));
    expect(since().reason).to.include(RECORD);
  });

  it('are the same if the record has a byte order mark and CRLF', () => {
    const before = since();
    const text = readFileSync(path.join(repo.folder, RECORD), 'utf8');
    repo.write({ [RECORD]: `\uFEFF${text.replaceAll('\n', '\r\n')}\r\n` });
    expect(since()).to.deep.equal(before);
  });

  it('make a tree unclean until they are committed, unless only the record has changed', () => {
    repo.write({ [RECORD]: '' });
    expect(cleanCommit(repo.folder)).to.deep.equal({ commit: repo.git('rev-parse', 'HEAD') });
    repo.write({ 'new.md': '' });
    expect(cleanCommit(repo.folder)).to.deep.equal({ reason: 'new.md is not committed' });
  });
});
