import { InvalidArgumentError, type UnaryMethod } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { RaftClient } from '../raft-client.js';

const encode = (value: unknown): Uint8Array => new TextEncoder().encode(JSON.stringify(value ?? null));

function decode(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder().decode(bytes));
  } catch (error) {
    throw new InvalidArgumentError(`an admin message is not JSON: ${errorMessage(error)}`);
  }
}

/** A method for administrators, whose request and response are JSON. */
export function adminMethod<T>(respond: (request: T) => unknown): UnaryMethod {
  return { kind: 'unary', role: 'admin', handle: async (request) => encode(await respond(decode(request) as T)) };
}

export type AdminCaller<Methods extends Record<keyof Methods, (request: never) => unknown>> = <
  M extends keyof Methods & string,
>(
  client: Pick<RaftClient, 'call'>,
  address: string,
  method: M,
  request: Parameters<Methods[M]>[0],
  timeout: number,
) => Promise<ReturnType<Methods[M]>>;

/** Calls such methods at one node. @param once The methods that must not be retried. */
export function adminCaller<Methods extends Record<keyof Methods, (request: never) => unknown>>(
  service: string,
  once: readonly (keyof Methods)[],
): AdminCaller<Methods> {
  return async (client, node, method, request, timeout) => {
    const options = { node, timeout, idempotent: !once.includes(method) };
    return decode(await client.call(service, method, encode(request), options)) as ReturnType<Methods[typeof method]>;
  };
}
