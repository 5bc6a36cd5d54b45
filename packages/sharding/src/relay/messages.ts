import { type AnyRequest, ProtocolError, type ServiceResponse, type StreamItem } from '@lolraft/raft-core';
import { decodeClientFrame, decodeServerFrame, encodeClientFrame, encodeServerFrame } from '@lolraft/raft-wire';

/**
 * The service by which a host relays requests to another host.
 *
 * - `Connect` takes the other host's address. Its only item is the id of a connection, with which it ends.
 * - `Call` and `Stream` take a request for such a connection.
 * - A call that streams both ways has no request whose role the transport could check. So there is one such method for
 *   each role, and `DuplexMethod` names the one for a request. Its first message is the request.
 */
export const RELAY_SERVICE = 'lol.sharding.v1.Relay';

export interface RelayedRequest {
  readonly connection: number;
  readonly request: AnyRequest;
  /** The client's token. The relay sends the request with it, so the other host checks the role too. */
  readonly credential?: string | undefined;
}

/** The timeout and the trace context are those of the call that carries the request. */
export function encodeRequest({ connection, request, credential }: RelayedRequest): Uint8Array {
  const unset = { timeout: undefined, traceparent: undefined };
  return encodeClientFrame([{ type: 'call', id: connection, request, credential, ...unset }]);
}

/** @throws {ProtocolError} */
export function decodeRequest(bytes: Uint8Array): RelayedRequest {
  const [message, ...others] = decodeClientFrame(bytes);
  if (message?.type !== 'call' || others.length > 0) throw new ProtocolError('a relay takes exactly one request');
  return { connection: message.id, request: message.request, credential: message.credential };
}

export function encodeResponse(response: ServiceResponse): Uint8Array {
  return encodeServerFrame([{ type: 'reply', id: 1, response }]);
}

/** @throws {ProtocolError} */
export function decodeResponse(bytes: Uint8Array): ServiceResponse {
  const [message] = decodeServerFrame(bytes);
  if (message?.type !== 'reply') throw new ProtocolError('a relay has sent something other than a response');
  return message.response;
}

export function encodeItem(item: StreamItem): Uint8Array {
  return encodeServerFrame([{ type: 'item', id: 1, item }]);
}

/** @throws {ProtocolError} */
export function decodeItem(bytes: Uint8Array): StreamItem {
  const [message] = decodeServerFrame(bytes);
  if (message?.type !== 'item') throw new ProtocolError('a relay has sent something other than an item of a stream');
  return message.item;
}
