import { defineApp, Table } from 'lolraft';

interface Payment {
  readonly at: Date;
  readonly cents: bigint;
  readonly share: number;
  readonly tags: Set<string>;
  readonly receipt: Uint8Array;
}

/** Its state and its results have the values whose encoding could depend on the version of Node.js. */
export const ledger = defineApp({
  name: 'ledger',
  state: () => ({ payments: new Table<string, Payment>(), totals: new Map<string, bigint>(), expired: 0 }),
  commands: {
    pay(state, owner: string, { now, random, uuid, after }) {
      const id = uuid();
      const share = random();
      const cents = BigInt(Math.floor(share * 2 ** 53)) * 10n ** 9n;
      const payment = { at: now, cents, share, tags: new Set([owner, id]), receipt: new TextEncoder().encode(owner) };
      state.payments.set(id, payment);
      state.totals.set(owner, (state.totals.get(owner) ?? 0n) + cents);
      after(Math.floor(random() * 2_000), 'expire', id);
      return { payment, totals: new Map(state.totals), edges: [Number.NaN, -0, undefined] };
    },
    expire(state, id: string, { random }) {
      state.expired++;
      if (random() < 0.9) state.payments.delete(id);
    },
  },
  queries: { expired: (state) => state.expired },
});
