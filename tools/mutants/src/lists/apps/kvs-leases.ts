import { mutantsOf, type Mutant } from '../../mutant.js';

const kvs = mutantsOf('apps/kvs/src');
const kit = mutantsOf('packages/app/src/parts');
const EARLY = 'kvs: no key of a lease goes before the time promised to its owner';
const TOGETHER = 'kvs: all keys of a lease go at one revision, and no others';
const ALIASES = 'kvs: a 64-bit lease id is shown as it was given, and names no other lease';
const OLD_BUILDS = 'rule 20: nothing is written that a member cannot read';

/** Faults of the key-value server's leases. Faults in tracking their expiry are in `lease-keeping.ts`. */
export const KVS_LEASES: readonly Mutant[] = [
  kvs(
    'an-expiry-of-another-leadership-ends-a-lease',
    EARLY,
    'machine/state/machine',
    'if (term !== position.term) return 0;',
    '',
  ),
  kvs(
    'an-alias-goes-with-its-lease',
    ALIASES,
    'machine/leases/lease-aliases',
    'if (entry.wasUsed) this.set(',
    'if (!entry.wasUsed) this.set(',
  ),
  kvs(
    'an-alias-goes-a-revision-early',
    ALIASES,
    'machine/leases/lease-aliases',
    'oldest[0] >= before',
    'oldest[0] > before',
  ),
  kvs(
    'a-grant-takes-the-id-of-an-ended-alias',
    ALIASES,
    'machine/state/machine',
    '(known !== undefined || leases.has(id))',
    'leases.has(id)',
  ),
  kvs(
    'a-grant-depends-on-its-batch',
    ALIASES,
    'machine/state/machine',
    'if (leases.aliases.get(id) !== undefined) yield*',
    'if (id < 0) yield*',
  ),
  kvs(
    'a-follower-misses-a-collision',
    ALIASES,
    'api/etcd/leases/lease-ids',
    'if (unknown.length > 0) await',
    'if (unknown.length < 0) await',
  ),
  kvs(
    'an-expiry-ends-another-lease-of-the-same-id',
    EARLY,
    'machine/state/machine',
    'if (store.leases.get(id)?.epoch !== epoch) continue;',
    'if (!store.leases.has(id)) continue;',
  ),
  kvs(
    'new-lease-is-not-tracked',
    'kvs: a lease ends if nobody renews it',
    'machine/app',
    'this.#node?.leases.granted(command.id);',
    '{}',
  ),
  kvs(
    'each-key-of-a-lease-goes-at-a-revision-of-its-own',
    TOGETHER,
    'machine/state/store',
    '      this.delete(key);\n      deleted++;',
    '      this.delete(key);\n      this.commit();\n      deleted++;',
  ),
  kvs(
    'a-key-stays-attached-to-a-lease-that-it-has-left',
    TOGETHER,
    'machine/state/store',
    'this.#leases.move(key, current?.lease ?? 0, lease);',
    'this.#leases.move(key, 0, lease);',
  ),
  kvs(
    'a-failed-transaction-moves-keys-to-another-lease',
    TOGETHER,
    'machine/state/store',
    'this.#leases.move(key, current?.lease ?? 0, before.lease);',
    '',
  ),
  kvs(
    'leases-are-written-in-an-older-format',
    OLD_BUILDS,
    'machine/snapshot/encode-state',
    'if (leases.size > 0 || retention.revisions',
    'if (retention.revisions',
  ),
  kvs(
    'used-store-gets-the-retention-of-a-new-one',
    'kvs: a store keeps the retention that it has',
    'service/store-history',
    'if (entries.kind(index) === EntryKind.Command) return false;',
    'if (entries.kind(index) === EntryKind.Command) continue;',
  ),
  kvs(
    'history-is-compacted-early',
    'kvs: history is kept for its retention period',
    'service/store-history',
    'this.#marks[0].at <= before',
    'this.#marks[0].revision > 0',
  ),
  kvs(
    'a-keep-alive-stream-queues-without-a-limit',
    'kvs: a client that does not read takes a bounded amount of memory',
    'api/etcd/leases/lease-renewals',
    'this.#queue.length >= MAX_QUEUED_RENEWALS',
    'this.#queue.length < 0',
  ),
  kvs(
    'a-checkpoint-of-another-term-counts',
    EARLY,
    'machine/leases/apply-checkpoints',
    'command.term !== term',
    'term < 0',
  ),
  kvs(
    'a-checkpoint-hits-the-next-lease-of-its-id',
    EARLY,
    'machine/leases/apply-checkpoints',
    'leases.get(id)?.epoch === epoch',
    'leases.has(id) && epoch >= 0',
  ),
  kvs('a-restored-lease-keeps-its-checkpoint', EARLY, 'machine/leases/leases', 'copy.dropCheckpoints();', ''),
  kit('a-stall-shortens-a-checkpoint', EARLY, 'leases/checkpointer', 'clock + at - now', 'at + this.#offset'),
  kvs('a-client-writes-checkpoints', EARLY, 'machine/app', '&& !this.isOwn(payload)', '&& payload.length === 0'),
  kvs('a-recovered-lease-keeps-its-checkpoint', EARLY, 'machine/state/store', 'this.#leases.dropCheckpoints();', ''),
];
