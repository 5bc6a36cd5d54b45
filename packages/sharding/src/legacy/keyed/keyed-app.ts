import {
  AppError,
  type CommandContext,
  CorruptionError,
  jsonCodec,
  type MaybePromise,
  type StoredSnapshot,
} from '@lolraft/raft-core';
import { interopDefault } from '@lolraft/raft-core/internal';
import btree from 'sorted-btree';
import { applyError } from '../../group/apply-errors.js';
import { partedApp, type ShardableApp } from '../../group/shardable-app.js';
import { type AppLogOptions, type Warn, warnings } from '../../group/warnings.js';
import { holdsKey, type Key, type KeyRange } from '../../keys/key-range.js';
import { describeProblem, jsonProblem } from './json-problem.js';
import { UndoLog } from './undo-log.js';
import { sortedKeys } from '../../group/shard-comparison.js';

/**
 * The result of a command: the key's new value, and the response.
 * @legacy Use `shardApp`.
 */
export interface Applied<V, R> {
  /** `undefined`: the key has no value any more. */
  readonly value: V | undefined;
  readonly answer: R;
}

/**
 * An app with one value per key, whose commands each touch one key. Values, commands and responses are JSON.
 * @legacy Use `shardApp`.
 */
export interface KeyedApp<C, V, R> {
  keyOf(command: C): Key;
  /**
   * Must be deterministic, and must not mutate `value`, which a snapshot may still read. Do not store times from
   * `context` in a value: they belong to the group that currently has the key.
   *
   * A thrown error reaches the writer as an `AppError`. The key keeps its value, and the shard continues.
   */
  apply(value: V | undefined, command: C, context: CommandContext): Applied<V, R>;
  /**
   * Rejects a write whose command, value or response does not survive a JSON round trip, such as a `Set` or a `Date`.
   * Without it, such a write is applied with a warning. It affects the results of commands in the log, so it must be
   * equal on all hosts. Set it from the first start of a service.
   */
  readonly strict?: boolean | undefined;
}

/** Asks for the values of a range, in order of keys, `limit` of them at most. */
export interface KeyedQuery {
  readonly range: KeyRange;
  readonly limit: number;
}

export type KeyedEntries<V> = readonly (readonly [Key, V])[];

export function keyedCodec<C, V, R>() {
  return jsonCodec<C, R, KeyedQuery, KeyedEntries<V>>();
}

/** The approximate size of a snapshot piece, in characters. */
const PIECE = 64 * 1024;

type Tree<V> = btree.default<Key, V>;
const newTree = <V>(): Tree<V> =>
  new (interopDefault(btree))<Key, V>(undefined, (a, b) => (a < b ? -1 : a > b ? 1 : 0));

/**
 * Builds a shardable app from a `KeyedApp`, adding queries, snapshots, and export and import of keys.
 * @legacy Use `shardApp`.
 */
