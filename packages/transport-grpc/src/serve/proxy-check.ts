import { ServerInterceptingCall, type ServerInterceptor } from '@grpc/grpc-js';
import { PermissionDeniedError } from '@lolraft/raft-core';
import { proxyOrigin } from '@lolraft/transport-kit/internal';
import { failureOf } from '../status.js';

/** The health service needs no credential, so a proxy may ask it. */
const HEALTH_PATHS = '/grpc.health.';

/**
 * Applies the rule for ports to each call that has come through a proxy. A refused call never reaches its handler.
 * @param refusalOf why the connection `peer` must be refused for a caller from `origin`, if it must.
 */
export function proxyCheck(refusalOf: (origin: string, peer: string) => string | undefined): ServerInterceptor {
  return ({ path }, call) =>
    new ServerInterceptingCall(call, {
      start: (next) =>
        next({
          onReceiveMetadata(metadata, pass) {
            const origin = path.startsWith(HEALTH_PATHS) ? undefined : proxyOrigin((name) => metadata.get(name)[0]);
            const refusal = origin && refusalOf(origin, call.getPeer());
            if (refusal === undefined) pass(metadata);
            else call.sendStatus(failureOf(new PermissionDeniedError(refusal)));
          },
        }),
    });
}
