// Ten deploys of the starter. Each edits the project as the one before has left it.
import { cpSync, readFileSync, rmSync } from 'node:fs';
import type { Project } from '../../support/project.js';
import { edit } from './chapter.js';
import type { Payer } from './payer.js';

export interface Deploy {
  readonly name: string;
  readonly change: (project: Project) => void;
  /** The migration that it must apply. */
  readonly applies?: string;
  /** What its first node logs instead of getting ready. */
  readonly fails?: RegExp;
  /** Whether a user sees its effect. */
  readonly shows?: (payer: Payer) => boolean;
}

const [APP, SCHEMA, ROUTER] = ['src/app.ts', 'src/schema.ts', 'src/router.ts'];
const JOURNAL = 'drizzle/meta/_journal.json';
const OWN_ROW = 'eq(users.name, user)';

/** The folder with the sources and the server of a deploy. */
export const buildOf = (project: Project, name: string): string => project.path(`builds/${name}`);

/** Builds the server, and copies it to the folder of this deploy. */
export async function buildServer(project: Project, name: string): Promise<void> {
  const folder = buildOf(project, name);
  await project.sh(`node_modules/.bin/vite build; mkdir -p '${folder}'; cp -R src dist drizzle '${folder}'`);
}

/** Writes a migration as drizzle-kit does. If its number is taken, it is from an older branch, and goes first. */
export function addMigration(project: Project, tag: string, ...statements: readonly string[]): void {
  project.write(`drizzle/${tag}.sql`, statements.map((each) => `${each};`).join('--> statement-breakpoint\n'));
  const journal = JSON.parse(readFileSync(project.path(JOURNAL), 'utf8')) as { entries: { when: number }[] };
  const idx = Number.parseInt(tag, 10);
  const [before, after] = [journal.entries[idx - 1]!, journal.entries[idx]];
  const entry = { ...before, idx, tag, when: after === undefined ? before.when + 1_000 : after.when - 1 };
  project.write(JOURNAL, JSON.stringify({ ...journal, entries: journal.entries.toSpliced(idx, 0, entry) }));
}

const mirror = (from: string, to: string): string =>
  `CREATE TRIGGER copy_${from} AFTER UPDATE OF ${from} ON users WHEN new.${from} <> new.${to}
   BEGIN UPDATE users SET ${to} = new.${from} WHERE name = new.name; END`;

/** From this deploy on, a click may have a tip. */
export const TIPS = 'a new column and input field';

export const DEPLOYS: readonly Deploy[] = [
  {
    name: 'a changed helper',
    change: (project) => edit(project, APP, "money first.');\n", "money first.');\n  return Date.now();\n"),
    shows: ({ result }) => typeof result === 'number',
  },
  {
    name: TIPS,
    change(project) {
      addMigration(project, '0001_tips', 'ALTER TABLE users ADD tips integer DEFAULT 0 NOT NULL');
      edit(project, SCHEMA, '  balance:', '  tips: integer().notNull().default(0),\n  balance:');
      edit(project, APP, 'topUp: User', 'topUp: User.extend({ tip: z.number().default(0) })');
      const topUp = `topUp(db, { user, tip }) {
        db.update(users).set({ tips: sql\`tips + \${tip}\` }).where(${OWN_ROW}).run();
        return addToWallet(db, user, 20);
      }`;
      edit(project, APP, 'topUp: (db, { user }) => addToWallet(db, user, 20)', topUp);
      edit(project, APP, 'price: PRICE,', `price: PRICE, tips: db.select().from(users).where(${OWN_ROW}).get()?.tips,`);
      edit(project, ROUTER, 'topUp: click', 'topUp: click.input(z.object({ tip: z.number().optional() }))');
      edit(project, ROUTER, 'input: { key } }', 'input: { key, ...rest } }');
      edit(project, ROUTER, 'topUp({ user }', 'topUp({ ...rest, user }');
    },
    applies: '0001_tips',
    shows: ({ wallet }) => (wallet?.tips ?? 0) > 0,
  },
  {
    name: 'a table with random ids',
    change(project) {
      addMigration(project, '0002_payments', 'CREATE TABLE payments (id text PRIMARY KEY NOT NULL, user text)');
      const table = `export const payments = sqliteTable('payments', {
        id: text().primaryKey().$defaultFn(() => crypto.randomUUID()),
        user: text(),
      });`;
      edit(project, SCHEMA, 'export const bookings', `${table}\nexport const bookings`);
      edit(project, APP, '{ bookings,', '{ bookings, payments,');
      edit(project, APP, 'return Date.now()', 'return db.insert(payments).values({ user }).returning().get()');
    },
    applies: '0002_payments',
    shows: ({ result }) => 'id' in Object(result),
  },
  {
    name: 'the first step of a rename',
    change(project) {
      const copy = ['ALTER TABLE users ADD credit integer DEFAULT 0 NOT NULL', 'UPDATE users SET credit = balance'];
      addMigration(project, '0003_credit', ...copy, mirror('balance', 'credit'), mirror('credit', 'balance'));
      edit(project, SCHEMA, 'balance: integer()', "balance: integer('credit')");
    },
    applies: '0003_credit',
  },
  {
    name: 'the second step of a rename',
    change(project) {
      const triggers = ['DROP TRIGGER copy_balance', 'DROP TRIGGER copy_credit'];
      addMigration(project, '0004_no_balance', ...triggers, 'ALTER TABLE users DROP COLUMN balance');
    },
    applies: '0004_no_balance',
  },
  {
    name: 'one of two branches',
    change(project) {
      addMigration(project, '0005_paid_at', 'ALTER TABLE payments ADD paidAt integer');
      edit(project, SCHEMA, 'user: text(),', 'user: text(), paidAt: integer().$defaultFn(() => Date.now()),');
    },
    applies: '0005_paid_at',
    shows: ({ result }) => 'paidAt' in Object(result),
  },
  {
    name: 'merged branches',
    change(project) {
      addMigration(project, '0005_currency', "ALTER TABLE payments ADD currency text DEFAULT 'USD'");
      edit(project, SCHEMA, 'user: text(),', "user: text(), currency: text().default('USD'),");
    },
    applies: '0005_currency',
    shows: ({ result }) => 'currency' in Object(result),
  },
  {
    name: 'a migration that fails on the real data',
    change(project) {
      // The wallets would show it if the first statement stayed applied.
      const statements = ['UPDATE users SET credit = 0', 'CREATE UNIQUE INDEX by_user ON payments (user)'];
      addMigration(project, '0007_by_user', ...statements);
    },
    fails: /0007_by_user.*UNIQUE constraint failed/,
  },
  {
    name: 'its correction, and a wrong price',
    change(project) {
      project.write('drizzle/0007_by_user.sql', 'CREATE INDEX by_user ON payments (user);');
      edit(project, APP, 'PRICE = 10', 'PRICE = 1');
    },
    applies: '0007_by_user',
    shows: ({ wallet }) => wallet?.price === 1,
  },
  {
    name: 'a rollback across that migration',
    change(project) {
      for (const folder of ['src', 'drizzle']) {
        rmSync(project.path(folder), { recursive: true });
        cpSync(`${buildOf(project, 'merged branches')}/${folder}`, project.path(folder), { recursive: true });
      }
    },
    shows: ({ wallet }) => wallet?.price === 10,
  },
];
