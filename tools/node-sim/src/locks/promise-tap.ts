import { decodeMessage, proto } from '@lolraft/lock-client';
import { LOCK_SERVICE, sessionHex } from '@lolraft/lock-client/internal';
import type {
  CallOptions,
  ClientConnection,
  ClientTransport,
  ServiceRequest,
  ServiceResponse,
} from '@lolraft/raft-core';
import type { Kernel } from '@lolraft/raft-testkit';
import type { SessionId } from '@lolraft/lock';

/** `sentAt` is in simulated milliseconds. `ttl` is from the response; undefined if that only shows a live session. */
export type Promised = (session: SessionId, sentAt: number, ttl: number | undefined) => void;

/** Wraps a transport to report each session lifetime that the service promises. */
export function tapped(transport: ClientTransport, kernel: Kernel, onPromise: Promised): ClientTransport {
  const call = async (
    connection: ClientConnection,
    request: ServiceRequest,
    options: CallOptions | undefined,
  ): Promise<ServiceResponse> => {
    const sentAt = kernel.now;
    const response = await connection.call(request, options);
    for (const { session, ttl } of promisesOf(request, response)) if (ttl !== 0) onPromise(session, sentAt, ttl);
    return response;
  };
  return {
    connect: async (address, options) => {
      const connection = await transport.connect(address, options);
      return {
        closed: connection.closed,
        close: () => connection.close(),
        stream: (request, terms) => connection.stream(request, terms),
        call: (request, terms) => call(connection, request, terms),
      };
    },
  };
}

interface PromiseOf {
  readonly session: SessionId;
  readonly ttl: number | undefined;
}

const id = (bytes: Uint8Array): SessionId => sessionHex(bytes) as SessionId;

function promisesOf(request: ServiceRequest, response: ServiceResponse): readonly PromiseOf[] {
  if (request.type !== 'invoke' || response.type !== 'invoke' || request.service !== LOCK_SERVICE) return [];
  const { payload, method } = request;
  const { value } = response;
  switch (method) {
    case 'OpenSession': {
      const { session } = decodeMessage('a request', proto.OpenSessionRequest, payload);
      const { ttl } = decodeMessage('a response', proto.OpenSessionResponse, value);
      return [{ session: id(session), ttl }];
    }
    case 'KeepAlive': {
      const { sessions } = decodeMessage('a request', proto.KeepAliveRequest, payload);
      const kept = decodeMessage('a response', proto.KeepAliveResponse, value).sessions;
      return sessions.map((session, i) => ({ session: id(session), ttl: kept[i]?.ttl ?? 0 }));
    }
    // Any other command also renews the session.
    case 'Acquire':
      return [{ session: id(decodeMessage('a request', proto.AcquireRequest, payload).session), ttl: undefined }];
    case 'Release':
      return [{ session: id(decodeMessage('a request', proto.ReleaseRequest, payload).session), ttl: undefined }];
    case 'Submit': {
      const { session } = decodeMessage('a request', proto.SubmitRequest, payload);
      const { results } = decodeMessage('a response', proto.SubmitResponse, value);
      return results.some(({ refusal }) => !refusal) ? [{ session: id(session), ttl: undefined }] : [];
    }
    default:
      return [];
  }
}
