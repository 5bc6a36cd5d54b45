import type { Clock } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import type { ShardedAppClient } from '../../../src/declared/index.js';
import type { bank1 } from './bank.js';

export const OWNERS = ['apple', 'fig', 'melon', 'pear'];

/** Deposits 1 for each owner, again and again. The function that it returns stops that, and gives the balances. */
export function depositing(client: ShardedAppClient<typeof bank1>, clock: Clock): () => Promise<number[]> {
  let isOver = false;
  const writers = Promise.all(
    OWNERS.map(async (owner) => {
      let count = 0;
      while (!isOver) {
        // One owner has no idempotency keys. The others repeat an earlier deposit, which may have moved since.
        const deposit = (number: number): Promise<number> =>
          client.commands.deposit({ owner, amount: 1 }, owner === 'fig' ? {} : { idempotencyKey: String(number) });
        expect(await deposit(++count), owner).to.equal(count);
        if (owner !== 'fig') expect(await deposit(Math.ceil(count / 2)), owner).to.equal(Math.ceil(count / 2));
        // The memory network would otherwise leave no time for anything else.
        await waitFor(clock, 1);
      }
      return count;
    }),
  );
  return () => {
    isOver = true;
    return writers;
  };
}
