import { mutantsOf, type Mutant } from './mutant.js';

const kit = mutantsOf('packages/health-kit/src/http');
const kvs = mutantsOf('apps/kvs/src/http');
const client = mutantsOf('packages/lock-client/src/client');
const ROLES = 'HTTP: a caller does what its role allows, as on the Raft port';

/** Faults of what apps serve over HTTP, and of locks that are held for at least some time. */
export const HTTP: readonly Mutant[] = [
  kvs('a-reader-writes-by-a-transaction', ROLES, 'routes', "  await needs('write');\n", ''),
  kvs(
    'a-page-of-keys-is-of-its-own-moment',
    'HTTP: all pages of a range are of one revision',
    'group-store',
    'key && { ...range, key, revision }',
    'key && { ...range, key, revision: Math.min(revision, 0) }',
  ),
  kit(
    'a-page-of-another-site-changes-what-it-likes',
    ROLES,
    'app-call',
    "if (role !== 'read' && isCrossOrigin(request) && request.headers['authorization'] === undefined)",
    "if (role !== 'read' && isCrossOrigin(request) && request.headers['authorization'] === '')",
  ),
  kit(
    'large-bodies-of-strangers-are-read',
    'HTTP: a stranger costs no memory',
    'responder',
    'const refusal = await route.admit?.(request);',
    'const refusal = bytes < 0 ? await route.admit?.(request) : undefined;',
  ),
  client(
    'a-lock-is-free-before-its-least-time',
    'locks: nobody else gets a lock within atLeastFor of its grant',
    'requests',
    'return Math.max(0, keptUntil - this.#parts.clock.now());',
    'return Math.max(0, Math.min(0, keptUntil - this.#parts.clock.now()));',
  ),
];
