import { ItemSplitter, TimeSlicer } from '@lolraft/app/parts';
import { CorruptionError, UnknownEntryError } from '@lolraft/raft-core';
import type { Store } from '../state/store.js';
import { encodeWithReference } from '../tree/encode-version.js';
import { Version } from '../tree/version.js';
import { Reference, REFERENCE_BYTES } from '../values/reference.js';
import { type Head, MAX_ITEM_BYTES, SECTIONS_STATE_VERSION, STATE_VERSION } from './format.js';
import { type RecordSink, StateBuilder } from './state-builder.js';
import type { DecodeOptions } from './item-reader.js';

/** The bytes between two checks of the time slice: a few thousand items. */
const STEP_BYTES = 64 * 1024;

/**
 * Builds a store from an encoded state (see `format.ts`), in slices.
 * @throws {CorruptionError} if the state is incomplete or inconsistent.
 * @throws {UnknownEntryError} if a newer build wrote it.
 */
export function decodeState(source: AsyncIterable<Uint8Array>, options?: DecodeOptions): Promise<Store> {
  return build(source, new StateBuilder(undefined, options));
}

/** Replaces each value by a reference that has only its length. */
const WITHOUT_VALUES: DecodeOptions = {
  read(reader, exists) {
    const version = reader.version(exists);
    if (version.valueLength <= REFERENCE_BYTES) return version;
    const reference = Buffer.alloc(REFERENCE_BYTES);
    reference.writeUInt32LE(version.valueLength, Reference.length);
    const { bytes, start, end } = encodeWithReference(version, reference);
    return new Version(bytes, start, end);
  },
};

/** Makes all checks of `decodeState`, but the values of the store must not be read. */
export function decodeWithoutValues(source: AsyncIterable<Uint8Array>): Promise<Store> {
  return decodeState(source, WITHOUT_VALUES);
}

/** The current records of a state, in key order and in small batches. @throws as `decodeState`. */
export async function* readRecords(source: AsyncIterable<Uint8Array>): AsyncGenerator<Version[], void, undefined> {
  const batch: Version[] = [];
  const builder = new StateBuilder(() => ({ bytes, start, end }) => {
    batch.push(new Version(Buffer.from(bytes.subarray(start, end)), 0, end - start));
  });
  const slicer = new TimeSlicer();
  let left = 0;
  for await (left of addItems(source, builder, slicer)) yield batch.splice(0);
  await builder.finish(left, slicer);
}

/** Like `decodeState`, but `sink` gets the records, and the store has no keys and no history. */
export function scanState(source: AsyncIterable<Uint8Array>, sink: RecordSink): Promise<Store> {
  return build(source, new StateBuilder(() => sink));
}

/**
 * Makes all checks of `decodeState`. It keeps the keys in memory only if there is a history to compare them with. The
 * backup of a store with shards has none. It keeps no values.
 */
export async function verifyState(source: AsyncIterable<Uint8Array>): Promise<{ keys: number; revision: number }> {
  let keys = 0;
  const builder = new StateBuilder((head) => {
    keys = head.keys;
    return hasHistory(head) ? undefined : () => undefined;
  }, WITHOUT_VALUES);
  const { revision } = await build(source, builder);
  return { keys, revision };
}

/** Reads only the start of a state. @throws as `decodeState`. */
export async function readHead(source: AsyncIterable<Uint8Array>): Promise<Head> {
  const found: { head?: Head } = {};
  const builder = new StateBuilder((head) => {
    found.head = head;
    return () => undefined;
  });
  for await (const _ of addItems(source, builder, new TimeSlicer())) if (found.head !== undefined) return found.head;
  throw new CorruptionError('the state in a snapshot has no head');
}

export function hasHistory({ changes, historyBytes, compactRevision, revision }: Head): boolean {
  return changes > 0 || historyBytes > 0 || compactRevision < revision;
}

async function build(source: AsyncIterable<Uint8Array>, builder: StateBuilder): Promise<Store> {
  const slicer = new TimeSlicer();
  let left = 0;
  for await (const bytes of addItems(source, builder, slicer)) left = bytes;
  return builder.finish(left, slicer);
}

/** After each step, it yields the number of bytes that belong to no complete item. */
async function* addItems(
  source: AsyncIterable<Uint8Array>,
  builder: StateBuilder,
  slicer: TimeSlicer,
): AsyncGenerator<number, void, undefined> {
  const items = new ItemSplitter((version) => {
    checkVersion(version);
    builder.begin(version);
  }, MAX_ITEM_BYTES);
  const checksum = (): number => items.checksum;
  const add = (bytes: Uint8Array, start: number, end: number): void => builder.add(bytes, start, end, checksum);
  for await (const piece of source) {
    for (let at = 0; at < piece.length; at += STEP_BYTES) {
      items.visit(piece.subarray(at, at + STEP_BYTES), add);
      yield items.left;
      if (slicer.areOver()) await slicer.pause();
    }
  }
}

/** The first byte of a shard's snapshot, which begins with the shard's ranges. It is not a state version. */
const SHARD_MARKER = 0xff;

function checkVersion(version: number): void {
  if (version === SHARD_MARKER)
    throw new UnknownEntryError(
      'this is a snapshot of another app, or of one shard, and not of the whole store: kvs snapshot save, ' +
        'without --node and --group, saves all shards',
    );
  if (version >= STATE_VERSION && version <= SECTIONS_STATE_VERSION) return;
  throw new UnknownEntryError(
    `the state in a snapshot has version ${String(version)}, and this build knows versions ` +
      `${String(STATE_VERSION)} to ${String(SECTIONS_STATE_VERSION)}: run another build`,
  );
}
