import { existsSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { KillRecord } from '../src/kill-record.js';
import { MUTANTS } from '../src/list.js';
import { changedBy, REPO } from './support/changed-by.js';

describe('the list of mutants', () => {
  it('has more than a hundred, each with a name of its own', () => {
    expect(MUTANTS.length).to.be.above(100);
    expect(new Set(MUTANTS.map((m) => m.name)).size).to.equal(MUTANTS.length);
  });

  const rules = Array.from({ length: 20 }, (_, i) => i + 1);
  /** The catalogued bugs that lose data and apply to this implementation. */
  const bugs = 'E1 E2 E3 E4 L1 L2 L3 L4 L5 M1 M2 M5 M8 M9 R1 R2 R3 D1 D2 D3 D4 F1 C1 C3 J1'.split(' ');
  for (const what of [...rules.map((rule) => `rule ${String(rule)}`), ...bugs]) {
    it(`has one that breaks ${what}`, () => {
      expect(MUTANTS.some(({ breaks }) => new RegExp(`\\b${what}\\b`).test(breaks))).to.equal(true);
    });
  }

  it('fits the code as it is, and has no fault twice', () => {
    const seen = new Set<string>();
    for (const mutant of MUTANTS) {
      const result = JSON.stringify([...changedBy(mutant)]);
      expect(seen.has(result), `${mutant.name} repeats another mutant`).to.equal(false);
      seen.add(result);
    }
  });

  it('has a record that names existing test files', () => {
    const record = new KillRecord(path.join(REPO, 'tools/mutants/record.json'));
    const files = MUTANTS.flatMap(({ name }) => {
      const kill = record.get(name)?.kills['tests'];
      return kill?.by === 'test' ? `${kill.project}/test/${kill.file}.ts` : [];
    });
    expect([...new Set(files)].filter((file) => !existsSync(path.join(REPO, file)))).to.deep.equal([]);
  });
});
