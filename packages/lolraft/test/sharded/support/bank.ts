import { asReleased } from '@lolraft/app/internal';
import { shardApp } from '@lolraft/sharding/declared';
import { defineApp, effect, Table } from '../../../src/index.js';

interface Transfer {
  readonly from: string;
  readonly to: string;
}

export const bank = defineApp({
  name: 'bank',
  state: () => ({ balances: new Table<string, number>(), notes: new Table<[string | number, string], string>() }),
  effects: { credit: effect<{ to: string }>() },
  commands: {
    deposit: ({ balances }, owner: string) => void balances.set(owner, (balances.get(owner) ?? 0) + 1),
    depositLater: (_, owner: string, { after }): string => after(3_600_000, 'deposit', owner),
    cancel: (_, { timer }: { owner: string; timer: string }, { cancel }) => cancel(timer),
    note: ({ notes }, { owner, id, size }: { owner: string | number; id: string; size: number }) =>
      void notes.set([owner, id], 'x'.repeat(size)),
    copy: ({ balances }, { from, to }: Transfer) => void balances.set(to, balances.get(from) ?? 0),
    send: (_, { to }: Transfer, { emit }) => emit('credit', { to }),
    readClock: (_, _owner: string) => Date.now(),
  },
  queries: { balance: ({ balances }, owner: string) => balances.get(owner) ?? 0 },
});

export const sharded = shardApp(bank, {
  deposit: (owner) => owner,
  depositLater: (owner) => owner,
  cancel: ({ owner }) => owner,
  note: ({ owner }) => String(owner),
  copy: ({ from }) => from,
  send: ({ from }) => from,
  readClock: (owner) => owner,
  balance: (owner) => owner,
});

export function version2(migrate: (row: [string, number]) => [string, number]) {
  const app = defineApp({
    ...bank,
    version: 2,
    previous: bank,
    migrate: ({ balances, notes }) => ({ notes, balances: new Table([...balances].map(migrate)) }),
  });
  return shardApp(app, sharded.keys);
}

/** The app as 0.4.0 has run it: with a log of calls for good. */
export const released = shardApp(asReleased(bank), sharded.keys);

export function withMigration(migrate: (row: [string, number]) => [string, number]) {
  const change = (state: ReturnType<typeof bank.state>): void => {
    state.balances = new Table([...state.balances].map(migrate));
  };
  return shardApp(defineApp({ ...bank, migrations: { change } }), sharded.keys);
}
