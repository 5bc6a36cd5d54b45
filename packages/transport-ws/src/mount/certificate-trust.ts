import type { TlsOptions } from '@lolraft/transport-kit';
import { certificatesIn } from '@lolraft/transport-kit/internal';
import { X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import { type DetailedPeerCertificate, TLSSocket } from 'node:tls';

const MAX_CHAIN_LENGTH = 10;
const OLD_PROTOCOLS: ReadonlySet<unknown> = new Set(['TLSv1', 'TLSv1.1']);

/**
 * Applies the transport's `tls` to a handshake that the user's server has made. That server may trust further
 * authorities, or may have made the handshake before a reload. So a chain that it has accepted must also lead to `ca`.
 */
export class CertificateTrust {
  readonly #authorities: readonly X509Certificate[];
  readonly #isRequired: boolean;

  constructor({ ca, require }: TlsOptions) {
    this.#authorities = require === 'nobody' ? [] : certificatesIn(ca);
    this.#isRequired = require === 'everybody';
  }

  /**
   * Clears `authorized`, which all later checks read, if the transport would not have trusted the certificate.
   * @returns the reason if the transport would have failed the handshake.
   */
  apply(socket: Socket): string | undefined {
    if (!(socket instanceof TLSSocket) || OLD_PROTOCOLS.has(socket.getProtocol()))
      return 'TLS 1.2 or later is required';
    if (socket.authorized && !this.#leadsToAuthority(chainOf(socket)))
      Object.assign(socket, { authorized: false, authorizationError: 'CERT_UNTRUSTED' });
    return this.#isRequired && !socket.authorized ? 'a trusted certificate is required' : undefined;
  }

  #leadsToAuthority([certificate, ...issuers]: readonly X509Certificate[]): boolean {
    if (certificate === undefined || !isCurrent(certificate)) return false;
    const hasSigned = (issuer: X509Certificate): boolean =>
      isCurrent(issuer) && certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
    if (this.#authorities.some((each) => each.raw.equals(certificate.raw) || hasSigned(each))) return true;
    // Node links the chain by names alone, from what the other side has sent.
    const [issuer] = issuers;
    return issuer !== undefined && issuer.ca && hasSigned(issuer) && this.#leadsToAuthority(issuers);
  }
}

function isCurrent({ validFrom, validTo }: X509Certificate): boolean {
  return Date.parse(validFrom) <= Date.now() && Date.now() <= Date.parse(validTo);
}

/** The other side's certificate, then its issuers. */
function chainOf(socket: TLSSocket): X509Certificate[] {
  // Despite the types, a closed socket gives null, and a missing certificate is an empty object.
  const chain = new Set<Partial<DetailedPeerCertificate> | null | undefined>([socket.getPeerCertificate(true)]);
  for (const each of chain) if (chain.size < MAX_CHAIN_LENGTH) chain.add(each?.issuerCertificate);
  return [...chain].flatMap((each) => (each?.raw === undefined ? [] : new X509Certificate(each.raw)));
}
