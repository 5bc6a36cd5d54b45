import type { Leases } from '../leases/leases.js';
import { check } from './check.js';
import type { ItemReader } from './item-reader.js';
import type { ItemWriter } from './item-writer.js';

/**
 * One item for each lease that has a checkpoint, in the order of ids:
 *
 * | field | holds |
 * |---|---|
 * | clock | the lease clock, in milliseconds; only in the first item |
 * | id | of a lease that the state has |
 * | deadline | on the lease clock; it may have passed |
 */
export const CHECKPOINT_SECTION = {
  count: ({ checkpoints }: Leases): number => checkpoints.size,

  *write(items: ItemWriter, { checkpoints }: Leases): Generator<Uint8Array, void, undefined> {
    let isFirst = true;
    for (const [id, deadline] of checkpoints.entries()) {
      if (!items.fits(0)) yield* items.flush();
      items.begin();
      if (isFirst) items.varint(checkpoints.clock);
      isFirst = false;
      items.varint(id);
      items.varint(deadline);
      items.end();
    }
  },

  read(reader: ItemReader, leases: Leases): void {
    const { checkpoints } = leases;
    if (checkpoints.size === 0) checkpoints.clock = reader.varint();
    const id = reader.varint();
    check(id > checkpoints.lastId, 'checkpoints of leases are out of order');
    check(leases.has(id), 'a checkpoint belongs to no lease');
    checkpoints.set(id, reader.varint());
  },
};
