// An order moves one coin to another account by an effect. A chain of timers charges the open orders.
import { type Context, type DeclaredApp, defineApp, effect, Table } from '@lolraft/app';
import { asReleased } from '@lolraft/app/internal';
import { type Database, sqlite } from '@lolraft/app-sqlite';

/** The code that a node runs. */
export interface BankBuild {
  /** Whether the build begins a log of calls, and keeps it, as 0.4.0 does. */
  readonly logsCalls?: boolean;
  readonly version: 1 | 2;
  /** Whether the build has a named migration. */
  readonly isMigrated?: boolean;
  /** A hot fix changes the fee without a new version. */
  readonly fee: number;
  /** The migration to version 2 throws for this account. */
  readonly failsFor?: string | undefined;
}

export interface Account {
  readonly name: string;
  balance: number;
  bids: number;
  isBilled: boolean;
  readonly orders: [id: number, fee: number][];
  readonly open: number[];
  readonly credited: number[];
}

export interface Order {
  readonly account: string;
  readonly id: number;
}

type State = { readonly accounts: Table<string, Account> } | Database;

const BILL_INTERVAL = 3_000;
const SCHEMA = 'CREATE TABLE accounts (name TEXT PRIMARY KEY, json TEXT)';
const MIGRATED = { schema: SCHEMA, rewrite: 'UPDATE accounts SET json = json(json)' };

function load(state: State, name: string): Account {
  const stored = 'prepare' in state ? state.prepare('SELECT json FROM accounts WHERE name = ?').get(name) : undefined;
  const found =
    'prepare' in state
      ? stored && (JSON.parse((stored as { json: string }).json) as Account)
      : state.accounts.get(name);
  return found ?? { name, balance: 0, bids: 0, isBilled: false, orders: [], open: [], credited: [] };
}

/** A command that changes one account. */
function change<I extends { readonly account: string }>(
  run: (account: Account, input: I, context: Context) => unknown,
) {
  return (state: State, input: I, context: Context): unknown => {
    const account = load(state, input.account);
    const result = run(account, input, context);
    if ('prepare' in state)
      state.prepare('REPLACE INTO accounts VALUES (?, ?)').run(account.name, JSON.stringify(account));
    else state.accounts.set(account.name, account);
    return result;
  };
}

export function bankApp(build: BankBuild, inSqlite: boolean, onTimer?: () => void): DeclaredApp {
  const { logsCalls = false, version, isMigrated = false, fee, failsFor } = build;
  const migrateAccount = (account: Account): Account => {
    if (account.name === failsFor) throw new RangeError('this account cannot be migrated');
    return account;
  };
  const app: DeclaredApp = defineApp({
    name: 'bank',
    version,
    ...(version > 1 &&
      !isMigrated && {
        previous: bankApp({ ...build, version: 1 }, inSqlite, onTimer),
        ...(inSqlite ? { migrate: () => undefined } : { migrateRows: { accounts: migrateAccount } }),
      }),
    ...(isMigrated && !inSqlite && { migrations: { rewrite: { rows: { accounts: migrateAccount } } } }),
    state: inSqlite ? (isMigrated ? sqlite(MIGRATED) : sqlite(SCHEMA)) : () => ({ accounts: new Table() }),
    effects: { pay: effect(), charge: effect() },
    commands: {
      order: change((account, { id, to, bills }: Order & { to: string; bills: boolean }, { emit, after }) => {
        account.orders.push([id, fee]);
        account.balance--;
        emit('pay', { account: to, id });
        if (!bills) return fee;
        account.open.push(id);
        if (!account.isBilled) after(BILL_INTERVAL, 'bill', { account: account.name });
        account.isBilled = true;
        return fee;
      }),
      credit: change((account, { id }: Order) => {
        if (account.credited.includes(id)) return;
        account.credited.push(id);
        account.balance++;
      }),
      bill: change((account, input, { emit, after }) => {
        onTimer?.();
        for (const id of account.open.splice(0)) emit('charge', { account: account.name, id });
        after(BILL_INTERVAL, 'bill', input);
      }),
      // In a log of calls, reading the system's date is a mistake on which all replicas agree until the deadline.
      bid: change((account, { deadline }: { account: string; deadline: number }) => {
        if (Date.now() > deadline) throw new RangeError('the auction has ended');
        return ++account.bids;
      }),
    },
    queries: { account: (state: State, { account }: Pick<Order, 'account'>) => load(state, account) },
  } as never);
  return logsCalls ? asReleased(app) : app;
}
