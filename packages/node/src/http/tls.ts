import { InvalidArgumentError } from '@lolraft/raft-core';
import { constants } from 'node:crypto';
import { createSecureContext, type SecureContextOptions } from 'node:tls';
import { errorMessage } from '@lolraft/raft-core/internal';
import { checkKeyPair, trustOptions } from '@lolraft/transport-kit/internal';

/** PEM text or bytes. */
export type Pem = string | Uint8Array;

export interface HttpTls {
  readonly cert: Pem;
  readonly key: Pem;
  /** The CAs that sign client certificates. Required with `requireCertificate`. */
  readonly ca?: Pem | readonly Pem[] | undefined;
  /** Whether clients must present a certificate signed by `ca`. Default: false. */
  readonly requireCertificate?: boolean;
  /** Whether to request an optional client certificate. Default: false. */
  readonly requestCertificate?: boolean;
}

const pem = (value: Pem): string | Buffer => (typeof value === 'string' ? value : Buffer.from(value));

/** @throws {InvalidArgumentError} if the certificates cannot be used. */
export function secureOptions({ cert, key, ca, requireCertificate }: HttpTls): SecureContextOptions {
  if (requireCertificate === true && ca === undefined)
    throw new InvalidArgumentError('client certificates require the authority that signs them');
  const options: SecureContextOptions = {
    minVersion: 'TLSv1.2',
    // A resumed session would keep the certificates of an earlier connection.
    secureOptions: constants.SSL_OP_NO_TICKET,
    cert: pem(cert),
    key: pem(key),
    ...trustOptions(ca),
  };
  try {
    createSecureContext(options);
    checkKeyPair({ cert, key });
  } catch (error) {
    throw new InvalidArgumentError(`the TLS options of the HTTP server are not valid: ${errorMessage(error)}`);
  }
  return options;
}
