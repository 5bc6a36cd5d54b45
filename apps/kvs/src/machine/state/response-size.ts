import { MAX_RESPONSE_BYTES, PAGE_BYTES } from '@lolraft/kvs-client';
import { responseBytes } from './key-value.js';
import { Refusal } from './refusal.js';
import type { Version } from '../tree/version.js';

/** Counts the size of a response. All its ranges share the limit of one page. */
export class ResponseSize {
  #bytes = 0;

  /** Whether a range that already has keys should end here. */
  get pageIsFull(): boolean {
    return this.#bytes >= PAGE_BYTES;
  }

  /** @throws {Refusal} if the response would exceed `MAX_RESPONSE_BYTES`. */
  add(found: Version, keysOnly = false): void {
    this.#bytes += responseBytes(found, keysOnly);
    if (this.#bytes > MAX_RESPONSE_BYTES) {
      throw new Refusal(
        'RESPONSE_TOO_LARGE',
        `the answer would be over ${MAX_RESPONSE_BYTES} bytes; ask for less at once`,
      );
    }
  }
}
