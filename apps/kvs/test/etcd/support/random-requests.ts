import type { Random } from '@lolraft/tool-process-kit';

/** A message as grpc-js takes and gives it. */
export type Message = Record<string, any>;

export interface Request {
  /** Such as `KV.Put`. */
  readonly method: string;
  readonly message: Message;
  /** Whose token it carries, if that user has logged in. */
  readonly user?: string;
  readonly via?: 'grpc' | 'gzip' | 'json';
}

type Drawn = readonly [method: string, message: Message];

/** Small keys are `a` to `l`, with `/0` to `/2` or without. The keys below `m/` are together larger than a page. */
export const MANY = Array.from({ length: 640 }, (_, i) => Buffer.from(`m/${String(i).padStart(3, '0')}`));
const LETTERS = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i', 'j', 'k', 'l'];
const SORT_TARGETS = ['KEY', 'KEY', 'VERSION', 'CREATE', 'MOD', 'VALUE'];
/** Numbers beyond 2^53 are strings. */
const [LEAST, GREATEST] = [String(-(2n ** 63n)), String(2n ** 63n - 1n)];
const LEASES = [1, 2, '7587869141234567891', GREATEST];
/** Permission ranges; the last two are empty. No two begin alike: see "Permissions" in docs/reference/etcd.md. */
const GRANTED = [
  ['a', 'g'],
  ['a/0', '\0'],
  ['b', ''],
  ['c', 'm'],
  ['d/', 'd0'],
  ['g', 'n'],
  ['h', '\0'],
  ['k', 'k'],
  ['l', 'e'],
] as const;
export const USERS = ['ann', 'bob', 'eve'];
export const ROLES = ['red', 'green', 'blue'];

/** Draws requests of etcd's API. Many are refused: revisions lie in the future or are compacted, leases are gone. */
export class RandomRequests {
  readonly #random: Random;
  /** The store's revision at the last response. */
  revision = 1;

  constructor(random: Random) {
    this.#random = random;
  }

  /** Any request that does not wait for another one. */
  next(): Request {
    const draw = this.#random.below(100);
    if (draw < 68) return this.#request(this.#ofKeys());
    if (draw < 82) return this.#request(this.#ofLeases());
    if (draw < 85) return this.#request(['Watch.Watch', { create_request: this.watch() }]);
    return this.#request(draw < 90 ? this.#ofCluster() : this.#ofUsers());
  }

  /** Usually a user; sometimes root, or a caller without a token. */
  user(): string {
    return this.#chance(0.05) ? 'nobody' : this.#random.pick(['root', ...USERS]);
  }

  via(): NonNullable<Request['via']> {
    return this.#random.pick(['grpc', 'grpc', 'grpc', 'gzip', 'json'] as const);
  }