export function keyedApp<C, V, R>(app: KeyedApp<C, V, R>, options?: AppLogOptions): ShardableApp {
  const warn = warnings(options);
  let values = newTree<V>();
  const entriesFrom = function* (tree: Tree<V>, range: KeyRange): Generator<[Key, V], void, undefined> {
    for (const entry of tree.entries(range.from)) {
      if (!holdsKey(range, entry[0])) return;
      // Copy the entry: the tree's iterator may reuse its array.
      yield [entry[0], entry[1]];
    }
  };
  return partedApp<C, R, KeyedQuery, KeyedEntries<V>>(
    {
      apply: (command, context) => {
        const key = app.keyOf(command);
        const { value, answer } = applyChecked(app, values.get(key), command, context, warn);
        if (value === undefined) values.delete(key);
        else values.set(key, value);
        return answer;
      },
      query: ({ range, limit }) => {
        const found: [Key, V][] = [];
        for (const entry of entriesFrom(values, range)) {
          if (found.length >= limit) break;
          found.push(entry);
        }
        return found;
      },
      install: (snapshot): MaybePromise<void> => {
        if (snapshot === undefined) values = newTree<V>();
        else
          return readTree<V>(snapshot).then((tree) => {
            values = tree;
          });
      },
      snapshot: () => {
        const view = values.clone();
        return { read: () => pieces(entriesFrom(view, { from: '' })) };
      },
      comparison: {
        format: 'keyed-json-1',
        state: () => {
          const view = values.clone();
          return { read: () => pieces(entriesFrom(view, { from: '' }), sortedKeys) };
        },
      },
      keysOfCommand: (command) => app.keyOf(command),
      keysOfQuery: ({ range }) => range,
      exportKeys: (range, maxBytes) => {
        let lines = '';
        for (const entry of entriesFrom(values, range)) {
          if (lines.length > maxBytes) return { bytes: encoder.encode(lines), next: entry[0] };
          lines += `${JSON.stringify(entry)}\n`;
        }
        return { bytes: encoder.encode(lines) };
      },
      importKeys: (range, bytes) => {
        for (const [key] of [...entriesFrom(values, range)]) values.delete(key);
        if (bytes !== undefined) addLines(values, decoder.decode(bytes));
      },
    },
    keyedCodec<C, V, R>(),
    options,
  );
}

/**
 * Calls `apply`, and checks what it did. Unless the app is strict, each command that released builds survive has the
 * same result as there: their logs are replayed here, and they may run other replicas.
 */
function applyChecked<C, V, R>(
  app: KeyedApp<C, V, R>,
  old: V | undefined,
  command: C,
  context: CommandContext,
  warn: Warn,
): Applied<V, R> {
  const { index } = context;
  const isStrict = app.strict === true;
  const before = typeof old === 'object' ? new UndoLog(old) : undefined;
  try {
    const { value, answer } = app.apply(old, command, context);
    for (const [what, checked] of [
      ['the value', value],
      ['the answer', answer],
    ] as const) {
      const problem = jsonProblem(checked);
      if (problem === undefined) continue;
      if (isStrict) throw new AppError('NOT_JSON', describeProblem(what, problem));
      warn(what, `DATA WILL BE LOST: at index ${index}, ${describeProblem(what, problem)}`);
    }
    return { value, answer };
  } catch (error) {
    if (isStrict || !(error instanceof AppError)) before?.undo();
    else if (before?.hasChanged === true)
      warn('changed', `apply changed its value at index ${index}, and then threw an AppError. The change stays.`);
    throw applyError(error, index, 'not_applied', warn);
  }
}

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true });

function* pieces(
  entries: Iterable<readonly [Key, unknown]>,
  replacer?: typeof sortedKeys,
): Generator<Uint8Array, void, undefined> {
  let lines = '';
  for (const entry of entries) {
    lines += `${JSON.stringify(entry, replacer)}\n`;
    if (lines.length < PIECE) continue;
    yield encoder.encode(lines);
    lines = '';
  }
  if (lines !== '') yield encoder.encode(lines);
}

function addLines<V>(tree: Tree<V>, lines: string): void {
  for (const line of lines.split('\n')) {
    if (line === '') continue;
    const [key, value] = JSON.parse(line) as [Key, V];
    tree.set(key, value);
  }
}

async function readTree<V>(snapshot: StoredSnapshot): Promise<Tree<V>> {
  const tree = newTree<V>();
  const text = new TextDecoder('utf-8', { fatal: true });
  let rest = '';
  try {
    for await (const piece of snapshot.read()) {
      rest += text.decode(piece, { stream: true });
      const end = rest.lastIndexOf('\n') + 1;
      addLines(tree, rest.slice(0, end));
      rest = rest.slice(end);
    }
    addLines(tree, rest + text.decode());
  } catch (error) {
    if (error instanceof TypeError || error instanceof SyntaxError)
      throw new CorruptionError('the snapshot of a keyed app is damaged', error);
    throw error;
  }
  return tree;
}
