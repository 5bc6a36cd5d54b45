import { type HttpResponse, jsonHttpResponse, type Route } from '@lolraft/node';
import { isAtForeignName, type Monitoring, type NodeSecurity } from '@lolraft/node/internal';
import { PermissionDeniedError, type RaftHost, UnauthenticatedError } from '@lolraft/raft-core';
import { NodeName } from '@lolraft/transport-kit';
import {
  callerProblem,
  DEFAULT_NODE_NAME,
  NEEDS_CERTIFICATE,
  nodeNameOf,
  proxyOrigin,
  revocationCheck,
} from '@lolraft/transport-kit/internal';
import type { Logger } from 'pino';
import { HttpAccess, type HttpCaller } from '../http/http-access.js';
import { HttpForwarder } from '../http/http-forwarder.js';
import { ownNamesOf } from '../http/own-names.js';
import type { Settings } from '../settings/settings.js';
import { needsCertificate, type ServedPort } from './data-ports.js';
import type { AppHttp, AppPorts, AppSecurity, Composition } from './node-app.js';

const NEEDS_MUTUAL_TLS = 'every caller must present a certificate, which needs --http-tls mutual';
const FOREIGN_NAME =
  'without TLS or an access file, this node responds only at its IP address, at localhost, and at the names in its ' +
  'settings: add this name to --http-names';
const NO_API =
  'the JSON API is not served: beyond loopback it needs --http-tls with --access-file or --tls-ca, or else --insecure';

interface AttachDeps {
  readonly settings: Settings;
  readonly ports: readonly ServedPort[];
  readonly appPorts: AppPorts | undefined;
  readonly security: NodeSecurity;
  readonly credential: string | undefined;
  readonly monitoring: Monitoring;
  readonly log: Logger;
}

/**
 * Gives the app the node's HTTP server, certificates and access policy.
 * @returns The function that detaches the app.
 */
export async function attachApp(app: Composition, host: RaftHost, deps: AttachDeps): Promise<() => Promise<void>> {
  const { settings, ports, appPorts, security, credential, monitoring, log } = deps;
  const http = appPorts?.httpApi === 'off' ? undefined : monitoring.http;
  const servesApi = ports.some(({ kind }) => kind === 'httpApi');
  if (http !== undefined && !servesApi) log.info(NO_API);
  const hasPolicy = (): boolean => security.access !== undefined;
  const nodes = new NodeName(settings.tlsNodeName ?? DEFAULT_NODE_NAME, host.clusterId);
  const revocation = revocationCheck(nodeNameOf(security.tls, host.clusterId), host);
  const checkRevocation = (certificate: HttpCaller['certificate']): void => {
    const revoked = revocation(certificate);
    if (revoked !== undefined) throw new UnauthenticatedError(revoked.message);
  };
  const authorizerOf = (kind: ServedPort['kind']): HttpAccess['authorize'] => {
    const bySetting = security.tls?.require === 'everybody' ? NEEDS_MUTUAL_TLS : undefined;
    const access = new HttpAccess(
      security.access,
      nodes,
      needsCertificate(ports, kind) ? NEEDS_CERTIFICATE : bySetting,
    );
    security.onAccess((policy) => access.renew(policy));
    return (role, caller) => {
      checkRevocation(caller.certificate);
      return access.authorize(role, caller);
    };
  };
  const proxyProblem = (
    kind: ServedPort['kind'],
    headerOf: (name: string) => unknown,
    caller: Pick<HttpCaller, 'certificate'>,
  ): string | undefined => {
    const origin = proxyOrigin(headerOf);
    if (origin === undefined) return undefined;
    const port = ports.find((each) => each.kind === kind);
    return port && callerProblem(port, origin, caller.certificate !== undefined);
  };
  const authorizeApi = authorizerOf('httpApi');
  const ownNames = ownNamesOf(settings, appPorts?.httpMembers);
  const forwarder = new HttpForwarder(security.tls);
  const appHttp: AppHttp | undefined = http && {
    mount: (routes) => http.mount(servesApi ? routes : routes.map(withheld)),
    authorize(role, caller) {
      // This prevents DNS rebinding. With TLS the browser checks the name, and with a policy the page has no token.
      if (settings.httpTls === 'off' && !hasPolicy() && isAtForeignName(caller.headers, ownNames))
        throw new PermissionDeniedError(FOREIGN_NAME);
      const problem = proxyProblem('httpApi', (name) => caller.headers[name], caller);
      if (problem !== undefined) throw new PermissionDeniedError(problem);
      return authorizeApi(role, caller);
    },
    passOn: (url, request) => forwarder.forward(url, request),
  };
  security.onTls((tls) => forwarder.renew(tls));
  const appSecurity: AppSecurity = {
    hasPolicy,
    authorize: authorizerOf('app'),
    checkRevocation,
    proxyProblem: (headerOf, caller) => proxyProblem('app', headerOf, caller),
    credential,
    checkOwnCalls: (token) => security.checkOwnCalls(token),
    tls: security.tls,
    onTls: (renew) => security.onTls(renew),
    warn: (text) => log.warn(text),
  };
  const detach = await app.attach?.(host, appHttp, { ...appSecurity, port: portSecurity(appSecurity, security) });
  return async () => await detach?.();
}

/** A route of the same path that only says why the API is not served. */
function withheld(route: Route): Route {
  const body = { code: 'PERMISSION_DENIED', message: NO_API, outcome: 'not_applied', retryable: false };
  const refuse = (): HttpResponse => jsonHttpResponse(body, 403);
  return { ...route, admit: refuse, handle: refuse };
}

/**
 * The authority of a port with its own certificates names clients of the access policy, and never a node. If the port
 * has one, its handshake already demands a certificate.
 */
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
