import { expect } from 'chai';
import { describe, it } from 'mocha';
import { simulate } from '../src/simulate.js';

describe('the simulator of apps', () => {
  it('passes some seeds in memory', async () => {
    for (let seed = 1; seed <= 8; seed++)
      expect((await simulate({ seed, inSqlite: false })).failure, `seed ${seed}`).to.equal(undefined);
  });

  it('passes a restart in a dispute during the install of a snapshot', async () => {
    expect((await simulate({ seed: 10_478, inSqlite: false })).failure).to.equal(undefined);
  });

  it('lets a node whose clock was wrong lead if all others have diverged', async () => {
    expect((await simulate({ seed: 77, inSqlite: false })).failure).to.equal(undefined);
  });

  it('repeats a seed exactly', async () => {
    const options = { seed: 7, inSqlite: false, fault: 'price' } as const;
    expect(await simulate(options)).to.deep.equal(await simulate(options));
  });
});