  /** What a watch is created with. */
  watch(): Message {
    const earlier = Math.max(1, this.revision - this.#random.below(40));
    return {
      ...this.#interval(),
      start_revision: this.#random.pick([0, 0, earlier, earlier, earlier, this.revision + 3, -1]),
      filters: ['NOPUT', 'NODELETE'].filter(() => this.#chance(0.2)),
      watch_id: this.#chance(0.3) ? this.#random.pick([1_000, 1_001, -7, GREATEST]) : 0,
      ...{ prev_kv: this.#chance(0.5), fragment: this.#chance(0.5), progress_notify: this.#chance(0.2) },
    };
  }

  permission(): Message {
    const [key, end] = this.#random.pick(GRANTED);
    const interval = { key: Buffer.from(key), range_end: Buffer.from(end) };
    return { permType: this.#random.pick(['READ', 'WRITE', 'READWRITE', 'READWRITE']), ...interval };
  }

  #request([method, message]: Drawn): Request {
    return { method, message, via: this.via() };
  }

  #ofKeys(): Drawn {
    const draw = this.#random.below(100);
    if (draw < 28) return ['KV.Put', { ...this.#put(), ...this.#kept() }];
    if (draw < 52) return ['KV.Range', this.#range()];
    if (draw < 58) return ['KV.RangeStream', { ...this.#range(), ...(this.#chance(0.7) && { sort_order: 'NONE' }) }];
    if (draw < 65) return ['KV.DeleteRange', this.#deletion()];
    if (draw < 98) return ['KV.Txn', this.#txn(this.#chance(0.6), 2)];
    return ['KV.Compact', { revision: this.revision - this.#random.below(30) + 1, physical: this.#chance(0.5) }];
  }

  #ofLeases(): Drawn {
    const ID = this.#random.pick(LEASES);
    const anyId = this.#chance(0.1) ? this.#random.pick([0, -1]) : ID;
    return this.#random.pick<Drawn>([
      ['Lease.LeaseGrant', { ID, TTL: 9_000 }],
      ['Lease.LeaseGrant', { ID, TTL: this.#random.pick([8_000, 9_000_000_000, 9_000_000_001]) }],
      ['Lease.LeaseRevoke', { ID: anyId }],
      ['Lease.LeaseKeepAlive', { ID: anyId }],
      ['Lease.LeaseTimeToLive', { ID: anyId, keys: this.#chance(0.7) }],
      ['Lease.LeaseLeases', {}],
    ]);
  }

  /** The two clusters have different members, so each change of them is one that is refused. */
  #ofCluster(): Drawn {
    return this.#random.pick<Drawn>([
      ['Cluster.MemberList', { linearizable: this.#chance(0.5) }],
      ['Cluster.MemberAdd', { peerURLs: ['no address'] }],
      ['Cluster.MemberRemove', { ID: 7 }],
      ['Cluster.MemberPromote', { ID: 7 }],
      ['Cluster.MemberUpdate', { ID: 7, peerURLs: ['http://127.0.0.1:1'] }],
      ['Maintenance.Status', {}],
      ['Maintenance.Alarm', { action: 'GET' }],
      ['Maintenance.Defragment', {}],
      ['Maintenance.Hash', {}],
      ['Maintenance.HashKV', { revision: this.#random.pick([0, this.#revision(), 2]) }],
    ]);
  }

  /** It leaves the user root alone. */
  #ofUsers(): Drawn {
    const name = this.#chance(0.05) ? '' : this.#random.pick(USERS);
    const role = this.#chance(0.05) ? '' : this.#random.pick(ROLES);
    const password = this.#chance(0.85) ? 'secret' : 'other';
    const perm = this.permission();
    const adding: Drawn[] = [
      ['Auth.Authenticate', { name, password }],
      ['Auth.UserAdd', { name, password, options: { no_password: this.#chance(0.1) } }],
      ['Auth.UserGrantRole', { user: name, role }],
      ['Auth.RoleAdd', { name: role }],
      ['Auth.RoleGrantPermission', { name: role, perm }],
    ];
    if (this.#chance(0.6)) return this.#random.pick(adding);
    return this.#random.pick<Drawn>([
      ['Auth.AuthStatus', {}],
      ['Auth.UserGet', { name }],
      ['Auth.UserList', {}],
      ['Auth.UserDelete', { name }],
      ['Auth.UserChangePassword', { name, password }],
      ['Auth.UserRevokeRole', { name, role }],
      ['Auth.RoleGet', { role }],
      ['Auth.RoleList', {}],
      ['Auth.RoleDelete', { role }],
      ['Auth.RoleRevokePermission', { role, key: perm['key'], range_end: perm['range_end'] }],
    ]);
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

  #revision(): number | string {
    return this.#chance(0.15)
      ? this.#random.pick([-1, -1, LEAST, GREATEST])
      : this.revision + 1 - this.#random.below(12);
  }

  #interval(): Message {
    const draw = this.#random.below(10);
    if (draw < 3) return { key: this.#key() };
    if (draw >= 8) return { key: this.#key(), range_end: Buffer.of(0) };
    const ends = [this.#key(), this.#key()];
    const [key, range_end] = this.#chance(0.9) ? ends.sort((a, b) => a.compare(b)) : ends;
    return { key, range_end };
  }

  #put(): Message {
    const lease = this.#chance(0.1) ? this.#random.pick([-1, ...LEASES]) : 0;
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

  #range(): Message {
    const sort_target = this.#random.pick(SORT_TARGETS);
    const sort_order = this.#random.pick(['NONE', 'ASCEND', 'ASCEND', 'DESCEND', 'DESCEND']);
    const filter = `${this.#random.pick(['min', 'max'])}_${this.#random.pick(['mod', 'create'])}_revision`;
    return {
      ...{ ...this.#interval(), sort_target, sort_order, limit: this.#random.pick([0, 0, 1, 3, 600, -1, GREATEST]) },
      ...{ keys_only: sort_target !== 'VALUE' && this.#chance(0.4), count_only: this.#chance(0.1) },
      serializable: this.#chance(0.5),
      ...(this.#chance(0.2) && { revision: this.#revision() }),
      ...(this.#chance(0.2) && { [filter]: this.#revision() }),
    };
  }

  #compare(): Message {
    const result = this.#random.pick(['EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL']);
    const targets = [
      { target: 'VERSION', version: this.#random.below(4) - 1 },
      { target: 'CREATE', create_revision: this.#random.pick([0, this.#revision()]) },
      { target: 'MOD', mod_revision: this.#revision() },
      { target: 'LEASE', lease: this.#random.pick([-1, 0, ...LEASES]) },
      { target: 'VALUE', value: this.#value() },
    ];
    return { ...this.#interval(), result, ...this.#random.pick(targets) };
  }

  #txn(writes: boolean, depth: number): Message {
    const operation = (): Message => {
      const draw = this.#random.below(10);
      if (draw === 0 && depth > 1) return { request_txn: this.#txn(writes, depth - 1) };
      if (!writes || draw < 5) return { request_range: this.#range() };
      return draw < 9 ? { request_put: this.#put() } : { request_delete_range: this.#deletion() };
    };
    const some = (most: number, one: () => Message): Message[] =>
      Array.from({ length: this.#random.below(most + 1) }, one);
    return { compare: some(2, () => this.#compare()), success: some(4, operation), failure: some(3, operation) };
  }
}
