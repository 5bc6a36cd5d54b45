import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { StoredOwnership } from '../../src/group/range-ownership.js';
import { shardComparison } from '../../src/group/shard-comparison.js';
import { withArrival, withDeparture } from '../../src/group/ownership-periods.js';

async function stateOf(holdings: StoredOwnership, app = 'state'): Promise<string> {
  const comparison = shardComparison({ state: () => ({ read: () => [Buffer.from(app)] }) }, () => holdings);
  let text = '';
  for await (const piece of comparison.state?.().read() ?? []) text += Buffer.from(piece).toString();
  return text;
}

describe('the compared state of a shard', () => {
  it('has its key ranges and the state of its app', async () => {
    const holdings = { held: [{ from: 'a', to: 'b' }], last: 1 };
    const states = [stateOf(holdings), stateOf({ ...holdings, held: [] }), stateOf(holdings, 'other')];
    expect(new Set(await Promise.all(states)).size).to.equal(3);
  });

  it('is the same on a replica that was restored between two moves', async () => {
    const arrived = withArrival([], { from: 'a', to: undefined }, 1, 5);
    const restored = JSON.parse(JSON.stringify(arrived)) as typeof arrived;
    const moved = (periods: typeof arrived): StoredOwnership => ({
      held: [],
      last: 2,
      stays: withDeparture(periods, { from: 'a', to: 'c' }, { at: 9, move: 2, group: 'g' }),
    });
    const [one, other] = [moved(arrived), moved(restored)];
    expect(JSON.stringify(one), 'the order of fields differs').to.not.equal(JSON.stringify(other));
    expect(await stateOf(one)).to.equal(await stateOf(other));
  });
});
