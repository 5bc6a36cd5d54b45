// `keyedApp` of the releases before 0.5.0, on the public API. It has the same entries, snapshots and exported keys, so
// it opens their data and runs beside their hosts. For a new app, use `shardApp`.
import { AppError, type CommandContext, CorruptionError, type StoredSnapshot } from '@lolraft/raft-core';
import { type AppLogOptions, type Key, type KeyRange, partedApp, type ShardableApp } from '@lolraft/sharding';
import btree from 'sorted-btree';
import { type KeyedCommand, keyedCodec } from './codec.js';
import { describeProblem, jsonProblem } from './json-problem.js';
import { UndoLog } from './undo-log.js';

/** The result of a command: the key's new value, and the response. */
export interface Applied<V, R> {
  /** `undefined`: the key has no value any more. */
  readonly value: V | undefined;
  readonly answer: R;
}

/** An app with one value per key, whose commands each touch one key. Values, commands and responses are JSON. */
export interface KeyedApp<C, V, R> {
  keyOf(command: C): Key;
  /**
   * Must be deterministic, and must not mutate `value`, which a snapshot may still read. Do not store times from
   * `context` in a value: they belong to the group that currently has the key.
   *
   * A thrown error reaches the writer as an `AppError`, and so does `NOT_JSON` for a result that JSON would change,
   * such as a `Set` or a `Date`. The key keeps its value then.
   */
  apply(value: V | undefined, command: C, context: CommandContext): Applied<V, R>;
  /**
   * Whether the commands of the former `KeyedClient` are strict too. Keep the setting that the service has had,
   * because it decides their results.
   */
  readonly strict?: boolean | undefined;
}

/** The approximate size of a snapshot piece, in characters. */
const PIECE = 64 * 1024;

type Tree<V> = btree.default<Key, V>;
// Node gives a CommonJS module as the default export, and some bundlers give its `default`.
const BTree = ((btree as Partial<typeof btree>).default ?? btree) as typeof btree.default;
const newTree = <V>(): Tree<V> => new BTree<Key, V>(undefined, (a, b) => (a < b ? -1 : a > b ? 1 : 0));

function* entriesFrom<V>(tree: Tree<V>, { from, to }: KeyRange): Generator<[Key, V], void, undefined> {
  // Each entry is copied, because the tree's iterator may reuse its array.
  for (const [key, value] of tree.entries(from)) {
    if (to !== undefined && key >= to) return;
    yield [key, value];
  }
}

/** Builds a shardable app from a `KeyedApp`, adding queries, snapshots, and export and import of keys. */
export function keyedApp<C, V, R>(app: KeyedApp<C, V, R>, { log = console.warn }: AppLogOptions = {}): ShardableApp {
  let values = newTree<V>();
  return partedApp(
    {
      apply: (input, context) => {
        const key = app.keyOf(input.command);
        const { value, answer } = applyChecked(app, values.get(key), input, context, log);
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
      install: async (snapshot) => {
        values = snapshot === undefined ? newTree<V>() : await readTree<V>(snapshot);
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
      keysOfCommand: ({ command }) => app.keyOf(command),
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
    { log },
  );
}

/** Calls `apply`, and checks what it did. A command that is not strict was acknowledged despite such problems. */
function applyChecked<C, V, R>(
  app: KeyedApp<C, V, R>,
  old: V | undefined,
  input: KeyedCommand<C>,
  context: CommandContext,
  log: (line: string) => void,
): Applied<V, R> {
  const isStrict = input.isStrict || app.strict === true;
  const before = new UndoLog(old);
  try {
    const { value, answer } = app.apply(old, input.command, context);
    for (const [what, checked] of Object.entries({ 'the value': value, 'the answer': answer })) {
      const problem = jsonProblem(checked);
      if (problem === undefined) continue;
      if (isStrict) throw new AppError('NOT_JSON', describeProblem(what, problem));
      log(
        `DATA WILL BE LOST by a former client's command at index ${context.index}: ${describeProblem(what, problem)}`,
      );
    }
    return { value, answer };
  } catch (error) {
    if (isStrict || !(error instanceof AppError)) before.undo();
    // Other hosts may have enough memory or stack to apply the command, so that error stops the group here.
    if (error instanceof AppError || (error instanceof RangeError && /call stack|allocation/i.test(error.message)))
      throw error;
    // `partedApp` would respond with the outcome `unknown`, which differs from the stored results.
    throw new AppError('APPLY_FAILED', error instanceof Error ? error.message : String(error));
  }
}

/** A snapshot drops fields that are undefined, so a restored replica may have its fields in another order. */
function sortedKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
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
