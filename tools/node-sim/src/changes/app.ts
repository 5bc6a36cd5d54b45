// Each command appends a row that has a random token, and names the token before it. So a token identifies a state.
import { randomUUID } from 'node:crypto';
import { type Context, type DeclaredApp, defineApp, effect, Table } from '@lolraft/app';
import { asReleased } from '@lolraft/app/internal';
import { type Database, sqlite } from '@lolraft/app-sqlite';
import { AppError } from '@lolraft/raft-core';

export interface Build {
  /**
   * - `released`: a deterministic program on 0.4.0, which logs calls.
   * - `unchanged`: the same program on this release.
   * - `moving`: the program with which 0.4.0 has ended a log of calls. It has the unchanged one as `previous`.
   * - `edited`: a program that is not deterministic, and so could replay no call.
   */
  readonly program: 'released' | 'unchanged' | 'moving' | 'edited';
  /** The build has the commands `add0` to `addN`. Each has a timer and an effect with its number. */
  readonly commands: number;
  /** The build's schemas keep the fields `field0` to `fieldN`. */
  readonly fields: number;
  /** Each migration adds its name to all notes. The migration `failing` then fails. */
  readonly migrations: readonly string[];
}

export interface Input {
  readonly id: string;
  readonly kind: 'plain' | 'tasks' | 'throws' | 'large';
}

export interface Row {
  readonly position: number;
  readonly token: string;
  readonly previous: string;
  readonly input: Input;
}

export interface Reading {
  readonly last: Row | undefined;
  readonly input: object;
}

/** One run of a function of the app. */
export interface Run {
  readonly kind: 'command' | 'timer' | 'query' | 'schema';
  readonly name: string;
  readonly input: Pick<Input, 'id'>;
  /** The token of the row that the run has stored. */
  readonly token?: string;
  /** Set if the run repeats this use of the state for ever. */
  readonly loop?: (() => unknown) | undefined;
}

/** Called for each run of a function of the app. The hook may block the process. */
export type CallHook = (run: Run) => void;

/** The entry size limit is small, so that a migration takes several fragments. */
export const MAX_ENTRY_BYTES = 8_192;
export const TOKENS = /token-[0-9a-f]{12}/g;
export const upTo = (last: number): number[] => Array.from({ length: last + 1 }, (_, number) => number);

type Note = { readonly names: string; readonly text: string };
type Memory = { readonly rows: Table<number, Row>; readonly notes: Table<number, Note>; count: number; trail: string };
type State = Memory | Database;

const SCHEMA = `
  CREATE TABLE chain (position INTEGER PRIMARY KEY, json TEXT, trail TEXT, noise DEFAULT (random()));
  CREATE TABLE notes (names TEXT NOT NULL, text TEXT);
  INSERT INTO notes (names) VALUES (''), (''), ('');`;

const column = (db: Database, sql: string): string[] =>
  db
    .prepare<{ value: string }>(sql)
    .all()
    .map(({ value }) => value);

function lastRows(state: State, limit: number): Row[] {
  if (!('prepare' in state))
    return upTo(Math.min(limit, state.count) - 1).map((back) => state.rows.get(state.count - 1 - back) as Row);
  const texts = column(state, `SELECT json AS value FROM chain ORDER BY position DESC LIMIT ${limit}`);
  return texts.map((text) => JSON.parse(text) as Row);
}

function store(state: State, row: Row, text: string): void {
  if ('prepare' in state) {
    state
      .prepare('INSERT INTO chain (position, json, trail) VALUES (?, ?, ?)')
      .run(row.position, JSON.stringify(row), text);
    return;
  }
  state.rows.set(state.count++, row);
  // The log has only the changed part of a long field.
  state.trail = state.trail.slice(0, 200 + (state.count % 50)) + text;
}

function schemaError(state: State, { migrations }: Build): string | undefined {
  const notes =
    'prepare' in state
      ? column(state, 'SELECT names AS value FROM notes')
      : [...state.notes].map(([, { names }]) => names);
  const applied = (notes[0] as string).split(' ');
  if (new Set(notes).size > 1 || applied.includes('beforeFailing')) return `partial migration: ${notes.join()}`;
  if (new Set(applied).size < applied.length) return `repeated migration: ${applied.join()}`;
  const missing = migrations.find((name) => !applied.includes(name));
  return missing === undefined ? undefined : `old schema: code runs before its migration ${missing}`;
}

