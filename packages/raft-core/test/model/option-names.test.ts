import { expect } from 'chai';
import { describe, it } from 'mocha';
import { checkOptionNames, REQUIRED } from '../../src/model/option-names.js';

interface Options {
  readonly listen?: string;
  readonly electionTimeoutMin?: number;
  readonly id?: string;
}
const NAMES = { listen: true, electionTimeoutMin: true, id: true };
const check = (input: object, only = false) => checkOptionNames<Options>('a node', input, NAMES, { only });

describe('the names of options', () => {
  it('are rejected with a suggestion if misspelled', () => {
    for (const [slip, meant] of [
      ['lisen', 'listen'],
      ['Listen', 'listen'],
      ['electionTimeout', 'electionTimeoutMin'],
      ['electionTimeuotMin', 'electionTimeoutMin'],
    ] as const)
      expect(() => check({ [slip]: 1 }), slip)
        .to.throw(`a node has no option "${slip}": did you mean ${meant}?`)
        .and.include({ code: 'INVALID_ARGUMENT' });
  });

  it('are accepted if unknown and unlike any option, unless only known names are allowed', () => {
    check({ id: 'n1', colour: 'blue' });
    expect(() => check({ colour: 'blue' }, true)).to.throw('there are listen, electionTimeoutMin, id');
  });

  it('are not typos if the similar option is set, or if they have no value', () => {
    check({ listen: '1', listens: 2, ip: undefined });
    check({ listen: '1', listens: undefined }, true);
  });

  it('are reported if required and missing, after any typo', () => {
    const needed = { listen: REQUIRED, id: REQUIRED, electionTimeoutMin: true } as const;
    const checkNeeded = (input?: object) =>
      checkOptionNames<Required<Pick<Options, 'listen' | 'id'>> & Options>('a node', input as never, needed);
    expect(() => checkNeeded({ electionTimeoutMin: 1 })).to.throw('a node needs listen, id');
    expect(() => checkNeeded()).to.throw('a node needs listen, id');
    expect(() => checkNeeded({ id: undefined, listen: '1' })).to.throw('a node needs id');
    expect(() => checkNeeded({ id: 'n1', lisen: '1' })).to.throw('did you mean listen?');
    checkNeeded({ id: 'n1', listen: '1' });
  });
});
