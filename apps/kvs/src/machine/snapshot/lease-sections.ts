import type { Leases } from '../leases/leases.js';
import { ALIAS_SECTION } from './alias-section.js';
import { CHECKPOINT_SECTION } from './checkpoint-section.js';
import type { ItemReader } from './item-reader.js';
import type { ItemWriter } from './item-writer.js';

/** A list of items about leases, which a state has from `SECTIONS_STATE_VERSION` on. */
export interface LeaseSection {
  count(leases: Leases): number;
  /** Writes `count` items, and yields the pieces that are full. */
  write(items: ItemWriter, leases: Leases): Generator<Uint8Array, void, undefined>;
  /** Reads one item into `leases`, which has all leases and keys by then. @throws {CorruptionError} */
  read(reader: ItemReader, leases: Leases): void;
}

/** In the order in which they are written. */
export const LEASE_SECTIONS: readonly LeaseSection[] = [CHECKPOINT_SECTION, ALIAS_SECTION];
