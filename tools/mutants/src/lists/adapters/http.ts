import { mutantsOf, type Mutant } from '../../mutant.js';

const kit = mutantsOf('packages/node/src/http');
const health = mutantsOf('packages/node/src/health');
const kvs = mutantsOf('apps/kvs/src/api/http');
const client = mutantsOf('packages/lock-client/src/client');
const OWN_WRITES = 'HTTP: a node shows the writes that it has acknowledged';
const READY = 'readiness: a rolling update waits for a node that cannot serve its shards';
const ROLES = 'HTTP: a caller does what its role allows, as on the Raft port';

/** Faults of what apps serve over HTTP, and of locks that are held for at least some time. */
export const HTTP: readonly Mutant[] = [
  kvs('a-reader-writes-by-a-transaction', ROLES, 'routes', "await requireRole('write');\n  ", ''),
  health('a-node-without-its-replica-is-ready', READY, 'placement', "'the node lacks its replica'", 'undefined'),
  health(
    'a-node-that-is-cut-off-is-ready',
    READY,
    'placement',
    'required.has(id) && isPassed([...own, ...shared])',
    'required.has(id) || isPassed([...own, ...shared])',
  ),
  kvs(
    'pages-of-keys-have-different-revisions',
    'HTTP: all pages of a range are of one revision',
    'group-store',
    'key && { ...range, key, revision }',
    'key && { ...range, key, revision: Math.min(revision, 0) }',
  ),
  kvs(
    'a-shard-write-is-acknowledged-before-the-own-replica-has-it',
    OWN_WRITES,
    'own-writes',
    'replica.status().appliedIndex >= index',
    'replica.status().appliedIndex >= index - 1',
  ),
  kvs(
    'a-local-read-of-a-shard-misses-native-writes',
    OWN_WRITES,
    'own-writes',
    'Math.max(level.minIndex, applied, ',
    'Math.max(level.minIndex, Math.min(0, applied), ',
  ),
  kit(
    'cross-origin-write-is-accepted',
    ROLES,
    'app-call',
    "if (role !== 'read' && isCrossOrigin(request) && request.headers['authorization'] === undefined)",
    "if (role !== 'read' && isCrossOrigin(request) && request.headers['authorization'] === '')",
  ),
  kit(
    'a-rebound-page-is-taken-for-a-program',
    'HTTP: a web page changes nothing by DNS rebinding',
    'rebinding',
    "(headers['sec-fetch-site'] ?? headers.origin) !== undefined",
    "headers['sec-fetch-site'] !== undefined",
  ),
  kit(
    'large-unauthenticated-bodies-are-read',
    'HTTP: an unauthenticated caller costs no memory',
    'responder',
    'const refusal = await route.admit?.(request);',
    'const refusal = bytes < 0 ? await route.admit?.(request) : undefined;',
  ),
  client(
    'lock-is-free-before-its-minimum-hold',
    'locks: nobody else gets a lock within atLeastFor of its grant',
    'sessions/requests',
    'Math.max(0, keptUntil - this.#deps.clock.now());',
    '0;',
  ),
];
