import { expect } from 'chai';
import { describe, it } from 'mocha';
import { checkOptionNames, REQUIRED } from '../../src/model/option-names.js';
import { forwarded, warnOfUnknownOptions } from '../../src/model/unknown-options.js';
import { warningsOf } from '../support/warnings.js';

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

  it('cause one warning if unknown and unlike any option, unless only known names are allowed', () => {
    const run = () => check({ id: 'n1', colour: 'blue' });
    expect(warningsOf(run)).to.deep.equal([
      'lol: a node has no option "colour": there are listen, electionTimeoutMin, id',
    ]);
    expect(warningsOf(run)).to.deep.equal([]);
    expect(() => check({ colour: 'blue' }, true)).to.throw('there are listen, electionTimeoutMin, id');
  });

  it('are not typos if the similar option is set, or if they have no value', () => {
    expect(warningsOf(() => check({ listen: '1', listens: 2, ip: undefined }))).to.have.length(1);
    check({ listen: '1', listens: undefined }, true);
  });

  it('cause a warning for each function, also for a typo that it does not refuse', () => {
    for (const what of ['first', 'second'])
      expect(warningsOf(() => warnOfUnknownOptions<object>(what, { lisen: 1, toString: 1 }, NAMES))).to.have.length(2);
  });

  it('cause no warning in an instance of a class, which is forwarded with its getters', () => {
    const options = Object.assign(new AbortController(), { other: 1 });
    expect(warningsOf(() => check(options))).to.deep.equal([]);
    expect(forwarded(options)).to.equal(options);
  });

  it('are checked only for typos and nested names once forwarded', () => {
    const options = { ...forwarded({ outer: 1, times: { min: 1, other: 2 } }) };
    expect(warningsOf(() => warnOfUnknownOptions<object>('inner', options, { times: { min: true } }))).to.deep.equal([
      'lol: times of inner has no option "other": there are min',
    ]);
    expect(() => check(forwarded({ lisen: 1 }))).to.throw('did you mean listen?');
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
