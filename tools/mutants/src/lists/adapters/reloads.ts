import { mutantsOf, type Mutant } from '../../mutant.js';

const kit = mutantsOf('packages/transport-kit/src');
const ws = mutantsOf('packages/transport-ws/src');
const grpc = mutantsOf('packages/transport-grpc/src');
const node = mutantsOf('packages/node/src');

const RULE = 'a reload replaces each connection that began before it, and no other';

/** Faults of a reload of certificates during a handshake. */
export const RELOADS: readonly Mutant[] = [
  kit('a-reload-misses-a-dial', RULE, 'peer/peer-link', 'this.#dialledIn = this.#context.renewals?.generation;', ''),
  kit(
    'a-reload-misses-an-accepted-connection',
    RULE,
    'security/renewals',
    'this.#accepted.get(security?.remote)?.generation ?? ',
    '',
  ),
  kit(
    'connections-after-a-reload-are-renewed-without-end',
    RULE,
    'security/renewals',
    '{ generation: this.generation }',
    '{ generation: 0 }',
  ),
  ws('a-reload-misses-a-websocket-handshake', RULE, 'own-server', 'context.watchTls?.(this.#tlsServer)', 'void 0'),
  ws(
    'a-reload-misses-a-handshake-on-a-mounted-server',
    RULE,
    'mount/mounted-server',
    'this.#context.watchTls?.(this.#server)',
    'undefined',
  ),
  grpc('a-reload-misses-the-handshake-of-a-grpc-peer', RULE, 'serve/listener', 'context.watchTls?.(listener);', ''),
  grpc('a-reload-misses-the-handshake-of-a-grpc-client', RULE, 'serve/listener', 'this.#renewals.watch(listener);', ''),
  node('a-reload-misses-an-https-handshake', RULE, 'http/server', 'this.#renewals.watch(this.#server)', 'void 0'),
];
