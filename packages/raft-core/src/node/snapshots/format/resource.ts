import { parseConfiguration, plainConfiguration, type Configuration } from '../../../model/configuration.js';
import { checkedBytes, copyBytes } from '../../../model/copy-bytes.js';
import { crc32c } from '../../../model/crc32c.js';
import { CorruptionError, UnknownEntryError } from '../../../model/errors.js';
import { clusterId, groupId, type ClusterId, type GroupId } from '../../../model/ids.js';
import { CHECKPOINT_VERSION, SNAPSHOT_VERSION } from '../../../model/snapshot-record.js';
import { readU64, writeU64 } from '../../../model/u64.js';
import type { StoredResults } from '../../comparison/result-digest.js';
import { isStoredOutcomes, type StoredOutcomes } from '../../feed/stored-outcomes.js';
import { FILL_BYTES, BlockBuffer } from './block-buffer.js';
import { type CheckpointHeader, isCheckpointHeader } from './checkpoint-header.js';
import {
  type Block,
  BlockKind,
  encodeMagic,
  encodeSummedBlock,
  MAX_BLOCK_BYTES,
  readBlocks,
  type SummedBytes,
} from './resource-blocks.js';
import { warnOfUnknownOptions } from '../../../model/unknown-options.js';

const UTF8 = new TextDecoder('utf-8', { fatal: true });
/** A piece of at least this size nearly fills a block, and bypasses the buffer. */
const LARGE_BYTES = FILL_BYTES - 4 * 1024;

/** Identifies a snapshot's group and log position. With it, a cluster can start from the file alone. */
export interface ResourceHeader {
  readonly cluster: ClusterId;
  readonly group: GroupId;
  readonly index: number;
  readonly term: number;
  readonly time: number;
  readonly configurationIndex: number;
  readonly configuration: Configuration;
  /** The digest of results, for the comparison of replicas. Older builds write none, and ignore it. */
  readonly results?: StoredResults | undefined;
  /** @internal See `StoredDigests`. It counts only with `results`. */
  readonly checks?: readonly number[] | undefined;
  /** @internal The outcomes of commands, for feeds, from cluster version 11 on. */
  readonly outcomes?: StoredOutcomes | undefined;
  /** @internal The fields that only a checkpoint has. */
  readonly checkpoint?: CheckpointHeader | undefined;
  /** @internal The keys at which shards began, if the state was joined from them. Older builds ignore it. */
  readonly splitKeys?: readonly string[] | undefined;
  /** @internal Only in a backup: its cluster had no other group. Older builds write none, and ignore it. */
  readonly isOnlyGroup?: true | undefined;
  /** @internal The policy in a backup of all shards, whose removals are then the map's. Older builds ignore it. */
  readonly shardPolicy?: object | undefined;
}

export interface ResourceOptions {
  /** Accepts a checkpoint too. The caller must have the files of the app that belong to it. */
  readonly allowsCheckpoint?: boolean;
}

export function versionOfResource({ checkpoint }: ResourceHeader): number {
  return checkpoint === undefined ? SNAPSHOT_VERSION : CHECKPOINT_VERSION;
}

/** A resource that is open: its state comes block by block, verified. */
export interface OpenResource {
  readonly header: ResourceHeader;
  /** The bytes from `encodeSessions`, possibly split differently. */
  readonly sessions: readonly Uint8Array[];
  /**
   * The app's state. It can be iterated once, and throws if the resource is incomplete. Ending the iteration early
   * closes the resource.
   */
  readonly state: AsyncIterable<Uint8Array>;
  /** Closes the resource if `state` is not iterated. Does nothing after an iteration. */
  readonly close: () => Promise<void>;
}

function encodeHeader({ configuration, ...rest }: ResourceHeader): Uint8Array {
  return new TextEncoder().encode(JSON.stringify({ ...rest, configuration: plainConfiguration(configuration) }));
}

function areIntegers(value: unknown): value is readonly number[] {
  return Array.isArray(value) && value.every(Number.isSafeInteger);
}

function areStrings(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((each) => typeof each === 'string');
}

