import { mutantsOf, type Mutant } from './mutant.js';

const kvs = mutantsOf('apps/kvs/src');

const COMPLETE = "etcd's API: a result is complete and right, or an error";
const BOUNDED = "etcd's API: no client can exhaust a node's memory";

/** Faults of etcd's API in the key-value server. */
export const ETCD: readonly Mutant[] = [
  kvs(
    'a-view-holds-half-a-transaction',
    COMPLETE,
    'api/views',
    'visibleRevision !== this.revision',
    'visibleRevision < this.revision',
  ),
  kvs(
    'sorts-share-no-budget',
    BOUNDED,
    'api/views',
    'this.#limits.keys - this.#keys - keys',
    'this.#limits.keys - 0 * this.#keys - keys',
  ),
  kvs('a-connection-takes-all-sorted-keys', BOUNDED, 'api/views', '?? 0) + keys > free', '?? 0) * 0 > free'),
  kvs(
    'a-connection-takes-all-views',
    BOUNDED,
    'api/views',
    'Math.min(views * CONNECTION_SHARE, views - this.#open)',
    'Math.min(views + CONNECTION_SHARE, views - this.#open)',
  ),
  kvs(
    'a-long-response-is-not-counted',
    BOUNDED,
    'api/node-memory',
    'gone.aborted || !account.allows(bytes)',
    'gone.aborted',
  ),
  kvs(
    'a-range-sees-later-writes-of-its-transaction',
    COMPLETE,
    'etcd/long/txn-response',
    'written.slice(0, writes)',
    'written.slice(0, writes + written.length)',
  ),
  kvs(
    'a-long-range-reads-compacted-history',
    COMPLETE,
    'etcd/long/long-range',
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
    'node-app',
    'readYourWrites: true',
    'readYourWrites: false',
  ),
  kvs(
    'a-stream-that-is-not-read-is-read-from',
    BOUNDED,
    'http2/connection',
    'input.isPending && !stream.isWaiting &&',
    'input.isPending &&',
  ),
  kvs(
    'a-request-beyond-the-budget-runs',
    BOUNDED,
    'http2/connection',
    'input.isAtEnd && !input.charge()',
    'input.isAtEnd && !input.isPending',
  ),
  kvs(
    'a-connection-has-no-backpressure',
    BOUNDED,
    'http2/backpressure',
    'this.#waiting.size > 1 &&',
    'this.#waiting.size < 0 &&',
  ),
  kvs(
    'a-connection-takes-more-than-its-share',
    BOUNDED,
    'api/memory-budget',
    'Math.min(this.#budget.share, this.free)',
    'Math.max(this.#budget.share, this.free)',
  ),
  kvs(
    'a-client-may-ignore-its-window',
    BOUNDED,
    'http2/input',
    'if (this.#window < 0)',
    'if (this.#window < -Infinity)',
  ),
  kvs('a-long-request-does-not-wait', BOUNDED, 'http2/connection', '{ bytes, wake }', '{ bytes: 0 * bytes, wake }'),
  kvs('a-bound-ignores-recent-puts', BOUNDED, 'api/response-bounds', '?? 0, recent)', '?? 0, 0 * recent)'),
  kvs(
    'a-late-key-of-a-lease-is-shown-to-anybody',
    "etcd's API: a user reads only the keys of its roles",
    'etcd/leases',
    'now > revision &&',
    'now < revision &&',
  ),
  kvs('a-write-reserves-nothing', BOUNDED, 'http2/stream', 'reserve(this, bytes,', 'reserve(this, 0 * bytes,'),
  kvs(
    'a-websocket-has-no-backpressure',
    BOUNDED,
    'etcd/websocket',
    'output.bytes > BACKPRESSURE_BYTES',
    'output.bytes < -BACKPRESSURE_BYTES',
  ),
  kvs(
    'a-rebound-name-is-an-own-origin',
    "etcd's API: pages of other origins cannot use it",
    'etcd/cors',
    'url.host === host &&',
    'url.host === host ||',
  ),
  kvs('a-slow-reader-times-out', BOUNDED, 'http2/stream', 'this.#stalledChecks = 0;', 'this.#stalledChecks += 0;'),
  kvs(
    'decompressed-bytes-are-not-counted',
    BOUNDED,
    'grpc/gzip-call',
    'this.#keptBytes += bytes.length;',
    'this.#keptBytes += 0;',
  ),
  kvs(
    'a-cut-response-ends-cleanly',
    COMPLETE,
    'http2/http-call',
    '!output.writableFinished',
    'output.writableFinished',
  ),
];
