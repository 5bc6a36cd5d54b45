import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { report, rowsOf } from '../soak-report.mjs';

const result = (name, code = 0, figures = ['5 held']) => ({
  name,
  code,
  seconds: 7,
  figures,
});
const names = ['first', 'the-second', 'third'];

describe('the report of a soak', () => {
  it('has a row for each step that was ever run, in their order, whatever was run this time', () => {
    const one = report(names, [result('third'), result('first')], 1, 'Monday', '');
    const two = report(names, [result('the-second', 1), result('first')], 0.1, 'Tuesday', one);
    const rows = rowsOf(two);
    expect([...rows.keys()]).to.deep.equal(names);
    expect(rows.get('first')).to.equal('| `first` | passed | 0.1 | 7 | Tuesday |');
    expect(rows.get('the-second')).to.include('**failed**');
    expect(rows.get('third')).to.include('| passed | 1 | 7 | Monday |');
    expect(report(names, [], 1, 'Wednesday', two)).to.equal(two);
  });

  it('lists a step without a result, and names only an unusual machine', () => {
    const rowsAt = (when) => rowsOf(report(names, [result('first')], 1, when, ''));
    expect(rowsAt('Monday').get('third')).to.include('| not recorded |');
    expect(rowsAt('Monday, Node v20.20.2, 2 cores, 24 GiB').get('first')).to.include('| Monday |');
    expect(rowsAt('Monday, Node v24.0.0, 8 cores, 24 GiB').get('first')).to.include('8 cores');
  });

  it('counts the tests that a step has skipped', () => {
    const page = report(names, [result('first', 0, ['3 passed, 0 failed, 2 skipped'])], 1, 'Monday', '');
    expect(rowsOf(page).get('first')).to.include('| passed, 2 skipped |');
  });

  it('keeps the output of a failed step in one cell', () => {
    const page = report(names, [result('first', 1, ['seed 6', 'a | b'])], 1, 'Monday', '');
    expect(rowsOf(page).get('first')).to.include('| **failed**; seed 6; a \\| b |');
  });

  it('drops steps that no longer exist', () => {
    const before = report(
      names,
      names.map((name) => result(name)),
      1,
      'Monday',
      '',
    );
    expect([...rowsOf(report(['third'], [], 1, 'Tuesday', before)).keys()]).to.deep.equal(['third']);
  });

  it('round-trips docs/reference/soak.md', () => {
    const page = readFileSync(new URL('../../../docs/reference/soak.md', import.meta.url), 'utf8');
    const rows = rowsOf(page);
    expect([...rows.keys()]).to.include('simulator');
    expect(report([...rows.keys()], [], 1, 'today', page)).to.equal(page);
  });
});
