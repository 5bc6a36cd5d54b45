import { WireWriter } from '@lolraft/proto-kit';
import { decodeWith, ownBytes, scalars } from '@lolraft/proto-kit/internal';
import { ProtocolError } from '@lolraft/raft-core';
import { proto } from '../codec/generated.js';
import { keyValue } from '../codec/response-codec.js';
import type { KeyValue } from '../model/key-value.js';
import type { KeyRange } from '../model/requests.js';
import type { Change } from './changes.js';

/** An event with a larger previous value comes in two parts, so that each fits into a message. */
const MAX_PREVIOUS_BYTES = 1024 * 1024;

// Tags of fields that are encoded before the message that they belong to.
const UPDATES = (1 << 3) | 2;
const EVENTS = (3 << 3) | 2;

const HAS_LEADER: ReadonlyMap<proto.WatchLeader, boolean> = new Map([
  [proto.WatchLeader.WATCH_LEADER_KNOWN, true],
  [proto.WatchLeader.WATCH_LEADER_UNKNOWN, false],
]);

/** One change that a node sends to a watch, before encoding. */
export interface WatchEvent {
  readonly key: Uint8Array;
  readonly revision: number;
  /** The key after the change; undefined if it was deleted. */
  readonly kv: KeyValue | undefined;
  readonly previous: KeyValue | undefined;
}

/** Why a watch has ended. */
export type WatchEnd = CompactedEnd | MovedEnd;

/** Changes that the watch has not seen are compacted. */
export interface CompactedEnd {
  /** A human-readable description. */
  readonly message: string;
  /** The oldest revision that a watch can begin with. */
  readonly oldestRevision: number;
  readonly moved?: undefined;
}

/** Some of the watched keys have moved to another group. */
export interface MovedEnd {
  /** A human-readable description. */
  readonly message: string;
  readonly moved: MovedKeys;
}

/** Keys that a group does not serve any more. */
export interface MovedKeys {
  readonly range: KeyRange;
  /** All changes of the keys up to this revision have been sent. The source group has no later ones. */
  readonly revision: number;
  readonly move: number;
  /** The target group of the move. */
  readonly group: string;
}

/** An update whose events are encoded once for all recipients. */
export interface EncodedUpdate {
  readonly ids: readonly number[];
  readonly revision: number;
  readonly events: readonly Uint8Array[];
  readonly more: boolean;
  readonly end?: WatchEnd;
}

/** One event, or its two parts. */
export function encodeEvent({ key, revision, kv, previous }: WatchEvent): readonly Uint8Array[] {
  const event = kv === undefined ? { kv: { key, modRevision: revision }, deleted: true } : { kv };
  if (previous === undefined) return [encoded(event)];
  if (previous.value.length <= MAX_PREVIOUS_BYTES) return [encoded({ ...event, previous })];
  return [encoded({ previous, partial: true }), encoded(event)];
}

function encoded(event: proto.WatchEvent.$Properties): Uint8Array {
  const bytes =
    (event.kv?.value?.length ?? 0) + (event.previous?.value?.length ?? 0) + 2 * (event.kv?.key?.length ?? 0);
  return proto.WatchEvent.encode(event, new WireWriter(bytes + 96)).finish(true);
}

/**
 * @param hasLeader Undefined if unchanged.
 * @param sharded Whether to report that the store has shards.
 */
