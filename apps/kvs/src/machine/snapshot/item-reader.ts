import { ByteReader } from '@lolraft/app/parts';
import { CorruptionError } from '@lolraft/raft-core';
import { encodeRecord } from '../tree/encode-version.js';
import { type Key, toKey } from '../tree/keys.js';
import { Version } from '../tree/version.js';
import type { ValueLog } from '../values/value-log.js';

/** createRevision, modRevision, version and lease. */
const RECORD_NUMBERS = 4;

const EMPTY = new Uint8Array(0);

function malformed(reason: string): Error {
  return new CorruptionError(`an item of the state does not decode: ${reason}`);
}

/** Reads the fields of successive items. It throws only `CorruptionError`. */
export class ItemReader extends ByteReader {
  #source: Uint8Array = EMPTY;

  constructor() {
    super(EMPTY, malformed);
  }

  override moveTo(bytes: Uint8Array, start: number, end: number): void {
    super.moveTo(bytes, start, end);
    this.#source = bytes;
  }

  key(): Key {
    return toKey(this.raw(this.varint()));
  }

  /**
   * Reads a record, which fills the item; or only the key, if `exists` is false. The result has the change number 0,
   * and is valid until the next version is encoded.
   */
  version(exists: boolean, isReference = false): Version {
    const from = this.position;
    this.skip(this.varint());
    if (exists) {
      for (let i = 0; i < RECORD_NUMBERS; i++) this.varint();
      this.skip();
    }
    const { bytes, start, end } = encodeRecord(0, exists, this.#source, from, this.position, isReference);
    return new Version(bytes, start, end);
  }
}

/** Where a decoded state keeps its values, and how its records are read. */
export interface DecodeOptions {
  /** Default: all values stay in memory. */
  readonly values?: ValueLog;
  /** Default: `ItemReader.version`. */
  readonly read?: (reader: ItemReader, exists: boolean) => Version;
}
