import type { PeerCertificate } from 'node:tls';
import { namesOf } from '@lolraft/transport-kit/internal';

const COMMON_NAME = 'CN:';

/** Identifies a caller: a token, or a certificate that names one of etcd's users. */
export type Credential = string | CertifiedUser;

/** The user whose name is the common name in a certificate. */
export class CertifiedUser {
  /** The user's name; empty if the certificate has no common name. */
  readonly name: string;
  /** When the certificate expires (milliseconds since 1970). A connection may outlive it. */
  readonly expiresAt: number;

  constructor(certificate: PeerCertificate) {
    this.name =
      namesOf(certificate)
        .find((name) => name.startsWith(COMMON_NAME))
        ?.slice(COMMON_NAME.length) ?? '';
    this.expiresAt = Date.parse(certificate.valid_to);
  }
}

export function tokenOf(credential: Credential | undefined): string | undefined {
  return typeof credential === 'string' ? credential : undefined;
}
