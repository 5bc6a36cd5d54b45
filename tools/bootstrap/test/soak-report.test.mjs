import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { report, sectionsOf } from '../soak-report.mjs';

const result = (name, code = 0, told = ['5 held']) => ({ name, what: `what ${name} does`, code, seconds: 7, told });
const names = ['first', 'the-second', 'third'];

describe('the report of a soak', () => {
  it('has a section for each step that was ever run, in their order, whatever was run this time', () => {
    const one = report(names, [result('third'), result('first')], 1, 'Monday', '');
    const two = report(names, [result('the-second', 1), result('first', 0, ['## 6', '7'])], 0.1, 'Tuesday', one);
    const sections = sectionsOf(two);
    expect([...sections.keys()]).to.deep.equal(names);
    expect(sections.get('first'))
      .to.include('Passed at scale 0.1 in 7 s on Tuesday.')
      .and.include('```text\n ## 6\n7\n```');
    expect(sections.get('the-second')).to.include('**Failed** at scale 0.1 in 7 s on Tuesday.');
    expect(sections.get('third')).to.include('Passed in 7 s on Monday.');
    expect(report(names, [], 1, 'Wednesday', two)).to.equal(two);
  });

  it('breaks a long description into lines that fit on a screen', () => {
    const what = 'many words '.repeat(30).trim();
    const section = sectionsOf(report(names, [{ ...result('first'), what }], 1, 'Monday', '')).get('first');
    expect(Math.max(...section.split('\n').map((line) => line.length))).to.be.within(100, 120);
    expect(section.replaceAll('\n', ' ')).to.include(`This step runs ${what}.`);
  });

  it('drops steps that no longer exist', () => {
    const before = report(
      names,
      names.map((name) => result(name)),
      1,
      'Monday',
      '',
    );
    expect([...sectionsOf(report(['third'], [], 1, 'Tuesday', before)).keys()]).to.deep.equal(['third']);
  });

  it('round-trips docs/soak.md', () => {
    const page = readFileSync(new URL('../../../docs/soak.md', import.meta.url), 'utf8');
    const sections = sectionsOf(page);
    expect([...sections.keys()]).to.include('simulator');
    expect(report([...sections.keys()], [], 1, 'today', page)).to.equal(page);
  });
});
