import type { Clock } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { measureKeys } from '../group/measure-keys.js';
import type { ShardApp } from '../group/shard-app.js';
import type { Key } from '../keys/key-range.js';

/** Bytes that are read in one turn of the event loop, at most. */
export const MAX_PIECE = 256 * 1024;
/** After each piece, a host pauses for this multiple of the time it took. So measuring takes 2% of its time. */
const PAUSE_FACTOR = 50;

/** The pieces of all keys that a group serves, in order. It ends early if keys move away meanwhile. */
export function* piecesOf(app: ShardApp, size: number): Generator<{ readonly key: Key; readonly bytes: number }> {
  for (const { from, to } of app.holdings.standing().held)
    for (let key: Key | undefined = from; key !== undefined; ) {
      if (!app.holdings.serves({ from: key, to })) return;
      const piece = measureKeys(app.parts, { from: key, to }, size);
      yield { key, bytes: piece.size };
      key = piece.next;
    }
}

interface Measurement {
  readonly bytes: number;
  /** The group's applied index and ranges when the measurement began. */
  readonly index: number;
  readonly held: string;
}

/** The sizes of a host's shards. For an app without `sizeInBytes`, it scans the keys in the background. */
export class ShardSizes {
  readonly #clock: Clock;
  readonly #signal: AbortSignal;
  readonly #onFailure: (error: unknown) => void;
  readonly #measured = new WeakMap<ShardApp, Measurement>();
  /** The shards to measure, each with its applied index. */
  readonly #due = new Map<ShardApp, number>();
  #isMeasuring = false;

  constructor(clock: Clock, signal: AbortSignal, onFailure: (error: unknown) => void) {
    this.#clock = clock;
    this.#signal = signal;
    this.#onFailure = onFailure;
  }

  /** A shard's bytes, as last measured. Undefined if it has not been measured with the ranges that it has now. */
  of(app: ShardApp, appliedIndex: number): number | undefined {
    if (app.parts.sizeInBytes !== undefined) return app.parts.sizeInBytes();
    const last = this.#measured.get(app);
    if (last?.index !== appliedIndex) {
      this.#due.set(app, appliedIndex);
      if (!this.#isMeasuring) void this.#measureAll();
    }
    return last?.held === heldOf(app) ? last.bytes : undefined;
  }

  async #measureAll(): Promise<void> {
    this.#isMeasuring = true;
    for (const [app, index] of this.#due) {
      await waitFor(this.#clock, 0, this.#signal);
      await this.#measure(app, index).catch(this.#onFailure);
      this.#due.delete(app);
    }
    this.#isMeasuring = false;
  }

  async #measure(app: ShardApp, index: number): Promise<void> {
    const held = heldOf(app);
    const pieces = piecesOf(app, MAX_PIECE);
    for (let bytes = 0; !this.#signal.aborted; ) {
      const start = this.#clock.now();
      const piece = pieces.next();
      if (piece.done === true) return void this.#measured.set(app, { bytes, index, held });
      bytes += piece.value.bytes;
      await waitFor(this.#clock, PAUSE_FACTOR * (this.#clock.now() - start), this.#signal);
    }
  }
}

function heldOf({ holdings }: ShardApp): string {
  return JSON.stringify(holdings.standing().held);
}
