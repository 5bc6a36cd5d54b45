import { isAlias, leaseIdOf } from '../leases/lease-aliases.js';
import type { Leases } from '../leases/leases.js';
import { check } from './check.js';
import type { ItemReader } from './item-reader.js';
import type { ItemWriter } from './item-writer.js';

/**
 * One item for each alias, in the order of native ids, which follow from the aliases:
 *
 * | field | holds |
 * |---|---|
 * | alias | 64 bits in two's complement, little endian |
 * | used | 1 if a key was ever attached to the lease, else 0 |
 * | ended | the store's revision after the lease ended; 0 while it lives |
 */
export const ALIAS_SECTION = {
  count: ({ aliases }: Leases): number => aliases.size,

  *write(items: ItemWriter, { aliases }: Leases): Generator<Uint8Array, void, undefined> {
    for (const [, { alias, wasUsed, endedAt }] of aliases.entries()) {
      if (!items.fits(0)) yield* items.flush();
      items.begin();
      items.uint32(Number(BigInt.asUintN(32, alias)));
      items.uint32(Number(BigInt.asUintN(32, alias >> 32n)));
      items.varint(wasUsed ? 1 : 0);
      items.varint(endedAt);
      items.end();
    }
  },

  read(reader: ItemReader, leases: Leases): void {
    const alias = BigInt.asIntN(64, BigInt(reader.uint32()) | (BigInt(reader.uint32()) << 32n));
    const used = reader.varint();
    const endedAt = reader.varint();
    const id = leaseIdOf(alias);
    check(isAlias(alias) && used <= 1, 'a lease alias is invalid');
    check(id > leases.aliases.lastId, 'aliases of leases are out of order');
    check(leases.has(id) ? endedAt === 0 : endedAt > 0 && used === 1, 'an alias contradicts its lease');
    leases.aliases.set(id, { alias, wasUsed: used === 1, endedAt });
  },
};
