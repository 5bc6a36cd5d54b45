import { constants, createPrivateKey, X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import type { ClusterId, PeerIdentity } from '@lolraft/raft-core';
import { InvalidArgumentError, errorMessage, warnOfUnknownOptions } from '@lolraft/raft-core/client/internal';
import {
  createSecureContext,
  TLSSocket,
  type DetailedPeerCertificate,
  type PeerCertificate,
  type SecureContext,
  type SecureContextOptions,
  type TlsOptions as TlsServerOptions,
} from 'node:tls';
import type { ChannelSecurity } from '../connection/channel.js';
import { remoteOf } from '../connection/remote.js';
import { namesOf } from './certificate-names.js';
import { DEFAULT_NODE_NAME, NodeName } from './node-name.js';

/** PEM text or bytes. */
export type Pem = string | Uint8Array;

/** The TLS options of a client. None is needed if a public CA has signed the server's certificate. */
export interface ClientTlsOptions {
  /** The CAs that are trusted to sign the other side's certificate, as PEM. Default: Node's built-in CAs. */
  readonly ca?: Pem | readonly Pem[];
  /** The client's certificate as PEM, for servers that request one. */
  readonly cert?: Pem;
  /** The private key of `cert`, as PEM. */
  readonly key?: Pem;
  /** Decrypts `key`. */
  readonly passphrase?: string;
  /** The name that the server's certificate must carry. Default: the host of its address. */
  readonly servername?: string;
}

/** A node's TLS options, for listening and for dialling its peers. */
export interface TlsOptions extends ClientTlsOptions {
  /** The node's certificate as PEM, for incoming and outgoing connections. It must have the name of `nodeName`. */
  readonly cert: Pem;
  /** The private key of `cert`, as PEM. */
  readonly key: Pem;
  /**
   * Which connections must present a certificate signed by `ca`: `peers` (optional for clients), `everybody`, or
   * `nobody` (TLS only encrypts, which beyond loopback needs `insecure`). Default: `peers`.
   */
  readonly require?: 'peers' | 'everybody' | 'nobody';
  /**
   * The pattern of a node's name in its certificate. Default: `URI:lol://node/{node}`. It must contain `{node}`, may
   * contain `{cluster}` for the cluster id, and may also begin with `DNS:` or `CN:`. A peer needs a certificate with
   * its own name. A certificate that names a node is never treated as a client's.
   */
  readonly nodeName?: string | undefined;
  /**
   * Replaces the `nodeName` check. Returns undefined if the certificate authenticates the peer, and otherwise the
   * reason. Not called for a peer without a certificate if `require` is `nobody`.
   */
  readonly authorizePeer?: (peer: PeerIdentity, certificate: PeerCertificate) => string | undefined;
}

/** The names of the TLS options. Those of a node are included, because a node's options also serve its clients. */
const TLS_OPTIONS = {
  ca: true,
  cert: true,
  key: true,
  passphrase: true,
  servername: true,
  require: true,
  nodeName: true,
  authorizePeer: true,
};

const pem = (value: Pem): string | Buffer => (typeof value === 'string' ? value : Buffer.from(value));

const authorities = ({ ca }: ClientTlsOptions): (string | Buffer)[] | undefined =>
  ca === undefined ? undefined : (Array.isArray(ca) ? (ca as readonly Pem[]) : [ca as Pem]).map(pem);

export const pemText = (texts: Pem | readonly Pem[] = []): string => [texts].flat().map(pem).join('\n');

/** The certificates in PEM texts. Skips a malformed one: TLS accepts a file with such a later entry. */
export function certificatesIn(texts: Pem | readonly Pem[] = []): X509Certificate[] {
  const blocks = pemText(texts).match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g) ?? [];
  return blocks.flatMap((block) => {
    try {
      return new X509Certificate(block);
    } catch {
      return [];
    }
  });
}

/** OpenSSL's trust settings, which follow a certificate: the DER of `{ trust: [serverAuth, clientAuth] }`. */
const TRUSTED_FOR_TLS = '3016301406082b0601050507030106082b06010505070302';

function asTrustAnchor({ raw }: X509Certificate): string {
  const text = Buffer.concat([raw, Buffer.from(TRUSTED_FOR_TLS, 'hex')]).toString('base64');
  const lines = text.replaceAll(/.{1,64}/g, '$&\n');
  return `-----BEGIN TRUSTED CERTIFICATE-----\n${lines}-----END TRUSTED CERTIFICATE-----\n`;
}

