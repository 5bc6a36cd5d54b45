import { type DeclaredApp, defineApp, effect, Table } from '@lolraft/app';
import { asReleased } from '@lolraft/app/internal';
import { AppError } from '@lolraft/raft-core';
import { shardApp, type ShardedApp } from '../../../src/declared/index.js';

export interface Account {
  readonly owner: string;
}

export const bank1 = defineApp({
  name: 'map',
  state: () => ({ balances: new Table<string, number>(), notes: new Table<[string, string | number]>() }),
  effects: { mail: effect<{ owner: string; id: number }>() },
  commands: {
    deposit({ balances }, { owner, amount }: Account & { amount: number }) {
      const balance = (balances.get(owner) ?? 0) + amount;
      balances.set(owner, balance);
      if (balance < 0) throw new AppError('OVERDRAWN', `${owner} has too little`);
      return balance;
    },
    note({ notes }, { owner, id, value }: Account & { id: string | number; value: unknown }) {
      if (value === undefined) notes.delete([owner, id]);
      else notes.set([owner, id], value);
    },
    /** Deposits 1 after `delay` milliseconds. */
    promise: (_, { owner, delay }: Account & { delay: number }, { after }): string =>
      after(delay, 'deposit', { owner, amount: 1 }),
    cancel: (_, { timer }: Account & { timer: string }, { cancel }) => cancel(timer),
    send: (_, mail: Account & { id: number }, { emit }) => emit('mail', mail),
    misuse(state, { how }: Account & { how: 'row' | 'scan' | 'table' | 'field' | 'bug' }) {
      state.notes.set(['apple', 'misuse'], how);
      if (how === 'row') state.balances.set('other', 1);
      if (how === 'scan') state.balances.keys().next();
      if (how === 'table') state.balances = new Table();
      if (how === 'field') Object.assign(state, { total: 1 });
      if (how === 'bug') throw new Error('a bug');
    },
  },
  queries: {
    balance: ({ balances }, owner: string) => balances.get(owner),
    notes: ({ notes }, owner: string) => [...notes.values({ prefix: [owner] })],
  },
});

const byOwner = ({ owner }: Account): string => owner;

export const sharded1 = shardApp(bank1, {
  deposit: byOwner,
  note: byOwner,
  promise: byOwner,
  cancel: byOwner,
  send: byOwner,
  misuse: byOwner,
  balance: (owner) => owner,
  notes: (owner) => owner,
});

/** The app as 0.4.0 has run it: it always logs calls. */
export function released<A extends DeclaredApp>({ app, keys }: ShardedApp<A>): ShardedApp<A> {
  return shardApp(asReleased(app), keys);
}

export const released1 = asReleased(bank1);

/** A build whose migration multiplies each balance by 100, so a row that is migrated twice, or never, is noticed. */
export function inCents(check: (owner: string) => void = () => undefined) {
  const balances = (balance: number, owner: string): number => {
    check(owner);
    return 100 * balance;
  };
  return shardApp(defineApp({ ...bank1, migrations: { cents: { rows: { balances } } } }), sharded1.keys);
}

type Migrate = (owner: string, balance: number) => [string, { cents: number }];

/** Version 2 keeps balances in cents. A row that is migrated twice, or not at all, gives another balance. */
export function version2(migrate: Migrate = (owner, balance) => [owner, { cents: 100 * balance }]) {
  const bank2 = defineApp({
    name: 'map',
    version: 2,
    previous: bank1,
    state: () => ({ accounts: new Table<string, { cents: number }>(), notes: bank1.state().notes }),
    migrate: ({ balances, notes }) => ({ accounts: new Table([...balances].map((row) => migrate(...row))), notes }),
    commands: {
      deposit({ accounts }, { owner, amount }: Account & { amount: number }) {
        const cents = (accounts.get(owner)?.cents ?? 0) + 100 * amount;
        accounts.set(owner, { cents });
        return cents / 100;
      },
    },
    queries: {
      balance: ({ accounts }, owner: string) => (accounts.get(owner)?.cents ?? 0) / 100,
      cents: ({ accounts }, owner: string) => accounts.get(owner)?.cents,
    },
  });
  return shardApp(bank2, { deposit: byOwner, balance: (owner) => owner, cents: (owner) => owner });
}

export function rejection(promise: Promise<unknown>): Promise<AppError> {
  return promise.then(
    () => Promise.reject(new Error('the promise was not rejected')),
    (error: unknown) => error as AppError,
  );
}
