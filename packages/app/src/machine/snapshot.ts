import { CorruptionError, type SnapshotSource } from '@lolraft/raft-core';
import type { Manifest } from '../manifest.js';
import type { MigrationRecord } from '../state/database.js';
import { type EncodedFields, Fields } from '../state/fields.js';
import { newRowTree, type RowTree, textsOf } from '../state/tree.js';
import { cloneState, type StoredState } from '../state/stored-state.js';
import type { KeyClock } from './key-clock.js';
import {
  decodeMessage,
  encodeChangesMessage,
  encodeKeyClockMessage,
  encodeMessage,
  isMessage,
  textOf,
  type UpgradeFailure,
} from './messages.js';
import { comparedFields, isTask, type Task, type TaskRecord, Tasks } from './tasks.js';

/** The metadata of the replicated state. */
export interface Meta {
  /** The version in force. Undefined before the first entry, and while a class app runs. */
  readonly manifest?: Manifest | undefined;
  /** The version for which commands are paused. */
  readonly pausedFor?: Manifest | undefined;
  /** During a pause: the index of its entry, and the number of trials of the migration that have begun. */
  readonly pause?:
    | {
        readonly index: number;
        readonly trials: number;
        /** Only before a version with a database: the date and seed of the entry, for the trial and the migration. */
        readonly stamp?: { readonly now: number; readonly seed: string };
      }
    | undefined;
  readonly upgradeFailure?: UpgradeFailure | undefined;
  /**
   * Commands that were added to the version in force, and that no call or timer has named. A rollback may remove them.
   * Older builds drop this field and the next two, so none is compared or affects a result.
   */
  readonly unused?: readonly string[] | undefined;
  /** The cluster began on 0.2.0 or later. Only a leader of 0.3.0 or 0.4.0 reads it, to raise the cluster version. */
  readonly mayRaise?: true | undefined;
  /**
   * If it is set, the key of a timer's effect derives from the effect's input, and otherwise from its position. A timer
   * fires again after a restore, and its effects must get the same keys. So the state decides that, and neither an
   * upgrade of lol nor a restore changes it.
   *
   * Stored by 0.3.0 and 0.4.0: `planned`, until the cluster has had version 8. Their restores wait for that version
   * only with `used`.
   */
  readonly inputKeys?: 'planned' | 'used' | undefined;
  /** The date of the last entry, in milliseconds since 1970. */
  readonly now: number;
  /** The sequence number of the last task. */
  readonly sequence: number;
  /** If set, idempotency keys expire by this clock, store no unexpected failure, and accept a JSON copy of an input. */
  readonly keyClock?: KeyClock | undefined;

  // Only a log of changes has the fields below.

  /** The term and index of the last entry that has changed the state. Changes apply only if they name it. */
  readonly base?: string | undefined;
  /** The migrations that have run, in that order. */
  readonly migrations?: readonly MigrationRecord[] | undefined;
  /** The build whose migration has begun and not ended, and how often in a row that has happened. */
  readonly attempts?: { readonly build: string; readonly count: number } | undefined;
  /**
   * Set after a log of calls, whose replicas may differ in the order of keys. Changes edit the texts of fields, so a
   * migration must first give all replicas the leader's.
   */
  readonly fieldsMayDiffer?: true | undefined;
  /**
   * Whether the manifest has the nested fields of the builds that lead: see `nested-fields.ts`. 0.4.0 drops it, so it
   * is not compared.
   */
  readonly hasBaseline?: true | undefined;
  /** The index of `beginChanges`. Each node drops its log up to there. */
  readonly callsEndedAt?: number | undefined;
}

export const NO_META: Meta = { now: 0, sequence: 0 };

/** The part of the metadata that only a log of changes has, in a fixed order. */
export function changesMeta({ base, migrations, attempts, fieldsMayDiffer }: Partial<Meta>): Partial<Meta> {
  return { base, migrations, attempts, fieldsMayDiffer };
}

/** All of the replicated state. */
export interface Contents {
  readonly meta: Meta;
  readonly state: StoredState;
  readonly tasks: Tasks;
}

interface Header extends Meta {
  readonly fields: EncodedFields;
  readonly tables: readonly string[];
}

/** The first item of a line: the position of a table in the header, or one of these. */
const TASKS = 'tasks';
const CLASS = 'class';
export const DATABASE = 'database';
const END = 'end';

/** Characters after which a line ends. A line is written and read in one step. */
const LINE_LENGTH = 32 * 1024;
const LINE_FEED = 0x0a;

/**
 * A view of the state that later entries do not change.
 *
 * The first line is a message whose header has the `Meta`. Each further line is a JSON array, the last `["end"]`.
 * @param classSnapshot the state of a class app, while its upgrade is under way.
 * @param database see `Engine.view`.
 */
