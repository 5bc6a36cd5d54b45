import { randomUUID } from 'node:crypto';
import { type Database, sqlite } from '@lolraft/app-sqlite';
import type { MapInput } from '@lolraft/raft-testkit';
import { defineApp, Table } from 'lolraft';

export interface Cell {
  readonly value: string | null;
  /** A value that differs in each run of a command. */
  readonly stamp: string;
}

type Write = Exclude<MapInput, { type: 'get' }>;

function write(input: Write, found: Cell | undefined, store: (cell: Cell) => unknown) {
  const isDone = input.type === 'put' || input.expected === (found?.value ?? null);
  const stored = isDone ? { value: input.value, stamp: `${process.pid} ${Date.now()} ${randomUUID()}` } : undefined;
  if (stored !== undefined) store(stored);
  return { found, stored };
}

function select(db: Database, key: string): Cell | undefined {
  return db.prepare<Cell>('SELECT value, stamp FROM cells WHERE key = ?').get(key);
}

/** A map with compare-and-set, whose commands are not deterministic. */
export const STAMPED_MAPS = {
  memory: defineApp({
    name: 'map',
    state: () => ({ cells: new Table<string, Cell>() }),
    commands: {
      write: ({ cells }, input: Write) => write(input, cells.get(input.key), (cell) => cells.set(input.key, cell)),
    },
    queries: { get: ({ cells }, key: string) => cells.get(key) },
  }),
  sqlite: defineApp({
    name: 'map',
    state: sqlite('CREATE TABLE cells (key TEXT PRIMARY KEY, value TEXT, stamp TEXT, noise DEFAULT (random()))'),
    commands: {
      write: (db, input: Write) =>
        write(input, select(db, input.key), ({ value, stamp }) =>
          db.prepare('REPLACE INTO cells (key, value, stamp) VALUES (?, ?, ?)').run(input.key, value, stamp),
        ),
    },
    queries: { get: select },
  }),
};
