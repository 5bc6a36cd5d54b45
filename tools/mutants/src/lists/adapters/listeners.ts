import { mutantsOf, type Mutant } from '../../mutant.js';

const ws = mutantsOf('packages/transport-ws/src');
const grpc = mutantsOf('packages/transport-grpc/src');

/** Faults of a transport on its user's server, and of the windows and timers of the gRPC server. */
export const LISTENERS: readonly Mutant[] = [
  ws(
    'a-mounted-transport-trusts-all-authorities-of-its-server',
    'only `tls.ca` admits a peer',
    'mount/certificate-trust',
    'socket.authorized && !this.#leadsToAuthority(chainOf(socket))',
    '!socket.authorized && !this.#leadsToAuthority(chainOf(socket))',
  ),
  ws(
    'a-mounted-transport-knows-its-authority-by-name',
    'only `tls.ca` admits a peer',
    'mount/certificate-trust',
    ' && certificate.verify(issuer.publicKey)',
    '',
  ),
  ws(
    'a-mounted-transport-requires-no-certificate',
    '`require` holds on every server',
    'mount/certificate-trust',
    "require === 'everybody'",
    'false',
  ),
  ws(
    'a-mounted-transport-keeps-its-old-authorities',
    'a reload withdraws trust',
    'mount/mounted-server',
    'this.#trust = new CertificateTrust(tls);',
    'this.#trust ??= new CertificateTrust(tls);',
  ),
  ws(
    'a-mounted-transport-has-no-handshake-timeout',
    'limits hold on every server',
    'mount/mounted-server',
    'this.#events.onConnection(socket);',
    '',
  ),
  grpc(
    'paused-streams-keep-their-windows',
    'no client can exhaust the memory of a node',
    'serve/receive-window',
    'this.#pausedBytes > 2 * windowBytes || ',
    '',
  ),
  grpc(
    'peers-have-the-window-of-clients',
    'only maxInflightBytes limits replication',
    'serve/receive-window',
    'this.#setStreamWindow(peerWindowBytes);',
    '',
  ),
  grpc(
    'a-slow-request-over-grpc-is-refused',
    'a connection that moves bytes is alive',
    'serve/arriving-requests',
    'isLate(now, this.#progress)',
    'isLate(now, Math.sign(this.#progress))',
  ),
];