export function writeSnapshot(
  { meta, state, tasks }: Contents,
  classSnapshot?: SnapshotSource,
  database?: SnapshotSource,
): SnapshotSource {
  const { manifest, pausedFor, pause, upgradeFailure, unused, mayRaise, inputKeys, now, sequence, keyClock } = meta;
  const { fields, tables } = cloneState(state);
  const header: Header = {
    manifest,
    pausedFor,
    pause,
    upgradeFailure,
    unused,
    mayRaise,
    inputKeys,
    now,
    sequence,
    keyClock,
    ...changesMeta(meta),
    hasBaseline: meta.hasBaseline,
    callsEndedAt: meta.callsEndedAt,
    fields: fields.encoded,
    tables: [...tables.keys()],
  };
  const taskView = tasks.byId.clone();
  const isExtended = fields.isSplit || tasks.results.bytes > 0;
  return {
    async *read() {
      if (keyClock !== undefined) yield encodeKeyClockMessage(header);
      else yield meta.base === undefined ? encodeMessage(header, '', isExtended) : encodeChangesMessage(header);
      for (const [position, tree] of [...tables.values()].entries()) yield* lines(position, textsOf(tree));
      yield* lines(TASKS, taskTexts(taskView.values()));
      for await (const piece of classSnapshot?.read() ?? []) yield line([CLASS, Buffer.from(piece).toString('base64')]);
      yield* database?.read() ?? [];
      yield line([END]);
    },
    release: () => (classSnapshot ?? database)?.release?.(),
  };
}

function line(items: readonly unknown[]): Uint8Array {
  return Buffer.from(`${JSON.stringify(items)}\n`);
}

function* lines(section: number | string, groups: Iterable<readonly string[]>): Generator<Uint8Array> {
  let items: (number | string)[] = [section];
  let length = 0;
  for (const texts of groups) {
    for (const text of texts) {
      items.push(text);
      length += text.length + 8;
    }
    if (length < LINE_LENGTH) continue;
    yield line(items);
    items = [section];
    length = 0;
  }
  if (length > 0) yield line(items);
}

/** The JSON text of each record. A task's fields have a fixed order, whichever entries made it. */
function* taskTexts(tasks: Iterable<TaskRecord>): Generator<[string]> {
  for (const task of tasks) yield [JSON.stringify(isTask(task) ? storedFields(task) : task)];
}

function storedFields(task: Task): Task {
  const { since, lastError, reached, build, trace } = task;
  return Object.assign(comparedFields(task), { since, lastError, reached, build, trace });
}

/** Each yielded line is valid until the next is requested. A buffer for each would cause many full collections. */
async function* splitLines(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let buffer = Buffer.alloc(0);
  let length = 0;
  for await (const piece of pieces) {
    const bytes = Buffer.from(piece.buffer, piece.byteOffset, piece.length);
    for (let from = 0; from < bytes.length; ) {
      const end = bytes.indexOf(LINE_FEED, from);
      const to = end < 0 ? bytes.length : end + 1;
      if (length + to - from > buffer.length) buffer = Buffer.concat([buffer], 2 * length + to - from);
      length += bytes.copy(buffer, length, from, to);
      from = to;
      if (end < 0) break;
      yield buffer.subarray(0, length);
      length = 0;
    }
  }
}

/**
 * @param check is called with the first line, before the rows are read.
 * @param addToDatabase gets the lines of a database.
 * @param skipsDatabase whether to end before those lines, which are the last. The caller has verified the snapshot.
 * @throws {CorruptionError | UnknownEntryError}
 */
export async function readSnapshot(
  pieces: AsyncIterable<Uint8Array>,
  check: (meta: Meta) => unknown,
  addToDatabase?: (items: readonly unknown[]) => void,
  skipsDatabase?: () => boolean,
): Promise<Contents & { readonly classSnapshot: readonly Uint8Array[] }> {
  let header: Header | undefined;
  let trees: RowTree[] = [];
  const tasks = new Tasks();
  const classSnapshot: Uint8Array[] = [];
  let isComplete = false;
  for await (const bytes of splitLines(pieces)) {
    if (header === undefined) {
      header = decodeMessage<Header>(bytes).header;
      await check(header);
      trees = header.tables.map(newRowTree);
      continue;
    }
    const [section, ...texts] = JSON.parse(textOf(bytes)) as [number | string, ...string[]];
    if (section === DATABASE && skipsDatabase?.() === true) {
      isComplete = true;
      break;
    }
    if (section === END) isComplete = true;
    else if (section === TASKS) for (const text of texts) tasks.put(JSON.parse(text) as TaskRecord);
    else if (section === DATABASE && addToDatabase !== undefined) addToDatabase(texts);
    else if (section === CLASS) classSnapshot.push(Buffer.from(texts.join(''), 'base64'));
    else {
      const tree = trees[section as number];
      if (tree === undefined) throw new CorruptionError('the snapshot of the app has rows of an unknown table');
      for (let i = 0; i < texts.length; i += 2) tree.put(texts[i] as string, texts[i + 1] as string);
    }
  }
  if (header === undefined || !isComplete) throw new CorruptionError('the snapshot of the app is incomplete');
  const { fields, tables, ...meta } = header;
  const state = {
    fields: Fields.from(fields),
    tables: new Map(tables.map((name, position) => [name, trees[position] as RowTree])),
  };
  return { meta, state, tasks, classSnapshot };
}

/** Reads the metadata from the first line only. Undefined for the snapshot of another kind of app. */
export async function metaOfSnapshot(pieces: AsyncIterable<Uint8Array>): Promise<Meta | undefined> {
  for await (const bytes of splitLines(pieces))
    return isMessage(bytes) ? decodeMessage<Header>(bytes).header : undefined;
  return undefined;
}
