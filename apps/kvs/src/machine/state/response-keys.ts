import { type KeyValue, MAX_RESPONSE_BYTES, PAGE_BYTES } from '@lolraft/kvs-client';
import { responseBytes, toKeyValue } from './key-value.js';
import { Refusal } from './refusal.js';
import type { Version } from '../tree/version.js';
import { DamagedValueError } from '../values/salvage.js';

/** Reads the keys of a response, and counts their size. All its ranges share the limit of one page. */
export class ResponseKeys {
  /** Set if a damaged value was left out. The request continues, but its response must not be sent. */
  damage: DamagedValueError | undefined;
  #bytes = 0;

  /** Whether a range that already has keys should end here. */
  get pageIsFull(): boolean {
    return this.#bytes >= PAGE_BYTES;
  }

  /** @throws {Refusal} if the response would exceed `MAX_RESPONSE_BYTES`. */
  add(found: Version, keysOnly = false): KeyValue {
    this.#bytes += responseBytes(found, keysOnly);
    if (this.#bytes > MAX_RESPONSE_BYTES) {
      throw new Refusal(
        'RESPONSE_TOO_LARGE',
        `the answer would be over ${MAX_RESPONSE_BYTES} bytes; ask for less at once`,
      );
    }
    try {
      return toKeyValue(found, keysOnly);
    } catch (error) {
      if (!(error instanceof DamagedValueError)) throw error;
      this.damage = error;
      return toKeyValue(found, true);
    }
  }
}
