import type { AppComparison } from '../../ports/app.js';
import { comparedLength, isError } from '../app/app-responses.js';
import { type Check, decodeCheck, digestOf, encodeCheck, formatOf, hasSupport, type Round } from './check-entry.js';
import { avalanche, hashResponse } from './hashes.js';

/** The digest of results since the last mark. `firstCommand` is 0 if it has no command. */
export type StoredResults = readonly [format: number, after: number, firstCommand: number, sum: number];

/** A `ResultDigest` in the header of a snapshot. Older builds write less of it, and ignore the rest. */
export interface StoredDigests {
  readonly results?: StoredResults | undefined;
  /** @internal The sum of changes, `disputedIn`, and the round's first command, each -1 if absent; then its report. */
  readonly checks?: readonly number[] | undefined;
}

/** The bytes of a response that are compared, and their length. */
export function comparedPart(response: Uint8Array, comparison: AppComparison | undefined): [Uint8Array, number] {
  const part = isError(response) ? response : (comparison?.comparedPart?.(response) ?? response);
  return [part, comparedLength(part)];
}

/** Stands for a version that is over. */
const KEPT = Number.MAX_SAFE_INTEGER;

const addAt = (sum: number, index: number, hash: number): number =>
  (sum + avalanche(hash ^ Math.imul(index, 0x9e3779b1))) >>> 0;

/** Digests the commands between marks. It depends only on the log and the results, and snapshots store all of it. */
export class ResultDigest {
  /** Index of the first command since the last mark; Infinity if there is none. */
  firstCommand = Infinity;
  /** The digests at the last mark, until its report. */
  round: Round | undefined;
  /** The version of the app in which a dispute began, or `KEPT`. Defined until a majority agrees again. */
  disputedIn: number | undefined;
  readonly #comparison: AppComparison | undefined;
  readonly #beganAt: number;
  #after: number;
  #results = 0;
  /** Undefined if the hash of a command is missing. */
  #changes: number | undefined = 0;

  /** Begins after `index`, or continues the digests of the snapshot there. */
  constructor(index: number, comparison?: AppComparison, { results, checks = [] }: StoredDigests = {}) {
    this.#comparison = comparison;
    this.#after = this.#beganAt = index;
    if (results?.[0] !== formatOf(comparison)) return;
    const [changes, disputedIn, firstCommand = Infinity] = checks.map((value) => (value < 0 ? undefined : value));
    [, this.#after, , this.#results] = results;
    if (results[2] > 0) [this.firstCommand, this.#changes] = [results[2], changes];
    this.disputedIn = disputedIn;
    const report = decodeCheck(Uint8Array.from(checks.slice(3)));
    if (report?.type === 'report') this.round = { ...report, firstCommand, isResumed: true };
  }

  store(): StoredDigests {
    const { round, firstCommand } = this;
    const numbers = [this.#changes, this.disputedIn, round?.firstCommand];
    const report = round === undefined ? [] : encodeCheck({ ...round, type: 'report' });
    return {
      results: [formatOf(this.#comparison), this.#after, firstCommand === Infinity ? 0 : firstCommand, this.#results],
      checks: [...numbers.map((value = Infinity) => (value === Infinity ? -1 : value)), ...report],
    };
  }

  add(index: number, response: Uint8Array, hash = hashResponse(...comparedPart(response, this.#comparison))): void {
    const change = this.#comparison?.changesOf?.(index);
    if (index < this.firstCommand) this.firstCommand = index;
    this.#results = addAt(this.#results, index, hash);
    if (this.#changes !== undefined)
      this.#changes = change === undefined ? undefined : addAt(this.#changes, index, change);
    if (response === this.#comparison?.lostResponse) this.#restart(index);
  }

  /** Takes the check entry at `index`. Returns the round that a report ends. */
  pass(check: Check, index: number): Round | undefined {
    const { round, firstCommand } = this;
    const comparison = this.#comparison;
    if (check.type === 'report') {
      if (hasSupport(check, 'disputed')) this.disputedIn = comparison?.version?.() ?? 0;
      else if (hasSupport(check, 'majority', comparison?.state && 'state')) this.disputedIn = undefined;
      if (round?.mark !== check.mark) return undefined;
      this.round = undefined;
      return round;
    }
    const digests = [digestOf('results', comparison, this.#results, this.#after)];
    if (comparison?.changesOf !== undefined && this.#changes !== undefined)
      digests.push(digestOf('changes', comparison, this.#changes, this.#after));
    if (check.type === 'mark')
      this.round = { mark: index, firstCommand, digests, isResumed: firstCommand <= this.#beganAt };
    else [this.round, this.disputedIn] = [undefined, this.disputedIn === undefined ? undefined : KEPT];
    this.#restart(index);
    return undefined;
  }

  #restart(after: number): void {
    [this.#after, this.firstCommand, this.#results, this.#changes] = [after, Infinity, 0, 0];
  }
}
