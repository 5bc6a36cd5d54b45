import { listenAddress } from '@lolraft/node/internal';
import { type DataPort, hostOf, portAccess, parseListen } from '@lolraft/transport-kit/internal';
import type { Settings } from '../settings/settings.js';
import type { AppPorts, NodeApp } from './node-app.js';

/** A port on which `serve` serves data. `app` is the port of `AppPorts.own`. */
export interface ServedPort extends DataPort {
  readonly kind: 'node' | 'httpApi' | 'app';
}

/** What kvs and lock call the settings that the rule for ports reads. */
export const FLAGS = {
  tls: '--tls-cert and --tls-key',
  authority: '--tls-ca',
  policy: '--access-file',
  insecure: '--insecure',
};

/**
 * The ports on which a node with these settings serves data. An optional JSON API that the rule refuses is not among
 * them. It reads no file.
 * @throws {InvalidArgumentError} if an address is invalid.
 */
export function dataPortsOf<Own extends object>(app: NodeApp<Own>, settings: Settings & Own): ServedPort[] {
  const { httpApi = 'optional', httpMembers, own }: AppPorts = app.ports?.(settings) ?? {};
  const { id, listen, advertise, httpListen, httpTls, tlsCert, tlsCa, tlsRequire, accessFile } = settings;
  const shared = {
    tls: tlsCert === undefined ? undefined : { ca: tlsCa, require: tlsRequire },
    hasPolicy: accessFile !== undefined,
    acceptsPeers: false,
    insecure: settings.insecure === true,
    optionNames: FLAGS,
  };
  const hosts = hostsOf(parseListen(listen), advertise);
  const ports: ServedPort[] = [{ ...shared, kind: 'node', name: "the node's port", hosts, acceptsPeers: true }];
  if (httpListen !== undefined && httpApi !== 'off') {
    const port: ServedPort = {
      ...shared,
      kind: 'httpApi',
      name: 'the JSON API',
      hosts: hostsOf(listenAddress(httpListen), httpMembers?.get(id)),
      tls: httpTls === 'off' ? undefined : shared.tls,
      optionNames: { ...FLAGS, tls: tlsCert === undefined ? `--http-tls server, ${FLAGS.tls}` : '--http-tls server' },
    };
    if (httpApi === 'required' || portAccess(port).type !== 'refused') ports.push(port);
  }
  if (own !== undefined) {
    const { certFile, trustedCaFile } = app.portFiles?.(settings) ?? {};
    const ownTls = { tls: { ca: trustedCaFile }, optionNames: { ...FLAGS, authority: '--trusted-ca-file' } };
    ports.push({
      ...shared,
      ...(certFile !== undefined && ownTls),
      kind: 'app',
      name: own.name,
      hosts: hostsOf(listenAddress(own.listen), own.advertise),
    });
  }
  return ports;
}

/** Whether the node serves this port only to callers with a certificate, because it has no access file. */
export function needsCertificate(ports: readonly ServedPort[], kind: ServedPort['kind']): boolean {
  return ports.some((port) => port.kind === kind && portAccess(port).type === 'needsCertificate');
}

/** Like `needsCertificate`, but also for a port on loopback, where only the callers of a proxy need one. */
export function mayNeedCertificate(ports: readonly ServedPort[], kind: ServedPort['kind']): boolean {
  // The rule for ports treats any host that is not loopback alike.
  return needsCertificate(
    ports.map((port) => ({ ...port, hosts: ['a proxy'] })),
    kind,
  );
}

function hostsOf({ host }: { readonly host: string }, advertise: string | undefined): string[] {
  return advertise === undefined ? [host] : [host, hostOf(advertise)];
}
