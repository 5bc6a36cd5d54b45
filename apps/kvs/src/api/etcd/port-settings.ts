import { choice, text, type RawSettings, type Setting } from '@lolraft/cli/serve';
import { InvalidArgumentError } from '@lolraft/raft-core';

/** The TLS settings of etcd's port, with the names and the meaning that they have in etcd. */
export interface PortSettings {
  /** The port's certificate. Default: the port has the TLS settings of the node. */
  readonly certFile?: string | undefined;
  readonly keyFile?: string | undefined;
  /** The authorities of the certificate that each client must present. Default: none is requested. */
  readonly trustedCaFile?: string | undefined;
  /** Whether that certificate identifies the client. Default: no. */
  readonly clientCertAuth?: boolean | undefined;
}

export const PORT_SETTINGS: readonly Setting<keyof PortSettings>[] = [
  {
    key: 'certFile',
    flag: '--cert-file <file>',
    description: "PEM certificate of etcd's port alone (default: the port has the settings of --tls-cert)",
  },
  { key: 'keyFile', flag: '--key-file <file>', description: 'PEM key of --cert-file' },
  {
    key: 'trustedCaFile',
    flag: '--trusted-ca-file <file>',
    description: "with --cert-file: clients of etcd's port need a certificate of these authorities",
  },
  {
    key: 'clientCertAuth',
    flag: '--client-cert-auth <true|false>',
    description: "that certificate identifies a client, as one of etcd's users or in --access-file (default: false)",
  },
];

/** @throws {InvalidArgumentError} also for a setting that would have no effect, since each protects the port. */
export function portSettingsOf(input: RawSettings): PortSettings {
  const [certFile, keyFile] = [text(input, 'certFile'), text(input, 'keyFile')];
  const trustedCaFile = text(input, 'trustedCaFile');
  const clientCertAuth = choice(input, 'clientCertAuth', 'false', ['true', 'false']) === 'true';
  if ((certFile === undefined) !== (keyFile === undefined))
    throw new InvalidArgumentError('certFile and keyFile go together');
  if (clientCertAuth && trustedCaFile === undefined)
    throw new InvalidArgumentError("clientCertAuth needs trustedCaFile, which signs the clients' certificates");
  if (certFile === undefined) {
    if (trustedCaFile !== undefined) throw new InvalidArgumentError('trustedCaFile needs certFile and keyFile');
    return {};
  }
  if (input['etcdListen'] === undefined)
    throw new InvalidArgumentError('certFile needs etcdListen: it is only for that port. The nodes use tlsCert');
  if (trustedCaFile === undefined && choice(input, 'tlsRequire', 'peers', ['peers', 'everybody']) === 'everybody')
    throw new InvalidArgumentError("with certFile, tlsRequire everybody needs trustedCaFile for etcd's clients");
  return { certFile, keyFile, trustedCaFile, clientCertAuth };
}
