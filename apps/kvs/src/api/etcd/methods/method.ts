import type { AccessRole } from '@lolraft/raft-core';
import type { EtcdMethod, Handler, MethodDescription } from '../contract.js';
import { proto } from '../wire.js';

/** The protobuf packages of the services outside `etcdserverpb`. */
const PACKAGES: Readonly<Record<string, string>> = { Lock: 'v3lockpb', Election: 'v3electionpb' };

/** The names of the request and response messages. */
export type MessageName = Extract<keyof typeof proto, `${string}Request` | `${string}Response`>;

/** Defines a unary method. The cast trusts that the handler's types match the message names. */
export function method<Q extends object, A extends object>(
  [service, name]: readonly [string, string],
  path: string | undefined,
  [requestName, responseName]: readonly [MessageName, MessageName],
  role: AccessRole | undefined,
  handle: Handler<Q, A>,
): EtcdMethod {
  return {
    ...describe(service, name, path, requestName, responseName),
    role,
    handle: handle as unknown as Handler<object, object>,
  };
}

export function describe(
  service: string,
  name: string,
  path: string | undefined,
  requestName: MessageName,
  responseName: MessageName,
): MethodDescription {
  const types = { request: proto[requestName], response: proto[responseName] };
  return {
    service: `${PACKAGES[service] ?? 'etcdserverpb'}.${service}`,
    name,
    path,
    requestName,
    responseName,
    ...types,
  };
}