export function encodeWatchResponse(
  updates: readonly EncodedUpdate[],
  hasLeader: boolean | undefined,
  sharded = false,
): Uint8Array {
  let bytes = 64;
  for (const { ids, events } of updates) {
    bytes += 32 + 5 * ids.length;
    for (const event of events) bytes += 8 + event.length;
  }
  const writer = new WireWriter(bytes);
  for (const { ids, revision, events, more, end } of updates) {
    writer.uint32(UPDATES).fork();
    const ending = end && { end: endToProto(end) };
    proto.WatchUpdate.encode({ ids: ids as number[], revision, more, ...ending }, writer);
    for (const event of events) writer.uint32(EVENTS).bytes(event);
    writer.ldelim();
  }
  if (hasLeader !== undefined) {
    const { WATCH_LEADER_KNOWN, WATCH_LEADER_UNKNOWN } = proto.WatchLeader;
    proto.WatchAnswer.encode({ leader: hasLeader ? WATCH_LEADER_KNOWN : WATCH_LEADER_UNKNOWN }, writer);
  }
  if (sharded) proto.WatchAnswer.encode({ sharded }, writer);
  return writer.finish(true);
}

function endToProto(end: WatchEnd): proto.WatchEnd.$Properties {
  const { message } = end;
  if (end.moved === undefined)
    return { message, oldestRevision: end.oldestRevision, code: proto.FailureCode.FAILURE_CODE_COMPACTED };
  const { range, revision, move, group } = end.moved;
  return { message, moved: { ...range, revision, move, group } };
}

/** An update as a watcher reads it. */
export interface WatchUpdate {
  readonly ids: readonly number[];
  readonly revision: number;
  readonly changes: readonly Change[];
  /** Whether more changes of this revision follow. */
  readonly more: boolean;
  readonly end: WatchEnd | undefined;
}

export interface WatchResponse {
  readonly updates: readonly WatchUpdate[];
  /** Whether the node has a leader. Undefined if that is unchanged. */
  readonly hasLeader: boolean | undefined;
  readonly isSharded: boolean;
}

/** Decodes the responses of one stream, in order. */
export class WatchResponseDecoder {
  /** The first part of an event that is split in two. */
  #previous: KeyValue | undefined;

  /** Decodes the next response. The result is safe to keep. @throws {ProtocolError} */
  decode(bytes: Uint8Array): WatchResponse {
    const { updates, leader, sharded } = decodeWith('a watch response', bytes, {}, (reader) =>
      proto.WatchAnswer.decode(reader),
    );
    return {
      updates: updates.map((update) => this.#update(update)),
      hasLeader: HAS_LEADER.get(leader),
      isSharded: sharded,
    };
  }

  #update(message: proto.WatchUpdate.$Properties): WatchUpdate {
    const { revision, more } = scalars(message);
    const { end } = message;
    return {
      ids: message.ids ?? [],
      revision,
      changes: (message.events ?? []).flatMap((event) => this.#change(event, revision) ?? []),
      more,
      end: end ? endOf(end) : undefined,
    };
  }

  /** Converts an event to a change. Returns undefined for the first part of a split event. */
  #change(message: proto.WatchEvent.$Properties, revision: number): Change | undefined {
    const { deleted, partial } = scalars(message);
    const previous = message.previous ? keyValue(message.previous) : undefined;
    if (partial) {
      this.#previous = previous;
      return undefined;
    }
    if (!message.kv) throw new ProtocolError('an event of a watch has no key');
    const prevKv = previous ?? this.#previous;
    this.#previous = undefined;
    if (deleted) return { type: 'delete', revision, key: ownBytes(scalars(message.kv).key), prevKv };
    return { type: 'put', revision, ...keyValue(message.kv), prevKv };
  }
}

/** @throws {ProtocolError} on a reason that this build does not know. */
function endOf(end: proto.WatchEnd.$Properties): WatchEnd {
  const { code, message, oldestRevision } = scalars(end);
  if (end.moved) {
    const { key, rangeEnd, revision, move, group } = scalars(end.moved);
    return { message, moved: { range: { key: ownBytes(key), rangeEnd: ownBytes(rangeEnd) }, revision, move, group } };
  }
  if (code !== proto.FailureCode.FAILURE_CODE_COMPACTED)
    throw new ProtocolError(`a watch has ended for a reason that this build does not know: ${message}`);
  return { message, oldestRevision };
}
