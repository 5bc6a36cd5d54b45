import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { root } from '../projects.mjs';
import { PAGE, RECORD, recordOf, resultOf, testedCommit } from '../soak-report.mjs';

const read = (name) => readFileSync(path.join(root, name), 'utf8').replaceAll('\r\n', '\n');

describe('the record of a soak', () => {
  it('has a line for each step that has a run, in their order, and drops steps that no longer exist', () => {
    const runs = { third: { result: 'passed' }, gone: { result: 'passed' }, first: { result: 'a "seed"' } };
    const text = recordOf(['first', 'the-second', 'third'], runs);
    expect(Object.entries(JSON.parse(text))).to.deep.equal([
      ['first', runs.first],
      ['third', runs.third],
    ]);
    expect(text.trim().split('\n')).to.have.length(4);
  });

  it('counts the tests that a step has skipped', () => {
    expect(resultOf(0, ['3 passed, 0 failed, 0 skipped'])).to.equal('passed');
    expect(resultOf(0, ['3 passed, 0 failed, 2 skipped'])).to.equal('passed, 2 skipped');
  });

  it('does not call a step passed if all its tests were skipped', () => {
    expect(resultOf(0, ['0 passed, 0 failed, 2 skipped'])).to.equal('skipped');
  });

  it('keeps the output of a failed step', () => {
    expect(resultOf(1, ['seed 6', '1 passed, 1 failed'])).to.equal('FAILED; seed 6; 1 passed, 1 failed');
  });

  it('says if the checkout differs from its commit by more than the record', function () {
    if (spawnSync('git', ['--version']).status !== 0) this.skip();
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-soak-'));
    const git = (...args) => execFileSync('git', args, { cwd: folder, encoding: 'utf8', stdio: 'pipe' });
    try {
      expect(testedCommit(folder)).to.equal('unknown');
      git('init');
      git('-c', 'user.name=test', '-c', 'user.email=test@example.com', 'commit', '--allow-empty', '-m', 'first');
      const commit = git('rev-parse', 'HEAD').slice(0, 8);
      mkdirSync(path.join(folder, path.dirname(RECORD)), { recursive: true });
      writeFileSync(path.join(folder, RECORD), '');
      expect(testedCommit(folder)).to.equal(commit);
      writeFileSync(path.join(folder, 'source.ts'), '');
      expect(testedCommit(folder)).to.equal(`${commit}, modified`);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it('names only steps of the page, in their order', () => {
    const names = [...read(PAGE).matchAll(/^\| `([\w-]+)` \|/gm)].map(([, name]) => name);
    expect(names).to.include('simulator');
    expect(recordOf(names, JSON.parse(read(RECORD)))).to.equal(read(RECORD));
  });
});

describe('the page of the soak', () => {
  it('says what the steps say', () => {
    const args = ['tools/bootstrap/soak.mjs', '--page'];
    const page = execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
    expect(read(PAGE), `run: node ${args.join(' ')} > ${PAGE}`).to.equal(page);
  });
});
