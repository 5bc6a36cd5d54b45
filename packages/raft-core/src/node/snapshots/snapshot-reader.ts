import { completeSnapshot } from '../../consensus/snapshots/snapshot-offers.js';
import { crc32c } from '../../model/crc32c.js';
import { ClosedError, UnavailableError } from '../../model/errors.js';
import { MAX_CHUNK_BYTES } from '../../model/messages.js';
import type { SnapshotPart } from '../../model/service.js';
import { sameTag } from '../../model/snapshot-record.js';
import type { SnapshotTag } from '../../model/state.js';
import type { SnapshotRetention } from './snapshot-retention.js';
import type { SnapshotDeps } from './deps.js';
import { openSnapshotBytes } from './parts/open-snapshot.js';
import { snapshotExists } from './snapshot-exists.js';
import { checkMeasure, isDamage, measureResource } from './stored.js';

/** A snapshot is verified again after this many milliseconds, and after this multiple of the last check's duration. */
const VERIFY_INTERVAL = 60_000;
const VERIFY_PAUSE_FACTOR = 10;
/** A store reports a bad sector like an outage. So a snapshot counts as damaged after this many failed checks. */
const MAX_FAILED_CHECKS = 3;

interface Verification {
  readonly tag: SnapshotTag;
  /** No further check begins before this time. */
  nextAt: number;
  /** Consecutive checks that could not read the snapshot. */
  failures: number;
}

/** Reads the recorded or exported snapshot for callers, and detects if it is damaged. */
export class SnapshotReader {
  readonly #deps: SnapshotDeps;
  readonly #retention: Pick<SnapshotRetention, 'pin'>;
  readonly #onDamaged: (tag: SnapshotTag) => void;
  /** The last snapshot that was, or is being, verified after a peer rejected it. */
  #verified: Verification | undefined;
  readonly #stop = new AbortController();

  constructor(deps: SnapshotDeps, retention: Pick<SnapshotRetention, 'pin'>, onDamaged: (tag: SnapshotTag) => void) {
    this.#deps = deps;
    this.#retention = retention;
    this.#onDamaged = onDamaged;
  }

  stop(): void {
    this.#stop.abort();
  }

  /** Streams the recorded snapshot. @throws {CorruptionError} at the end, if its size or checksum is wrong. */
  async *read(signal: AbortSignal): AsyncGenerator<SnapshotPart, void, undefined> {
    this.#refuseIfDiverged();
    const recorded = completeSnapshot(this.#deps.consensus.state);
    if (recorded === undefined)
      throw new UnavailableError('this node has no snapshot yet: take one first', 'not_applied');
    const { tag, index, size } = recorded;
    let offset = 0;
    let checksum = 0;
    for await (const piece of this.#open(tag, signal)) {
      checksum = crc32c(piece, 0, piece.length, checksum);
      for (let at = 0; at < piece.length; at += MAX_CHUNK_BYTES) {
        const bytes = piece.subarray(at, at + MAX_CHUNK_BYTES);
        this.#refuseIfDiverged();
        this.#retention.pin(tag);
        yield { type: 'snapshotPart', index, size, offset, bytes };
        offset += bytes.length;
      }
    }
    try {
      checkMeasure({ size: offset, checksum }, recorded);
    } catch (error) {
      this.onReadError(tag, error);
      throw error;
    }
  }

  #refuseIfDiverged(): void {
    const { refusal } = this.#deps.comparison;
    if (refusal !== undefined) throw refusal;
  }

  async *#open(tag: SnapshotTag, signal: AbortSignal): AsyncGenerator<Uint8Array, void, undefined> {
    try {
      yield* openSnapshotBytes(this.#deps.store, tag, { signal });
    } catch (error) {
      this.onReadError(tag, error);
      throw error;
    }
  }

  /** Handles a failed read of `tag`. If the recorded snapshot is damaged, requests a replacement. */
  onReadError(tag: SnapshotTag, error: unknown): void {
    if (isDamage(error)) this.#replace(tag);
  }

  /** Requests a replacement if the store lacks the snapshot. @returns whether it has it. @throws if the store fails. */
  async confirm(tag: SnapshotTag): Promise<boolean> {
    const { signal } = this.#stop;
    const exists = await snapshotExists(this.#deps.store, tag, signal).catch((error: unknown) => {
      throw signal.aborted ? new ClosedError('the group') : error;
    });
    if (!exists) this.#replace(tag);
    return exists;
  }

  #replace(tag: SnapshotTag): void {
    const recorded = completeSnapshot(this.#deps.consensus.state);
    if (recorded !== undefined && sameTag(recorded.tag, tag)) this.#onDamaged(tag);
  }

  /** Verifies the recorded snapshot after a peer could not use it. */
  async verify(): Promise<void> {
    const { store, clock, consensus, events, group } = this.#deps;
    const recorded = completeSnapshot(consensus.state);
    if (recorded === undefined) return;
    const { tag } = recorded;
    const begun = clock.now();
    if (this.#verified === undefined || !sameTag(this.#verified.tag, tag))
      this.#verified = { tag, nextAt: begun, failures: 0 };
    const check = this.#verified;
    if (begun < check.nextAt) return;
    check.nextAt = Infinity;
    const pin = (): void => {
      this.#retention.pin(tag);
    };
    pin();
    try {
      checkMeasure(await measureResource(store, clock, tag, this.#stop.signal, pin), recorded);
      check.failures = 0;
      check.nextAt = clock.now() + Math.max(VERIFY_INTERVAL, VERIFY_PAUSE_FACTOR * (clock.now() - begun));
    } catch (error) {
      if (this.#stop.signal.aborted) return;
      events.emit('snapshotFailed', { group, what: 'read', error });
      if (isDamage(error) || ++check.failures >= MAX_FAILED_CHECKS) this.#replace(tag);
      else check.nextAt = begun;
    }
  }
}