/**
 * The options of Node that trust these authorities. By default, OpenSSL ends a chain only at a self-signed one. Node's
 * servers ignore `allowPartialTrustChain`, so an intermediate without its issuer is also marked as trusted.
 */
export function trustOptions(
  texts: Pem | readonly Pem[] | undefined,
): Pick<SecureContextOptions, 'ca' | 'allowPartialTrustChain'> {
  if (texts === undefined) return {};
  const ca = [texts].flat().map(pem);
  const all = certificatesIn(texts);
  // The mark alone makes OpenSSL skip the dates of a marked certificate.
  const anchors = all.filter(
    (each) => each.ca && Date.parse(each.validTo) > Date.now() && !all.some((issuer) => each.checkIssued(issuer)),
  );
  // OpenSSL keeps the first copy of a certificate.
  return anchors.length === 0 ? { ca } : { ca: [...anchors.map(asTrustAnchor), ...ca], allowPartialTrustChain: true };
}

export function credentials(tls: ClientTlsOptions): SecureContextOptions {
  warnOfUnknownOptions<Partial<TlsOptions>>('tls', tls, TLS_OPTIONS);
  return {
    minVersion: 'TLSv1.2',
    // Connections are long-lived. A session ticket would be one more secret, and could outlive its certificate.
    secureOptions: constants.SSL_OP_NO_TICKET,
    ...trustOptions(tls.ca),
    cert: tls.cert === undefined ? undefined : pem(tls.cert),
    key: tls.key === undefined ? undefined : pem(tls.key),
    passphrase: tls.passphrase,
  };
}

/**
 * Node's secure context compares a key with its certificate only if they have the same algorithm. It accepts an RSA key
 * with an EC certificate, and then fails every handshake. Call this once the context has accepted the options.
 * @throws {InvalidArgumentError} if `key` is not the private key of `cert`.
 */
export function checkKeyPair({ cert, key, passphrase }: ClientTlsOptions): void {
  // Deno's parsers take a single PEM block, and a file may hold both the certificate and the key.
  const [leaf] = certificatesIn(cert);
  const [block] = /-----BEGIN ([A-Z ]*PRIVATE KEY)-----.*?-----END \1-----/s.exec(pemText(key)) ?? [];
  if (leaf === undefined || block === undefined) return;
  if (!leaf.checkPrivateKey(createPrivateKey({ key: block, passphrase })))
    throw new InvalidArgumentError('the key does not belong to the certificate');
}

/** @throws {InvalidArgumentError} if a certificate is malformed, or certificate, key and passphrase do not match. */
function secureContext(tls: ClientTlsOptions): SecureContext {
  try {
    // Node would silently skip an invalid CA, and then trust no certificate.
    for (const ca of authorities(tls) ?? []) new X509Certificate(ca);
    const context = createSecureContext(credentials(tls));
    checkKeyPair(tls);
    return context;
  } catch (error) {
    const hasPath = [tls.ca, tls.cert, tls.key].flat().some((each) => typeof each === 'string' && /\.\w+$/.test(each));
    const advice = hasPath ? '. ca, cert and key take the contents of PEM files, not their paths' : '';
    throw new InvalidArgumentError(`the TLS options are not valid: ${errorMessage(error)}${advice}`);
  }
}

/** @throws {InvalidArgumentError} */
export function nodeNameOf(tls: TlsOptions | undefined, cluster: ClusterId): NodeName {
  return new NodeName(tls?.nodeName ?? DEFAULT_NODE_NAME, cluster);
}

/**
 * Makes a server use these certificates for new connections.
 * @throws {InvalidArgumentError} if they are invalid. The previous ones then stay in use.
 */
export function reloadServer(server: { setSecureContext(options: SecureContextOptions): void }, tls: TlsOptions): void {
  secureContext(tls);
  server.setSecureContext(credentials(tls));
}

export function serverTls(tls: TlsOptions): TlsServerOptions {
  const require = tls.require ?? 'peers';
  return {
    ...credentials(tls),
    requestCert: require !== 'nobody',
    // Clients may connect without a certificate. `peerProblem` checks the peers.
    rejectUnauthorized: require === 'everybody',
  };
}

/**
 * Prepares the TLS settings for dialling. Reuse the result, because parsing certificates is slow.
 * @throws {InvalidArgumentError}
 */
export function dialTls(tls: ClientTlsOptions | undefined): DialTls {
  if (tls === undefined) return {};
  const context = secureContext(tls);
  return tls.servername === undefined
    ? { secureContext: context }
    : { secureContext: context, servername: tls.servername };
}

