import { classApp, defineApp, Table } from '../../../src/index.js';

/** The fee of a payment, by version. Version 0 is the class app. */
export const FEES = [0, 1, 20];

export class Bank {
  state = { balance: 0, paid: [] as string[] };
  apply({ id }: { id: string }) {
    this.state.paid.push(id);
    return (this.state.balance += 100);
  }
}

const state = () => ({ balance: 0, payments: new Table<string, number>() });

function payment(version: number) {
  return (bank: ReturnType<typeof state>, id: string) => {
    if (bank.payments.has(id)) throw new Error(`${id} was applied twice`);
    bank.payments.set(id, version);
    return { version, balance: (bank.balance += 100 + FEES[version]!) };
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

export const afterClass = defineApp({
  ...v1,
  previous: classApp(() => new Bank()),
  migrate: (old) => ({ balance: old.balance, payments: new Table(old.paid.map((id) => [id, 0])) }),
});
