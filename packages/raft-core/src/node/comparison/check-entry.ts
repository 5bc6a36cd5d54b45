import type { EntryBatch } from '../../model/entry-batch.js';
import { EntryKind } from '../../model/entry.js';
import type { AppComparison } from '../../ports/app.js';
import { hashBytes } from './hashes.js';

/** A no-op entry with a payload. A request for digests is a mark, and its response a report. */
export type Check = Mark | Report | Keep;

/** Every replica ends its digest of results at a mark, and with `withState` also digests its state. */
export interface Mark {
  readonly type: 'mark';
  readonly mark: number;
  readonly withState: boolean;
  /** Starts the scan of `SnapshotScan` instead. */
  readonly withSnapshot?: boolean;
}

/** The digests that every replica must have at a mark. */
export interface Report {
  readonly type: 'report';
  readonly mark: number;
  readonly digests: readonly Digest[];
}

/** An operator's decision: all other replicas get the state of the node whose id has this `hashText`. */
export interface Keep {
  readonly type: 'keep';
  readonly node: number;
}

/** A replica's digests of its results, or of its state, at one mark. */
export interface Round {
  readonly mark: number;
  /** Index of the first command since the previous mark; Infinity if there is none. */
  readonly firstCommand: number;
  /** Whether a peer or an earlier run, perhaps with other code, has applied some of these commands. */
  readonly isResumed: boolean;
  readonly digests: readonly Digest[];
}

export interface Digest {
  readonly kind: (typeof KINDS)[number];
  /** Hash of `AppComparison.format`. */
  readonly format: number;
  /** `results` and `changes` cover the commands after this index, up to the mark. 0 for the other kinds. */
  readonly after: number;
  readonly value: number;
  /**
   * - `majority`: a majority of the voters has this value. A replica that differs is repaired.
   * - `leader`: no majority has confirmed the leader's value. A replica that differs waits until one does.
   * - `inherited`: the digest covers commands of an earlier term. A replica that differs waits for `keep`. In a vote,
   *   such an extra digest stands for `Round.isResumed`.
   * - `unconfirmed`: a replica that differs only warns.
   * - `disputed`: voters gave different values, and none is the reference.
   * - `copied`: only in a vote. The voter's state comes from a peer's snapshot, and no majority has confirmed it yet.
   */
  readonly support: (typeof SUPPORTS)[number];
}

/** See `keyOrder` and `changesOf` in `AppComparison`, and `SnapshotScan`. */
const KINDS = ['results', 'state', 'order', 'changes', 'snapshot'] as const;
const SUPPORTS = ['unconfirmed', 'majority', 'disputed', 'copied', 'leader', 'inherited'] as const;
const [MARK, MARK_WITH_STATE, REPORT, KEEP, MARK_WITH_SNAPSHOT] = [1, 2, 3, 4, 5];
const HEADER_BYTES = 9;
const DIGEST_BYTES = 18;
/** Digests in one report, at most. */
export const MAX_DIGESTS = 64;

export function encodeCheck(check: Check): Uint8Array {
  const digests = check.type === 'report' ? check.digests : [];
  const bytes = new Uint8Array(HEADER_BYTES + digests.length * DIGEST_BYTES);
  const view = new DataView(bytes.buffer);
  if (check.type === 'mark')
    view.setUint8(0, check.withState ? MARK_WITH_STATE : check.withSnapshot ? MARK_WITH_SNAPSHOT : MARK);
  else view.setUint8(0, check.type === 'keep' ? KEEP : REPORT);
  view.setBigUint64(1, BigInt(check.type === 'keep' ? check.node : check.mark), true);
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
  if (type === MARK_WITH_SNAPSHOT) return { type: 'mark', mark, withState: false, withSnapshot: true };
  if (type !== REPORT) return type === KEEP ? { type: 'keep', node: mark } : undefined;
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

/** The check in the entry at `index`. Undefined if that is not a check entry. */
export function checkAt(batch: EntryBatch, index: number): Check | undefined {
  return batch.kind(index) === EntryKind.Noop ? decodeCheck(batch.payload(index)) : undefined;
}

/** Whether two digests of one mark are of the same thing, so that their values must be equal. */
export function areComparable(a: Digest, b: Digest): boolean {
  return a.kind === b.kind && a.format === b.format && a.after === b.after;
}

/** Whether a report has a digest with this support. Without `kind`, any but `order` and `snapshot` counts. */
export function hasSupport({ digests }: Pick<Report, 'digests'>, support: Digest['support'], kind?: 'state'): boolean {
  const counts = (each: Digest): boolean => (kind ? each.kind === kind : each.kind !== 'order' && !isOfSnapshot(each));
  return digests.some((each) => each.support === support && counts(each));
}

export const isOfSnapshot = ({ kind }: Digest): boolean => kind === 'snapshot';

export const hashText = (text: string): number => hashBytes(new TextEncoder().encode(text));
export const formatOf = (comparison: AppComparison | undefined): number => hashText(comparison?.format ?? '');

export function digestOf(kind: Digest['kind'], of: AppComparison | undefined, value: number, after = 0): Digest {
  return { kind, format: formatOf(of), after, value, support: 'unconfirmed' };
}

/** The reports in the stored log, against which a starting node checks its replay. */
export class StoredChecks {
  /** Index of the last report or `keep`. */
  lastReport = 0;
  /** Index of the last mark whose report has a digest of the state. */
  lastStateMark = 0;

  /** Takes the stored entries in log order. */
  add(batch: EntryBatch): void {
    for (let index = batch.firstIndex; index <= batch.lastIndex; index++) {
      const check = checkAt(batch, index);
      if (check === undefined || check.type === 'mark') continue;
      this.lastReport = index;
      if (check.type === 'report' && check.digests.some(({ kind }) => kind === 'state'))
        this.lastStateMark = check.mark;
    }
  }
}
