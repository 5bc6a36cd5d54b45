import type { EntryBatch } from '../../model/entry-batch.js';
import { EntryKind } from '../../model/entry.js';
import { hashBytes } from './hashes.js';

/**
 * Check entries are no-op entries with a payload, which older builds ignore. Little endian.
 *
 * | bytes | field |
 * |---|---|
 * | 1 | type: 1 a mark, 2 a mark with the state, 3 a report |
 * | 8 | the index of the mark; 0 in the log entry of the mark itself |
 * | 18 each | in a report, its digests: kind (1), support (1), format (4), value (4), after (8) |
 *
 * A request for digests is encoded as a mark, and its response as a report.
 */
export type Check = Mark | Report;

/** Every replica ends its digest of results here, and with `withState` also digests its state. */
export interface Mark {
  readonly type: 'mark';
  readonly mark: number;
  readonly withState: boolean;
}

/** The digests that the voters had at a mark. */
export interface Report {
  readonly type: 'report';
  readonly mark: number;
  readonly digests: readonly Digest[];
}

export interface Digest {
  readonly kind: (typeof KINDS)[number];
  /** Hash of `AppComparison.format`. */
  readonly format: number;
  /** A digest of results covers the commands after this index, up to the mark. 0 for the other kinds. */
  readonly after: number;
  readonly value: number;
  /**
   * - `majority`: a majority of the voters has this value.
   * - `unconfirmed`: too few voters that count gave a value, and none gave another one.
   * - `disputed`: voters gave different values, and none has a majority.
   * - `copied`: only in a vote. The voter's state comes from a peer's snapshot, and no majority has confirmed it yet.
   */
  readonly support: (typeof SUPPORTS)[number];
}

/** `order` is that of `AppComparison.keyOrder`. */
const KINDS = ['results', 'state', 'order'] as const;
const SUPPORTS = ['unconfirmed', 'majority', 'disputed', 'copied'] as const;
const [MARK, MARK_WITH_STATE, REPORT] = [1, 2, 3];
const HEADER_BYTES = 9;
const DIGEST_BYTES = 18;
/** Digests in one report, at most. */
export const MAX_DIGESTS = 64;

export function encodeCheck(check: Check): Uint8Array {
  const digests = check.type === 'report' ? check.digests : [];
  const bytes = new Uint8Array(HEADER_BYTES + digests.length * DIGEST_BYTES);
  const view = new DataView(bytes.buffer);
  view.setUint8(0, check.type === 'report' ? REPORT : check.withState ? MARK_WITH_STATE : MARK);
  view.setBigUint64(1, BigInt(check.mark), true);
  for (const [i, { kind, support, format, value, after }] of digests.entries()) {
    const at = HEADER_BYTES + i * DIGEST_BYTES;
    view.setUint8(at, KINDS.indexOf(kind));
    view.setUint8(at + 1, SUPPORTS.indexOf(support));
    view.setUint32(at + 2, format, true);
    view.setUint32(at + 6, value, true);
    view.setBigUint64(at + 10, BigInt(after), true);
  }
  return bytes;
}

/** Returns undefined for an unknown type, and skips unknown kinds of digest: a newer build may add both. */
export function decodeCheck(bytes: Uint8Array): Check | undefined {
  const count = (bytes.length - HEADER_BYTES) / DIGEST_BYTES;
  if (!Number.isInteger(count) || count < 0 || count > MAX_DIGESTS) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const type = view.getUint8(0);
  const mark = Number(view.getBigUint64(1, true));
  if (type === MARK || type === MARK_WITH_STATE) return { type: 'mark', mark, withState: type === MARK_WITH_STATE };
  if (type !== REPORT) return undefined;
  const digests: Digest[] = [];
  for (let at = HEADER_BYTES; at < bytes.length; at += DIGEST_BYTES) {
    const kind = KINDS[view.getUint8(at)];
    const support = SUPPORTS[view.getUint8(at + 1)];
    if (kind === undefined || support === undefined) continue;
    const after = Number(view.getBigUint64(at + 10, true));
    digests.push({ kind, support, format: view.getUint32(at + 2, true), value: view.getUint32(at + 6, true), after });
  }
  return { type: 'report', mark, digests };
}

/** Undefined if the entry at `index` is not a check entry. */
export function checkAt(batch: EntryBatch, index: number): Check | undefined {
  return batch.kind(index) === EntryKind.Noop ? decodeCheck(batch.payload(index)) : undefined;
}

/** Whether two digests of one mark are of the same thing, so that their values must be equal. */
export function areComparable(a: Digest, b: Digest): boolean {
  return a.kind === b.kind && a.format === b.format && a.after === b.after;
}

/** One number for the notes, which is equal for digests that are comparable and have the same value. */
export function fingerprint(digest: Digest): number {
  return hashBytes(encodeCheck({ type: 'report', mark: 0, digests: [{ ...digest, support: 'majority' }] }));
}

/** The reports in the stored log, against which a starting node checks its replay. */
export class StoredChecks {
  /** Index of the last report. */
  lastReport = 0;
  /** Index of the last mark whose report has a digest of the state. */
  lastStateMark = 0;

  /** Takes the stored entries in log order. */
  add(batch: EntryBatch): void {
    for (let index = batch.firstIndex; index <= batch.lastIndex; index++) {
      const check = checkAt(batch, index);
      if (check?.type !== 'report') continue;
      this.lastReport = index;
      if (check.digests.some(({ kind }) => kind === 'state')) this.lastStateMark = check.mark;
    }
  }
}
