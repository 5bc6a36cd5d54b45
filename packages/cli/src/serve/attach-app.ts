import type { Monitoring, NodeSecurity } from '@lolraft/node/internal';
import { PermissionDeniedError, type RaftHost, UnauthenticatedError } from '@lolraft/raft-core';
import { DEFAULT_NODE_NAME, NodeName, nodeNameOf } from '@lolraft/transport-kit';
import { revocationCheck } from '@lolraft/transport-kit/internal';
import type { Logger } from 'pino';
import { HttpAccess, type HttpCaller } from '../http/http-access.js';
import { HttpForwarder } from '../http/http-forwarder.js';
import type { Settings } from '../settings/settings.js';
import type { AppHttp, AppSecurity, Composition } from './node-app.js';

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
  const nodes = new NodeName(settings.tlsNodeName ?? DEFAULT_NODE_NAME, host.clusterId);
  const access = new HttpAccess(security.access, nodes, requiresCertificate);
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
  const appSecurity: AppSecurity = {
    hasPolicy: () => access.hasPolicy,
    authorize,
    checkRevocation,
    checkOwnCalls: (credential) => security.checkOwnCalls(credential),
    tls: security.tls,
    onTls: (renew) => security.onTls(renew),
    warn: (text) => log.warn(text),
  };
  const detach = await app.attach?.(host, appHttp, { ...appSecurity, port: portSecurity(appSecurity, security) });
  return async () => await detach?.();
}

/** The authority of a port with its own certificates names clients of the access policy, and never a node. */
function portSecurity(shared: AppSecurity, security: NodeSecurity): AppSecurity | undefined {
  if (security.portTls === undefined) return undefined;
  const access = new HttpAccess(security.access, undefined);
  security.onAccess((policy) => access.renew(policy));
  return {
    ...shared,
    authorize(role, caller) {
      // The authority may be that of the nodes after all.
      shared.checkRevocation?.(caller.certificate);
      return access.authorize(role, caller);
    },
    tls: security.portTls,
    onTls: (renew) => security.onPortTls(renew),
  };
}
