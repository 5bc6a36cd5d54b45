import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { PAGE, report, rowsOf, testedCommit } from '../soak-report.mjs';

const result = (name, code = 0, figures = ['5 held']) => ({
  name,
  code,
  seconds: 7,
  figures,
  scale: 1,
  commit: '0123abcd',
  when: 'Monday',
});
const names = ['first', 'the-second', 'third'];

describe('the report of a soak', () => {
  it('has a row for each step that was ever run, in their order, whatever was run this time', () => {
    const one = report(names, [result('third'), result('first')], '');
    const two = report(
      names,
      [result('the-second', 1), { ...result('first'), scale: 0.1, commit: '4567cdef', when: 'Tuesday' }],
      one,
    );
    const rows = rowsOf(two);
    expect([...rows.keys()]).to.deep.equal(names);
    expect(rows.get('first')).to.equal('| `first` | passed | 0.1 | 7 | 4567cdef | Tuesday |');
    expect(rows.get('the-second')).to.include('**failed**');
    expect(rows.get('third')).to.include('| passed | 1 | 7 | 0123abcd | Monday |');
    expect(report(names, [], two)).to.equal(two);
  });

  it('lists a step without a result, and names only an unusual machine', () => {
    const rowsAt = (when) => rowsOf(report(names, [{ ...result('first'), when }], ''));
    expect(rowsAt('Monday').get('third')).to.include('| not recorded |');
    expect(rowsAt('Monday, Node v20.20.2, 2 cores, 24 GiB').get('first')).to.include('| Monday |');
    expect(rowsAt('Monday, Node v24.0.0, 8 cores, 24 GiB').get('first')).to.include('8 cores');
  });

  it('counts the tests that a step has skipped', () => {
    const page = report(names, [result('first', 0, ['3 passed, 0 failed, 2 skipped'])], '');
    expect(rowsOf(page).get('first')).to.include('| passed, 2 skipped |');
  });

  it('does not call a step passed if all its tests were skipped', () => {
    const page = report(names, [result('first', 0, ['0 passed, 0 failed, 2 skipped'])], '');
    expect(rowsOf(page).get('first')).to.include('| **skipped** |');
  });

  it('says if the checkout differs from its commit by more than the report', function () {
    if (spawnSync('git', ['--version']).status !== 0) this.skip();
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-soak-'));
    const git = (...args) => execFileSync('git', args, { cwd: folder, encoding: 'utf8', stdio: 'pipe' });
    try {
      expect(testedCommit(folder)).to.equal('unknown');
      git('init');
      git('-c', 'user.name=test', '-c', 'user.email=test@example.com', 'commit', '--allow-empty', '-m', 'first');
      const commit = git('rev-parse', 'HEAD').slice(0, 8);
      mkdirSync(path.join(folder, path.dirname(PAGE)), { recursive: true });
      writeFileSync(path.join(folder, PAGE), '');
      expect(testedCommit(folder)).to.equal(commit);
      writeFileSync(path.join(folder, 'source.ts'), '');
      expect(testedCommit(folder)).to.equal(`${commit}, modified`);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it('keeps the output of a failed step in one cell', () => {
    const page = report(names, [result('first', 1, ['seed 6', 'a | b'])], '');
    expect(rowsOf(page).get('first')).to.include('| **failed**; seed 6; a \\| b |');
  });

  it('drops steps that no longer exist', () => {
    const before = report(
      names,
      names.map((name) => result(name)),

      '',
    );
    expect([...rowsOf(report(['third'], [], before)).keys()]).to.deep.equal(['third']);
  });

  it('round-trips docs/reference/soak.md', () => {
    const page = readFileSync(new URL('../../../docs/reference/soak.md', import.meta.url), 'utf8');
    const rows = rowsOf(page);
    expect([...rows.keys()]).to.include('simulator');
    expect(report([...rows.keys()], [], page)).to.equal(page);
  });
});