function inMemory({ migrations }: Build): object {
  const addsField = (name: string): boolean => name.startsWith('field');
  const migration = (name: string): unknown => {
    const change = ({ names }: Note, key: number): Note => {
      if (name === 'failing' && key > 0) throw new RangeError('this note cannot be migrated');
      return { names: `${names} ${name}`, text: `${randomUUID()}\n😀`.repeat(30) };
    };
    if (!addsField(name)) return { rows: { notes: change } };
    return function* (state: Memory) {
      Object.assign(state, { [name]: Date.now() });
      for (const [key, note] of [...state.notes]) yield state.notes.set(key, change(note, key));
    };
  };
  const state = (): Memory => {
    const notes = new Table<number, Note>();
    for (const key of upTo(2)) notes.set(key, { names: migrations.join(' '), text: '' });
    const fields = Object.fromEntries(migrations.filter(addsField).map((name) => [name, 0]));
    return { rows: new Table(), notes, count: 0, trail: '', ...fields };
  };
  return { state, migrations: Object.fromEntries(migrations.map((name) => [name, migration(name)])) };
}

function inDatabase({ migrations }: Build): object {
  const sql = (name: string): string => `
    ALTER TABLE chain ADD COLUMN ${name};
    UPDATE notes SET names = names || ' ${name}', text = random() || '${'😀'.repeat(1_500)}';
    ${name === 'failing' ? 'UPDATE notes SET names = NULL WHERE EXISTS (SELECT 1 FROM chain);' : ''}`;
  const named = Object.fromEntries(migrations.map((name) => [name, sql(name)]));
  return { state: migrations.length === 0 ? sqlite(SCHEMA) : sqlite({ schema: SCHEMA, ...named }) };
}

/** Returns a schema that, like most, drops unknown fields without an error. */
function schemaOf({ fields }: Build, onRun?: (input: Input) => void): object {
  const known = ['id', 'kind', ...upTo(fields).map((number) => `field${number}`)];
  const validate = (input: object): object => {
    onRun?.(input as Input);
    return { value: Object.fromEntries(Object.entries(input).filter(([name]) => known.includes(name))) };
  };
  return { '~standard': { version: 1, vendor: 'simulation', validate } };
}

/** Unless the program is deterministic, each result of this function behaves differently. */
export function appOf(build: Build, inSqlite: boolean, fail: (message: string) => void, onRun?: CallHook): DeclaredApp {
  const { program } = build;
  const isDeterministic = program === 'released' || program === 'unchanged';
  const variant = isDeterministic ? 1 : 1 + Math.floor(Math.random() * 9);
  const read = (state: State, limit = 1): Row[] => {
    const error = schemaError(state, build);
    if (error !== undefined) fail(error);
    return lastRows(state, limit);
  };
  const add =
    (kind: 'command' | 'timer', number: number) =>
    (state: State, input: Input, context: Context): Row => {
      const [last] = read(state);
      const token = `token-${(isDeterministic ? context.uuid() : randomUUID()).slice(-12)}`;
      const row = { position: (last?.position ?? -1) + 1, token, previous: last?.token ?? '', input };
      const text = isDeterministic ? '.' : `😀${Date.now()}`.repeat(variant);
      // A large command in a log of calls would hold the switch back.
      store(state, row, input.kind === 'large' && !isDeterministic ? text.padEnd(MAX_ENTRY_BYTES) : text);
      const loop = input.kind === 'throws' && input.id.endsWith('f') ? () => lastRows(state, 1) : undefined;
      onRun?.({ kind, name: `${kind === 'timer' ? kind : 'add'}${number}`, input, token, loop });
      // The leader holds a command that creates a promise, while other entries take its slot.
      if (!isDeterministic && /[0-3]$/.test(input.id)) void Promise.resolve();
      if (input.kind === 'plain') return row;
      context.after(200 * variant, `timer${number}`, { id: `timer of ${token}`, kind: 'plain' });
      context.emit(`effect${number}`, token);
      if (input.kind === 'throws') throw new AppError('REFUSED', `after ${String(last?.token)}`);
      return row;
    };
  const numbered = (prefix: string, value: (number: number) => unknown): object =>
    Object.fromEntries(upTo(build.commands).map((number) => [`${prefix}${number}`, value(number)]));
  const addSchema = (number: number): object =>
    schemaOf(build, (input) => onRun?.({ kind: 'schema', name: `add${number}`, input }));
  const app: DeclaredApp = defineApp({
    name: 'chain',
    ...(program === 'moving' && {
      replicate: 'changes',
      previous: appOf({ ...build, program: 'unchanged' }, inSqlite, fail),
    }),
    ...(inSqlite ? inDatabase(build) : inMemory(build)),
    input: { ...numbered('add', addSchema), last: schemaOf(build) },
    effects: numbered('effect', () => effect()),
    commands: {
      ...numbered('add', (number) => add('command', number)),
      ...numbered('timer', (number) => add('timer', number)),
    },
    queries: {
      last: (state: State, input: object): Reading => ({ last: read(state)[0], input }),
      lookUp: (state: State, input: Pick<Input, 'id'>): Reading => {
        onRun?.({ kind: 'query', name: 'lookUp', input });
        return { last: read(state)[0], input };
      },
      all: (state: State) => read(state, 1e6).reverse(),
    },
  } as never);
  return program === 'released' ? asReleased(app) : app;
}
