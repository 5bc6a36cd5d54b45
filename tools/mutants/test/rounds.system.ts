import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { Edit } from '../src/mutant.js';
import { inRounds } from './support/rounds.js';

const TEXT = `export const one = 1;
export function two(): number {
  return 2;
}
export class Three {
  get three(): number {
    return 3;
  }
  four(): number {
    return 4;
  }
}
`;
const edit = (find: string, replace: string): Edit => ({ file: 'numbers.ts', find, replace });

describe('edits of one file', () => {
  it('are combined if they are in different functions', () => {
    const edits = [
      edit('= 1', '= 10'),
      edit('return 2', 'return 20'),
      edit('return 3', 'return 30'),
      edit('return 4', 'return 40'),
      edit('two(): number', 'two(): string'),
      edit('3;\n  }\n  four', '5;\n  }\n  five'),
    ];
    const rounds = inRounds(TEXT, edits, (each) => each);
    expect(rounds.map(({ members }) => members)).to.deep.equal([edits.slice(0, 4), edits.slice(4)]);
    const [first, second] = rounds;
    expect(first?.text).to.equal(TEXT.replace('= 1', '= 10').replaceAll(/return (\d)/g, 'return $10'));
    expect(second?.text).to.equal(
      TEXT.replace('two(): number', 'two(): string').replace('return 3', 'return 5').replace('four', 'five'),
    );
  });
});