export interface DialTls {
  readonly secureContext?: SecureContext;
  readonly servername?: string;
}

/** The result of a socket's TLS handshake; undefined for a plain socket. */
export function securityOf(socket: Socket): ChannelSecurity | undefined {
  // The first test spares a plain client the loading of Node's TLS.
  if (!('encrypted' in socket && socket instanceof TLSSocket)) return undefined;
  const certificate = socket.getPeerCertificate();
  return {
    authorized: socket.authorized,
    problem: String(socket.authorizationError),
    // Despite the types, a closed socket gives null.
    certificate: Object.keys({ ...certificate }).length > 0 ? certificate : undefined,
    get expires() {
      return expiryOf(socket);
    },
    get remote() {
      return remoteOf(socket);
    },
  };
}

/** Whether a node with these options accepts a member's certificate in place of a token. */
export function identifiesMembers(tls: TlsOptions | undefined): boolean {
  // `authorizePeer` may refuse a certificate that has a member's name, and it cannot be asked about a client.
  return tls !== undefined && tls.require !== 'nobody' && tls.authorizePeer === undefined;
}

/** What a node would see in a handshake with itself. */
export function ownSecurity(tls: TlsOptions | undefined): ChannelSecurity | undefined {
  if (tls === undefined || tls.require === 'nobody') return undefined;
  return { authorized: true, problem: '', certificate: certificatesIn(tls.cert)[0]?.toLegacyObject() };
}

/** Caches the expiry of each socket's certificates, because reading a chain is slow. */
const expiries = new WeakMap<TLSSocket, number>();

function expiryOf(socket: TLSSocket): number {
  const known = expiries.get(socket);
  if (known !== undefined) return known;
  // Despite the types, a closed socket gives null, and a missing certificate is an empty object.
  const chain = new Set<Partial<DetailedPeerCertificate> | null | undefined>([socket.getCertificate()]);
  if (socket.authorized) chain.add(socket.getPeerCertificate(true));
  for (const certificate of chain) chain.add(certificate?.issuerCertificate);
  const [own = NaN, remote = NaN, ...issuers] = [...chain].map((each) => Date.parse(each?.valid_to ?? ''));
  // If one of the others has expired already, the handshake did not rely on it.
  const others = [own, ...issuers].filter((end) => end > Date.now());
  const expires = Math.min(Number.isNaN(remote) ? Infinity : remote, ...others);
  expiries.set(socket, expires);
  return expires;
}

/** Limit on the characters of certificate names in a refusal message. */
const MAX_SHOWN = 256;

/** The reason if the remote side of a channel is not authenticated as `peer`. */
export function peerProblem(
  tls: TlsOptions | undefined,
  nodes: NodeName,
  security: ChannelSecurity | undefined,
  peer: PeerIdentity,
): string | undefined {
  if (tls === undefined) return undefined;
  const isTrusting = tls.require === 'nobody';
  if (security?.authorized !== true && !isTrusting)
    return `no trusted certificate: ${security?.problem ?? 'there is no TLS'}`;
  const certificate = security?.certificate;
  if (certificate === undefined) return isTrusting ? undefined : 'no certificate';
  if (tls.authorizePeer !== undefined) return tls.authorizePeer(peer, certificate);
  if (isTrusting) return undefined;
  const [names, expected] = [namesOf(certificate), nodes.of(peer.node)];
  if (names.includes(expected)) return undefined;
  const shown = names.length === 0 ? 'nobody' : names.join(', ').slice(0, MAX_SHOWN);
  return `the certificate is for ${shown}, not for ${expected}: issue one for it, or adapt --tls-node-name`;
}

/** The name by which the previous certificate authenticates `node`, if the next one lacks it. */
export function lostNodeName(node: string, previous: TlsOptions, next: TlsOptions): string | undefined {
  if (previous.require === 'nobody') return undefined;
  const namesIn = ({ cert }: TlsOptions): string[] =>
    certificatesIn(cert)
      .slice(0, 1)
      .flatMap((leaf) => namesOf(leaf.toLegacyObject()));
  const pattern = (previous.nodeName ?? DEFAULT_NODE_NAME).replace('{node}', node);
  // A waiting node does not know its cluster id.
  const own = namesIn(previous).filter((name) =>
    [name, name.replaceAll(/[0-9a-f]{32}/g, '{cluster}')].includes(pattern),
  );
  return namesIn(next).some((name) => own.includes(name)) ? undefined : own[0];
}
