import { mutantsOf, type Mutant } from './mutant.js';

const kvs = mutantsOf('apps/kvs/src');

const COMPLETE = "etcd's API: a result is complete and right, or an error";

/** Faults of etcd's API in the key-value server. */
export const ETCD: readonly Mutant[] = [
  kvs(
    'a-view-holds-half-a-transaction',
    COMPLETE,
    'etcd/views',
    'visibleRevision !== this.revision',
    'visibleRevision < this.revision',
  ),
  kvs(
    'sorts-share-no-budget',
    'bounds',
    'etcd/views',
    'this.#keys + keys > this.#limits.keys',
    'keys > this.#limits.keys',
  ),
  kvs(
    'a-range-sees-later-writes-of-its-transaction',
    COMPLETE,
    'etcd/txn-response',
    'written.slice(0, writes)',
    'written.slice(0, writes + written.length)',
  ),
  kvs(
    'a-long-range-reads-compacted-history',
    COMPLETE,
    'etcd/long-range',
    'revision < view.store.oldestRevision',
    'revision < 0',
  ),
  kvs(
    'one-serializable-range-makes-a-transaction-local',
    COMPLETE,
    'etcd/requests',
    'operations.every(',
    'operations.some(',
  ),
  kvs(
    'a-sort-sees-only-the-first-page',
    COMPLETE,
    'etcd/range',
    '(!this.needsAll && kvs.length >= this.maxKeys)',
    'kvs.length >= this.maxKeys',
  ),
  kvs(
    'a-follower-acknowledges-what-it-has-not-applied',
    'kvs: a node shows the writes that it has acknowledged',
    'http/applied-write',
    'minIndex: result.index',
    'minIndex: 0',
  ),
];
