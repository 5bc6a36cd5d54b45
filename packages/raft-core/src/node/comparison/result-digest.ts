import type { AppComparison } from '../../ports/app.js';
import { comparedLength, isError } from '../app/app-responses.js';
import type { Digest } from './check-entry.js';
import { avalanche, hashBytes, hashResponse, hashResponseInSteps } from './hashes.js';

/**
 * A digest of results as a snapshot stores it. A replica that starts from the snapshot continues this digest, so it is
 * comparable with the other replicas' digests at the next mark. `firstCommand` is 0 if the digest has no command.
 */
export type StoredResults = readonly [format: number, after: number, firstCommand: number, sum: number];

/** The number by which digests name `AppComparison.format`. */
export function formatOf(comparison: AppComparison | undefined): number {
  return hashBytes(new TextEncoder().encode(comparison?.format ?? ''));
}

function partOf(response: Uint8Array, comparison: AppComparison | undefined): Uint8Array {
  return isError(response) ? response : (comparison?.comparedPart?.(response) ?? response);
}

/** The hash of a long response, for `ResultDigest.addHash`. */
export function hashInSteps(response: Uint8Array, comparison?: AppComparison): Generator<undefined, number, undefined> {
  const part = partOf(response, comparison);
  return hashResponseInSteps(part, comparedLength(part));
}

/** The digest of the responses since the last mark. It is a sum of one hash for each command. */
export class ResultDigest {
  /** The digest covers the commands after this index. */
  readonly after: number;
  /** Index of its first command; Infinity if it has none. */
  firstCommand = Infinity;
  #sum = 0;

  constructor(after: number) {
    this.after = after;
  }

  /** The digest after the snapshot at `index`. Snapshots of older builds store none, so it begins there. */
  static resume(index: number, format: number, stored: StoredResults | undefined): ResultDigest {
    if (stored?.[0] !== format) return new ResultDigest(index);
    const [, after, firstCommand, sum] = stored;
    const digest = new ResultDigest(after);
    if (firstCommand > 0) digest.firstCommand = firstCommand;
    digest.#sum = sum;
    return digest;
  }

  add(index: number, response: Uint8Array, comparison?: AppComparison): void {
    const part = partOf(response, comparison);
    this.addHash(index, hashResponse(part, comparedLength(part)));
  }

  /** The same as `add`, with the result of `hashInSteps`. */
  addHash(index: number, responseHash: number): void {
    if (index < this.firstCommand) this.firstCommand = index;
    const hash = avalanche(responseHash ^ Math.imul(index, 0x9e3779b1));
    this.#sum = (this.#sum + hash) | 0;
  }

  store(format: number): StoredResults {
    return [format, this.after, this.firstCommand === Infinity ? 0 : this.firstCommand, this.#sum >>> 0];
  }

  digest(format: number): Digest {
    return { kind: 'results', format, after: this.after, value: this.#sum >>> 0, support: 'unconfirmed' };
  }
}
