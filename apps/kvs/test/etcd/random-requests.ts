import type { Random } from '@lolraft/tool-process-kit';

/** A message as grpc-js takes and gives it. */
export type Message = Record<string, any>;
export type Request = readonly [method: `${'KV' | 'Lease'}.${string}`, message: Message];

/** Small keys are `a` to `l`, with `/0` to `/2` or without. The keys below `m/` are together larger than a page. */
export const MANY = Array.from({ length: 640 }, (_, i) => Buffer.from(`m/${String(i).padStart(3, '0')}`));
const LETTERS = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i', 'j', 'k', 'l'];
const SORT_TARGETS = ['KEY', 'KEY', 'VERSION', 'CREATE', 'MOD', 'VALUE'];
const LEASES = 4;

/** Draws requests of etcd's API. Many are refused: revisions lie in the future or are compacted, leases are gone. */
export class RandomRequests {
  readonly #random: Random;
  /** The store's, as of the last response. */
  revision = 1;

  constructor(random: Random) {
    this.#random = random;
  }

  next(): Request {
    const draw = this.#random.below(100);
    if (draw < 25) return ['KV.Put', { ...this.#put(), ...this.#kept() }];
    if (draw < 50) return ['KV.Range', this.#range()];
    if (draw < 56) return ['KV.DeleteRange', this.#deletion()];
    if (draw < 88) return ['KV.Txn', this.#txn(this.#chance(0.6), 2)];
    if (draw < 89) return ['KV.Compact', { revision: this.revision - this.#random.below(30) + 1 }];
    const ID = 1 + this.#random.below(LEASES);
    if (draw < 95) return ['Lease.LeaseGrant', { ID, TTL: 9_000 }];
    if (draw < 97) return ['Lease.LeaseRevoke', { ID }];
    return draw < 99 ? ['Lease.LeaseTimeToLive', { ID: ID - 1, keys: true }] : ['Lease.LeaseLeases', {}];
  }

  #chance(probability: number): boolean {
    return this.#random.below(100) < 100 * probability;
  }

  #key(): Buffer {
    if (this.#chance(0.15)) return this.#random.pick(MANY);
    return Buffer.from(this.#random.pick(LETTERS) + this.#random.pick(['', '/0', '/1', '/2']));
  }

  #value(): Buffer {
    return Buffer.alloc(this.#chance(0.02) ? 200_000 : this.#random.below(3), this.#random.pick(LETTERS));
  }

  #revision(): number {
    return this.#chance(0.1) ? -1 : this.revision + 1 - this.#random.below(12);
  }

  #interval(): Message {
    const draw = this.#random.below(10);
    if (draw < 3) return { key: this.#key() };
    return { key: this.#key(), range_end: draw < 8 ? this.#key() : Buffer.of(0) };
  }

  #put(): Message {
    const lease = this.#chance(0.1) ? this.#random.pick([-1, 1, 2, 3, 4]) : 0;
    return { key: this.#key(), value: this.#value(), lease, prev_kv: this.#chance(0.3) };
  }

  /** Not within a transaction, where etcd can panic on these. */
  #kept(): Message {
    if (this.#chance(0.9)) return {};
    return this.#chance(0.5) ? { ignore_value: true, value: Buffer.alloc(0) } : { ignore_lease: true, lease: 0 };
  }

  /** It leaves the keys below `m/`. */
  #deletion(): Message {
    const letter = this.#random.pick(LETTERS);
    const end = this.#chance(0.5) ? { range_end: Buffer.from(`${letter}0`) } : {};
    return { key: Buffer.from(letter), ...end, prev_kv: this.#chance(0.5) };
  }

  #range(lowestRevision = -1): Message {
    const sort_target = this.#random.pick(SORT_TARGETS);
    // With another target and no order, etcd 3.4 cuts the range before it sorts.
    const sort_order = this.#random.pick(sort_target === 'KEY' ? ['NONE', 'DESCEND'] : ['ASCEND', 'DESCEND']);
    const filter = `${this.#random.pick(['min', 'max'])}_${this.#random.pick(['mod', 'create'])}_revision`;
    return {
      ...{ ...this.#interval(), sort_target, sort_order, limit: this.#random.pick([0, 0, 1, 3, 600, -1]) },
      ...{ keys_only: sort_target !== 'VALUE' && this.#chance(0.4), count_only: this.#chance(0.1) },
      serializable: this.#chance(0.5),
      ...(this.#chance(0.2) && { revision: Math.max(lowestRevision, this.#revision()) }),
      ...(this.#chance(0.2) && { [filter]: this.#revision() }),
    };
  }

  #compare(): Message {
    const targets = [
      { target: 'VERSION', version: this.#random.below(4) - 1 },
      { target: 'CREATE', create_revision: this.#random.pick([0, this.#revision()]) },
      { target: 'MOD', mod_revision: this.#revision() },
      { target: 'LEASE', lease: this.#random.below(3) - 1 },
      { target: 'VALUE', value: this.#value() },
    ];
    const result = this.#random.pick(['EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL']);
    return { ...this.#interval(), result, ...this.#random.pick(targets) };
  }

  #txn(writes: boolean, depth: number): Message {
    const operation = (): Message => {
      const draw = this.#random.below(10);
      if (draw === 0 && depth > 1) return { request_txn: this.#txn(writes, depth - 1) };
      // Here etcd calls a negative revision compacted; see docs/etcd.md.
      if (!writes || draw < 5) return { request_range: this.#range(0) };
      return draw < 9 ? { request_put: this.#put() } : { request_delete_range: this.#deletion() };
    };
    const some = (most: number, one: () => Message): Message[] =>
      Array.from({ length: this.#random.below(most + 1) }, one);
    return { compare: some(2, () => this.#compare()), success: some(4, operation), failure: some(3, operation) };
  }
}