function isStoredResults(value: unknown): value is StoredResults {
  return areIntegers(value) && value.length === 4;
}

/** @throws {CorruptionError} if the bytes are not a valid header, despite their correct checksum. */
export function decodeHeader(bytes: Uint8Array): ResourceHeader {
  try {
    const parsed = JSON.parse(UTF8.decode(bytes)) as Record<string, unknown>;
    const number = (name: string): number => {
      const value = parsed[name];
      if (!Number.isSafeInteger(value) || (value as number) < 0) throw new TypeError(`${name} is not an index`);
      return value as number;
    };
    const { results, checks, checkpoint, splitKeys } = parsed;
    if (splitKeys !== undefined && !areStrings(splitKeys)) throw new TypeError('the split keys are not strings');
    const { shardPolicy, outcomes } = parsed;
    if (outcomes !== undefined && !isStoredOutcomes(outcomes)) throw new TypeError('the outcomes are invalid');
    if (shardPolicy !== undefined && !(shardPolicy instanceof Object)) throw new TypeError('the policy is no object');
    if (checks !== undefined && !areIntegers(checks)) throw new TypeError('checks are not integers');
    if (checkpoint !== undefined && !isCheckpointHeader(checkpoint)) throw new TypeError('the checkpoint is invalid');
    if (results !== undefined && !isStoredResults(results)) throw new TypeError('results are not four integers');
    return {
      cluster: clusterId(parsed['cluster'] as string),
      group: groupId(parsed['group'] as string),
      index: number('index'),
      term: number('term'),
      time: number('time'),
      configurationIndex: number('configurationIndex'),
      configuration: parseConfiguration(parsed['configuration']),
      ...(results !== undefined && { results }),
      ...(checks !== undefined && { checks }),
      ...(outcomes !== undefined && { outcomes }),
      ...(checkpoint !== undefined && { checkpoint }),
      ...(splitKeys !== undefined && { splitKeys }),
      ...(parsed['isOnlyGroup'] === true && { isOnlyGroup: true }),
      ...(shardPolicy !== undefined && { shardPolicy }),
    };
  } catch (error) {
    if (error instanceof UnknownEntryError) throw error;
    throw new CorruptionError('the header of a snapshot cannot be read', error);
  }
}

/** Encodes a resource in pieces of typically tens of kilobytes. Copies the sessions and the state. */
export async function* encodeResource(
  header: ResourceHeader,
  sessions: Iterable<Uint8Array>,
  state: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): AsyncGenerator<Uint8Array, void, undefined> {
  for await (const { bytes } of encodeSummedResource(header, sessions, state)) yield bytes;
}

/** Like `encodeResource`, with each piece's checksum. @param buffer tracks the size and checksum of the state. */
export async function* encodeSummedResource(
  header: ResourceHeader,
  sessions: Iterable<Uint8Array>,
  state: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  buffer = new BlockBuffer(),
): AsyncGenerator<SummedBytes, void, undefined> {
  yield* encodeStart(header, sessions);
  yield* encodeBlocks(BlockKind.State, state, buffer);
  yield encodeEnd(buffer.size);
}

/** Encodes everything before the state. */
export async function* encodeStart(
  header: ResourceHeader,
  sessions: Iterable<Uint8Array>,
): AsyncGenerator<SummedBytes, void, undefined> {
  const magic = encodeMagic(versionOfResource(header));
  yield { bytes: magic, checksum: crc32c(magic) };
  yield encodeSummedBlock(BlockKind.Header, encodeHeader(header));
  yield* encodeBlocks(BlockKind.Sessions, sessions, new BlockBuffer());
  yield encodeSummedBlock(BlockKind.Sessions, new Uint8Array(0));
}

export function encodeEnd(stateBytes: number): SummedBytes {
  const end = new Uint8Array(8);
  writeU64(new DataView(end.buffer), 0, stateBytes);
  return encodeSummedBlock(BlockKind.End, end);
}

