import type { HttpTls } from '@lolraft/node';
import type { Monitoring } from '@lolraft/node/internal';
import { PermissionDeniedError, type RaftHost } from '@lolraft/raft-core';
import type { TlsOptions } from '@lolraft/transport-ws';
import type { Logger } from 'pino';
import type { AnyClientTransport } from '../client/client-transport.js';
import { HttpAccess } from '../http/http-access.js';
import { HttpForwarder } from '../http/http-forwarder.js';
import type { Settings } from '../settings/settings.js';
import type { AppHttp, Composition } from './node-app.js';
import { type ReloadableTransport, type ReloadCallbacks, type Secrets, watchSecrets } from './security.js';

interface AttachDeps {
  readonly settings: Settings;
  readonly secrets: Secrets;
  readonly transport: ReloadableTransport;
  readonly clients: AnyClientTransport;
  readonly monitoring: Monitoring;
  readonly log: Logger;
}

export function httpsOf({ cert, key, ca }: TlsOptions, { httpTls }: Settings): HttpTls {
  return { cert, key, requireCertificate: httpTls === 'mutual', ca };
}

/**
 * Gives the app the node's HTTP server, certificates and access policy, and reloads these when their files change.
 * @returns The function that undoes that.
 */
export async function attachApp(app: Composition, host: RaftHost, deps: AttachDeps): Promise<() => Promise<void>> {
  const { settings, secrets, transport, clients, monitoring, log } = deps;
  const { http } = monitoring;
  const requiresCertificate = secrets.tls?.require === 'everybody';
  const access = new HttpAccess(secrets.access, settings.tlsNodeName, host.clusterId, requiresCertificate);
  const forwarder = new HttpForwarder(secrets.tls);
  const appHttp: AppHttp | undefined = http && {
    mount: (routes) => http.mount(routes),
    authorize(role, caller) {
      if (!access.hasPolicy && http.mayBeRebound(caller.headers))
        throw new PermissionDeniedError(
          'a browser may use this node only as localhost or by its IP address: for other names, give it an access file',
        );
      return access.authorize(role, caller);
    },
    passOn: (url, request) => forwarder.forward(url, request),
  };
  // The transport comes first, because it validates the new values.
  const reloads = {
    tls: [(tls) => transport.reload({ tls }), (tls) => clients.reload(tls), (tls) => forwarder.renew(tls)],
    access: [(policy) => transport.reload({ access: policy }), (policy) => access.renew(policy)],
  } satisfies ReloadCallbacks;
  if (settings.httpTls !== 'off') reloads.tls.push((tls) => http?.renewTls(httpsOf(tls, settings)));
  const detach = await app.attach?.(host, appHttp, {
    hasPolicy: () => access.hasPolicy,
    authorize: (role, caller) => access.authorize(role, caller),
    tls: secrets.tls,
    onTls: (renew) => void reloads.tls.push(renew),
    warn: (text) => log.warn(text),
  });
  let problem: string | undefined;
  monitoring.notes.unshift({ name: 'files', problem: () => problem });
  const watcher = watchSecrets(settings, secrets, reloads, (found) => (problem = found), log);
  return async () => {
    await Promise.all([detach?.(), watcher?.close()]);
  };
}
