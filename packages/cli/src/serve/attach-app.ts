import type { Monitoring, NodeSecurity } from '@lolraft/node/internal';
import { PermissionDeniedError, type RaftHost, UnauthenticatedError } from '@lolraft/raft-core';
import { nodeNameOf } from '@lolraft/transport-kit';
import { revocationCheck } from '@lolraft/transport-kit/internal';
import type { Logger } from 'pino';
import { HttpAccess, type HttpCaller } from '../http/http-access.js';
import { HttpForwarder } from '../http/http-forwarder.js';
import type { Settings } from '../settings/settings.js';
import type { AppHttp, Composition } from './node-app.js';

interface AttachDeps {
  readonly settings: Settings;
  readonly security: NodeSecurity;
  readonly monitoring: Monitoring;
  readonly log: Logger;
}

/**
 * Gives the app the node's HTTP server, certificates and access policy.
 * @returns The function that undoes that.
 */
export async function attachApp(app: Composition, host: RaftHost, deps: AttachDeps): Promise<() => Promise<void>> {
  const { settings, security, monitoring, log } = deps;
  const { http } = monitoring;
  const requiresCertificate = security.tls?.require === 'everybody';
  const access = new HttpAccess(security.access, settings.tlsNodeName, host.clusterId, requiresCertificate);
  const revocation = revocationCheck(nodeNameOf(security.tls, host.clusterId), host);
  const checkRevocation = (certificate: HttpCaller['certificate']): void => {
    const revoked = revocation(certificate);
    if (revoked !== undefined) throw new UnauthenticatedError(revoked.message);
  };
  const authorize: HttpAccess['authorize'] = (role, caller) => {
    checkRevocation(caller.certificate);
    return access.authorize(role, caller);
  };
  const forwarder = new HttpForwarder(security.tls);
  const appHttp: AppHttp | undefined = http && {
    mount: (routes) => http.mount(routes),
    authorize(role, caller) {
      if (!access.hasPolicy && http.mayBeRebound(caller.headers))
        throw new PermissionDeniedError(
          'a browser may use this node only as localhost or by its IP address: for other names, give it an access file',
        );
      return authorize(role, caller);
    },
    passOn: (url, request) => forwarder.forward(url, request),
  };
  security.onTls((tls) => forwarder.renew(tls));
  security.onAccess((policy) => access.renew(policy));
  const detach = await app.attach?.(host, appHttp, {
    hasPolicy: () => access.hasPolicy,
    authorize,
    checkRevocation,
    checkOwnCalls: (credential) => security.checkOwnCalls(credential),
    tls: security.tls,
    onTls: (renew) => security.onTls(renew),
    warn: (text) => log.warn(text),
  });
  return async () => await detach?.();
}