export async function* encodeBlocks(
  kind: BlockKind,
  pieces: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  buffer: BlockBuffer,
): AsyncGenerator<SummedBytes, void, undefined> {
  for await (const piece of pieces) {
    checkedBytes(piece, "each item of the list that a snapshot's read() returns");
    for (let at = 0; at < piece.length; ) {
      if (buffer.isEmpty && piece.length - at >= LARGE_BYTES) {
        const payload = piece.subarray(at, at + MAX_BLOCK_BYTES);
        yield encodeSummedBlock(kind, payload, buffer.add(payload));
        at += payload.length;
        continue;
      }
      at += buffer.hold(piece.subarray(at));
      if (buffer.isFull) yield joinedBlock(kind, buffer);
    }
  }
  if (!buffer.isEmpty) yield joinedBlock(kind, buffer);
}

function joinedBlock(kind: BlockKind, buffer: BlockBuffer): SummedBytes {
  const payload = buffer.join();
  return encodeSummedBlock(kind, payload, buffer.add(payload));
}

/**
 * Opens a resource that is read from `source`.
 * @throws {CorruptionError} on damage, also from the iteration of the state.
 * @throws {UnknownEntryError} if a newer build wrote it, or it is a checkpoint that is not allowed.
 */
export async function openResource(
  source: AsyncIterable<Uint8Array>,
  options: ResourceOptions = {},
): Promise<OpenResource> {
  warnOfUnknownOptions('openResource', options, { allowsCheckpoint: true });
  return await openBlocks(readBlocks(source, otherVersion(options)));
}

/**
 * Like `openResource`, but a piece of the state is valid only until the next is requested, so it must never reach an
 * app. New memory for each piece makes V8 collect the whole heap every few megabytes.
 */
export function scanResource(source: AsyncIterable<Uint8Array>, options: ResourceOptions = {}): Promise<OpenResource> {
  return openBlocks(readBlocks(source, otherVersion(options), true));
}

/** Reads only the beginning of a resource. @throws as `openResource` does. */
export async function readResourceHeader(
  source: AsyncIterable<Uint8Array>,
  options: ResourceOptions = {},
): Promise<ResourceHeader> {
  const { header, close } = await openResource(source, options);
  await close();
  return header;
}

function otherVersion({ allowsCheckpoint }: ResourceOptions): number | undefined {
  return allowsCheckpoint === true ? CHECKPOINT_VERSION : undefined;
}

async function openBlocks(blocks: AsyncGenerator<Block, void, undefined>): Promise<OpenResource> {
  try {
    const header = decodeHeader((await expectBlock(blocks, BlockKind.Header)).payload);
    const sessions = await readSessions(blocks);
    const close = async (): Promise<void> => {
      await blocks.return();
    };
    return { header, sessions, state: readState(blocks), close };
  } catch (error) {
    await blocks.return();
    throw error;
  }
}

/** Reads the blocks of the session table, up to the empty one that ends it. */
async function readSessions(blocks: AsyncGenerator<Block, void, undefined>): Promise<Uint8Array[]> {
  const sessions: Uint8Array[] = [];
  for (;;) {
    const { payload } = await expectBlock(blocks, BlockKind.Sessions);
    if (payload.length === 0) return sessions;
    sessions.push(copyBytes(payload));
  }
}

async function expectBlock(blocks: AsyncGenerator<Block, void, undefined>, kind: BlockKind): Promise<Block> {
  const { value } = await blocks.next();
  if (value?.kind !== kind) throw new CorruptionError('the blocks of a snapshot are out of order');
  return value;
}

async function* readState(blocks: AsyncGenerator<Block, void, undefined>): AsyncGenerator<Uint8Array, void, undefined> {
  let size = 0;
  for await (const { kind, payload } of blocks) {
    if (kind === BlockKind.State) {
      size += payload.length;
      yield payload;
    } else if (kind !== BlockKind.End) {
      throw new CorruptionError('the blocks of a snapshot are out of order');
    } else if (payload.length !== 8 || readU64(new DataView(payload.buffer, payload.byteOffset, 8), 0) !== size) {
      throw new CorruptionError('a snapshot does not have its declared size');
    }
  }
}
