import type { Store } from './state/store.js';

/** History keeps this fraction of the quota even in a full store, so that watches and paged ranges can continue. */
const KEPT_HISTORY_FRACTION = 1 / 20;
/** A store is full if less than this fraction of the quota is available, and less than `FULL_BYTES`. */
const FULL_FRACTION = 1 / 100;
/**
 * @limit Bytes of the quota that must be available, or a hundredth of it if that is less. Below that, status, metrics
 * and the alarm `NOSPACE` report the store as full. Its nodes stay ready.
 */
const FULL_BYTES = 2 * 2 ** 20;
/** The size of an ordinary put. A store is also full if that does not fit: `FULL_FRACTION` of a small quota is less. */
const SMALL_PUT_BYTES = 8 * 2 ** 10;
/** The fractions of the quota at which a store is nearly full, and below which that warning is re-armed. */
const NEARLY_FULL_AT = 0.8;
const REARM_AT = 0.7;

/** A quota and its use on one node, in bytes. */
export interface QuotaUse {
  readonly quota: number;
  /** The bytes of keys, values, leases and history. */
  readonly used: number;
  /** The part of `used` that is history. */
  readonly history: number;
}

export function useOf(store: Store, quota: number): QuotaUse {
  return { quota, used: store.memoryBytes, history: store.history.bytes };
}

/** Bytes of history that a leader compacts before it refuses a put. */
export function spareHistory({ quota, history }: QuotaUse): number {
  return Math.max(0, history - Math.ceil(quota * KEPT_HISTORY_FRACTION));
}

/** Bytes that only deletes can free. */
export function neededBytes(use: QuotaUse): number {
  return use.used - spareHistory(use);
}

/** Bytes that puts can still take. */
export function availableBytes(use: QuotaUse): number {
  return Math.max(0, use.quota - neededBytes(use));
}

/** Whether a store is full. Only its state counts, so followers agree with the leader. Tiny puts may still fit. */
export function isFull(use: QuotaUse): boolean {
  // The cap at half the quota keeps an empty store from being full.
  const least = Math.min(SMALL_PUT_BYTES, use.quota / 2);
  return availableBytes(use) < Math.max(least, Math.min(use.quota * FULL_FRACTION, FULL_BYTES));
}

/** A warning for the operator; undefined if there is enough free space. */
export function quotaProblem(use: QuotaUse): string | undefined {
  const needed = neededBytes(use);
  if (needed < use.quota * NEARLY_FULL_AT && !isFull(use)) return undefined;
  const size = `${mebibytes(needed)} of ${mebibytes(use.quota)} MiB`;
  const state = isFull(use) ? 'full, and refuses puts' : 'nearly full';
  return `the store is ${state} (${size}): delete keys, or raise --quota-bytes`;
}

/** Warns once when a store becomes nearly full, and once when it becomes full. */
export class QuotaWarnings {
  readonly #warn: (text: string) => void;
  #warned: 'nothing' | 'nearlyFull' | 'full' = 'nothing';

  constructor(warn: (text: string) => void) {
    this.#warn = warn;
  }

  /** Warns if the store has become nearly full or full. Call it after each change of the use. */
  update(use: QuotaUse): void {
    // A very small store is full below the thresholds.
    const part = isFull(use) ? 1 : neededBytes(use) / use.quota;
    // A store that stays near a threshold must not fill the log.
    if (part < REARM_AT) this.#warned = 'nothing';
    else if (part < NEARLY_FULL_AT && this.#warned === 'full') this.#warned = 'nearlyFull';
    if (part < NEARLY_FULL_AT || this.#warned === 'full') return;
    const level = isFull(use) ? 'full' : 'nearlyFull';
    const problem = level === this.#warned ? undefined : quotaProblem(use);
    this.#warned = level;
    if (problem !== undefined) this.#warn(problem);
  }
}

export function mebibytes(bytes: number): string {
  return (bytes / 2 ** 20).toFixed(bytes < 100 * 2 ** 20 ? 1 : 0);
}
