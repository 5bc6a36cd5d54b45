import { mutantsOf, type Mutant } from '../../mutant.js';

const kit = mutantsOf('packages/transport-kit/src');
const ws = mutantsOf('packages/transport-ws/src');
const grpc = mutantsOf('packages/transport-grpc/src');
const node = mutantsOf('packages/node/src');

const RULE = 'a reload replaces each connection that began before it, and no other';
const KEY_RULE = 'a certificate is used only with its own key';

/** Faults of a reload of certificates during a handshake or a start. */
export const RELOADS: readonly Mutant[] = [
  kit(
    'a-reload-misses-a-dial',
    RULE,
    'peer/peer-link',
    'this.#generation = generation;',
    'this.#generation = this.#context.renewals?.generation ?? generation;',
  ),
  kit('a-peer-is-dialled-without-end-after-a-reload', RULE, 'peer/peer-link', 'this.#generation = generation;', ''),
  kit(
    'a-reload-misses-an-unwatched-connection',
    RULE,
    'peer/peer-link',
    'renew, this.#generation)',
    'renew, session.outgoing ? this.#generation : undefined)',
  ),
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
  ws('the-accepts-of-websockets-are-not-recorded', RULE, 'own-server', 'context.watchTls?.(this.#tlsServer)', 'void 0'),
  ws(
    'the-accepts-of-a-mounted-server-are-not-recorded',
    RULE,
    'mount/mounted-server',
    'this.#context.watchTls?.(this.#server)',
    'undefined',
  ),
  grpc('the-accepts-of-grpc-peers-are-not-recorded', RULE, 'serve/listener', 'context.watchTls?.(listener);', ''),
  grpc('a-reload-misses-the-handshake-of-a-grpc-client', RULE, 'serve/listener', 'this.#renewals.watch(listener);', ''),
  node('a-reload-misses-an-https-handshake', RULE, 'http/server', 'this.#renewals.watch(this.#server)', 'void 0'),
  ws(
    'a-reload-misses-the-server-of-the-user',
    'a reload takes effect whenever it happens',
    'ws-carrier',
    'renewServer(mount.server, previous, tls)',
    'void 0',
  ),
  ws(
    'a-later-transport-does-not-know-the-certificate-of-the-server',
    'a reload takes effect whenever it happens',
    'ws-carrier',
    'trackCertificate(mount.server, tls);',
    'void trackCertificate;',
  ),
  kit('a-transport-takes-a-key-of-another-algorithm', KEY_RULE, 'security/tls', '    checkKeyPair(tls);\n', ''),
  node(
    'https-takes-a-key-of-another-algorithm',
    KEY_RULE,
    'http/tls',
    'checkKeyPair({ cert, key });',
    'void checkKeyPair;',
  ),
  node(
    'a-file-that-changes-during-the-start-is-not-reloaded',
    'a reload takes effect whenever it happens',
    'security/node-security',
    'signatureSync(files) !== this.#signature',
    "this.#signature === ''",
  ),
];
