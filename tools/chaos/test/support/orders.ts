import { type Database, sqlite } from '@lolraft/app-sqlite';
import { defineApp } from 'lolraft';

function placed(db: Database, customer: number): number {
  return db.prepare<{ placed: number }>('SELECT placed FROM customers WHERE id = ?').get(customer)?.placed ?? 0;
}

/** Its rows depend on time, random numbers, a trigger and timers. Its counts show a lost or repeated command. */
export const orders = defineApp({
  name: 'orders',
  state: sqlite(`
    CREATE TABLE customers (id INTEGER PRIMARY KEY, placed INTEGER NOT NULL);
    CREATE TABLE totals (expired INTEGER NOT NULL);
    INSERT INTO totals VALUES (0);
    CREATE TABLE orders (
      id INTEGER PRIMARY KEY AUTOINCREMENT,
      customer INTEGER NOT NULL,
      at TEXT DEFAULT CURRENT_TIMESTAMP,
      code INTEGER DEFAULT (random()),
      receipt BLOB DEFAULT (randomblob(200))
    );
    CREATE INDEX by_code ON orders (code);
    CREATE TRIGGER count_order AFTER INSERT ON orders BEGIN
      INSERT INTO customers VALUES (new.customer, 1) ON CONFLICT DO UPDATE SET placed = placed + 1;
    END;
  `),
  commands: {
    place(db, { customer, isValid }: { customer: number; isValid: boolean }, { after, random }) {
      const { lastInsertRowid } = db.prepare('INSERT INTO orders (customer) VALUES (?)').run(customer);
      after(Math.floor(random() * 2_000), 'expire', Number(lastInsertRowid));
      // The violated constraint must undo the row and the timer.
      if (!isValid) db.exec('UPDATE totals SET expired = NULL');
      return placed(db, customer);
    },
    expire(db, id: number) {
      db.exec('UPDATE totals SET expired = expired + 1');
      db.prepare('DELETE FROM orders WHERE id = ? AND code % 10 != 0').run(id);
    },
  },
  queries: {
    placed,
    expired: (db) => db.prepare<{ expired: number }>('SELECT expired FROM totals').get()?.expired,
  },
});
