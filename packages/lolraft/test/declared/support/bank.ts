import { defineApp, Table } from '../../../src/index.js';

/** The fee of a payment, by version. */
export const FEES = { 1: 1, 2: 20 };

const state = () => ({ balance: 0, payments: new Table<string, number>() });

function payment(version: keyof typeof FEES) {
  return (bank: ReturnType<typeof state>, id: string) => {
    if (bank.payments.has(id)) throw new Error(`${id} was applied twice`);
    bank.payments.set(id, version);
    return { version, balance: (bank.balance += 100 + FEES[version]) };
  };
}

export const v1 = defineApp({
  name: 'bank',
  state,
  commands: { pay: payment(1) },
  queries: { all: (bank) => ({ ...bank, payments: new Map(bank.payments) }) },
});

export const v2 = defineApp({
  ...v1,
  version: 2,
  previous: v1,
  state: () => ({ ...state(), migrated: 0 }),
  migrate: (old) => ({ ...old, migrated: old.payments.size }),
  commands: { pay: payment(2), migrated: (bank) => bank.migrated },
});
