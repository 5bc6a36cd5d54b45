import {
  checkTermOrder,
  type EntryBatch,
  type GroupId,
  type GroupWrite,
  planGroupWrite,
  type StoredGroup,
} from '@lolraft/raft-core';
import type { Operation } from '../native/database.js';
import { BlockIndex } from './block-index.js';
import { Garbage } from './garbage.js';
import { copySnapshot, encodeGroupRecord } from './group-record.js';
import { blockKey, groupPrefix, recordKey } from './keys.js';
import { packBlocks } from './pack.js';

/** An index in a log, and the term of its entry. */
export interface LogPosition {
  readonly index: number;
  readonly term: number;
}

/** The effect of a write on a group. Computed before any change, so that a rejected write changes nothing. */
export interface WritePlan {
  readonly log: GroupLog;
  readonly next: StoredGroup;
  readonly last: LogPosition;
  readonly epoch: number;
  /** The last entry that survives the truncation. Undefined if the write truncates nothing. */
  readonly cut: LogPosition | undefined;
  readonly isNew: boolean;
  readonly hasNewHardState: boolean;
  readonly hasNewRecord: boolean;
  /** The stored blocks at positions from `dropped` up to, but excluding, `kept` survive the write. */
  readonly dropped: number;
  readonly kept: number;
  readonly added: readonly EntryBatch[];
  /** Bytes of the write's entries. */
  readonly appendedBytes: number;
}

/** The in-memory metadata of one group's log, so that reads and writes need no lookups. Holds no entries. */
export class GroupLog {
  readonly group: GroupId;
  readonly prefix: Buffer;
  readonly recordKey: Buffer;
  readonly blocks = new BlockIndex(0);
  readonly garbage = new Garbage();
  /** Undefined until the group's first write is done. */
  state: StoredGroup | undefined;
  /** The last entry, or the snapshot if the log is empty. */
  last: LogPosition = { index: 0, term: 0 };
  epoch = 0;
  /** Incremented by each completed write. */
  version = 0;

  constructor(group: GroupId) {
    this.group = group;
    this.prefix = groupPrefix(group);
    this.recordKey = recordKey(this.prefix);
  }

  /** The position of the block that a truncation splits. Undefined if it falls between blocks or keeps nothing. */
  blockCutBy(truncateFrom: number | undefined): number | undefined {
    const { state, blocks } = this;
    if (truncateFrom === undefined || state === undefined || truncateFrom <= state.firstIndex) return undefined;
    const position = blocks.find(truncateFrom);
    return position < blocks.length && blocks.first(position) < truncateFrom ? position : undefined;
  }

  /**
   * @param cutBlock The block that the truncation splits, if `blockCutBy` returned one.
   * @throws {InvalidArgumentError} if the write is inconsistent with the group's state.
   */
  plan(write: GroupWrite, cutBlock: EntryBatch | undefined): WritePlan {
    const { state, blocks } = this;
    const next = planGroupWrite(state, write);
    const { truncateFrom } = write;
    let kept = blocks.length;
    let left = state === undefined ? positionOf(next.snapshot) : this.last;
    let cut: LogPosition | undefined;
    const pieces: EntryBatch[] = [];
    if (truncateFrom !== undefined && state !== undefined && truncateFrom <= state.lastIndex) {
      kept = blocks.find(truncateFrom);
      const index = truncateFrom - 1;
      if (cutBlock !== undefined) {
        left = { index, term: cutBlock.term(index) };
        pieces.push(cutBlock.slice(cutBlock.firstIndex, index));
      } else {
        left = index < state.firstIndex ? positionOf(state.snapshot) : { index, term: blocks.lastTerm(kept - 1) };
      }
      cut = left;
    }
    checkTermOrder(left.term, write);
    const entries = (write.entries ?? []).filter((batch) => batch.count > 0);
    const tail = entries.at(-1);
    if (tail !== undefined) left = { index: tail.lastIndex, term: tail.term(tail.lastIndex) };

    const isEmpty = next.firstIndex > next.lastIndex;
    return {
      log: this,
      next,
      last: isEmpty ? positionOf(next.snapshot) : left,
      epoch: cut === undefined ? this.epoch : this.epoch + 1,
      cut,
      isNew: state === undefined,
      hasNewHardState: state === undefined || !sameHardState(state.hardState, next.hardState),
      hasNewRecord: cut !== undefined || write.snapshot !== undefined || next.firstIndex !== state?.firstIndex,
      dropped: Math.min(kept, blocks.find(next.firstIndex)),
      kept,
      // The surviving part of a split block is rewritten as a separate block.
      appendedBytes: entries.reduce((sum, batch) => sum + batch.byteLength, 0),
      added: [...pieces, ...packBlocks(entries)].filter((block) => block.lastIndex >= next.firstIndex),
    };
  }

  /**
   * The database operations for a plan. Moves compacted blocks to `garbage`, and the caller may delete some of them in
   * the same batch. Call it only once per plan: a failed batch fails the store and is never retried.
   */
  operations(plan: WritePlan): Operation[] {
    const { blocks, prefix, garbage } = this;
    const operations: Operation[] = [];
    for (let position = 0; position < plan.dropped; position++) {
      garbage.add(blocks.last(position), blocks.epoch(position));
    }
    for (let position = plan.kept; position < blocks.length; position++) {
      operations.push({ type: 'del', key: blockKey(prefix, blocks.last(position), blocks.epoch(position)) });
    }
    for (const block of plan.added) {
      const { buffer, byteOffset, length } = block.bytes;
      const value = Buffer.from(buffer, byteOffset, length);
      operations.push({ type: 'put', key: blockKey(prefix, block.lastIndex, plan.epoch), value });
    }
    if (plan.hasNewRecord) {
      const { firstIndex, lastIndex, snapshot } = plan.next;
      const value = encodeGroupRecord(this.recordKey, { firstIndex, lastIndex, epoch: plan.epoch, snapshot });
      operations.push({ type: 'put', key: this.recordKey, value });
    }
    return operations;
  }

  /** Applies the plan to the in-memory state, once it is durable. */
  apply(plan: WritePlan): void {
    const { blocks } = this;
    const { next, epoch } = plan;
    blocks.dropFrom(plan.kept);
    blocks.dropBefore(plan.dropped);
    if (blocks.length === 0) blocks.reset((plan.added[0]?.firstIndex ?? next.lastIndex + 1) - 1);
    for (const block of plan.added) {
      const { lastIndex: last, byteLength: bytes } = block;
      blocks.push({ last, lastTerm: block.term(last), bytes, epoch });
    }
    const snapshot = next.snapshot === this.state?.snapshot ? next.snapshot : copySnapshot(next.snapshot);
    const notes = next.notes === this.state?.notes ? next.notes : new Uint8Array(next.notes ?? []);
    this.state = {
      ...next,
      hardState: { ...next.hardState },
      snapshot,
      ...(notes === undefined ? undefined : { notes }),
    };
    this.last = plan.last;
    this.epoch = epoch;
    this.version++;
  }
}

export function positionOf(position: LogPosition): LogPosition {
  return { index: position.index, term: position.term };
}

function sameHardState(a: StoredGroup['hardState'], b: StoredGroup['hardState']): boolean {
  return a.term === b.term && a.votedFor === b.votedFor;
}
