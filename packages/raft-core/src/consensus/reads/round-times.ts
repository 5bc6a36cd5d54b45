import type { ConsensusOptions } from '../options.js';

/** Rounds can be far more frequent than the resolution that leases need. */
const SAMPLES_PER_INTERVAL = 16;

/**
 * The start times of a leader's heartbeat rounds, kept as long as a lease can depend on them. Only a few are recorded
 * per heartbeat interval. Other rounds get the time of an earlier one, which can only shorten the lease.
 */
export class RoundTimes {
  readonly #times: { readonly round: number; readonly at: number }[] = [];

  began(round: number, now: number, options: Pick<ConsensusOptions, 'heartbeatInterval' | 'electionTimeoutMin'>): void {
    const times = this.#times;
    const last = times.at(-1);
    if (last !== undefined && now - last.at < options.heartbeatInterval / SAMPLES_PER_INTERVAL) return;
    times.push({ round, at: now });
    const old = times.findIndex(({ at }) => now - at <= options.electionTimeoutMin);
    if (old > 0) times.splice(0, old);
  }

  /** A lower bound on the start time of `round`. `-Infinity` if it is too old to matter. */
  of(round: number): number {
    return this.#times.findLast((each) => each.round <= round)?.at ?? -Infinity;
  }
}
