import { encodeMessage } from '@lolraft/proto-kit';
import { type HttpResponse, jsonHttpResponse } from '@lolraft/node';
import { GrpcStatus } from '../../grpc/status.js';
import type { LongMessage } from '../../grpc/contract.js';
import type { Call } from '../../call.js';
import type { NodeMemory, Reservation } from '../../node-memory.js';
import { isLong, sizeOf } from '../../response-size.js';
import { writeChunks } from '../../write-chunks.js';
import type { EtcdMethod } from '../contract.js';
import { EtcdError } from '../errors.js';
import { toJson } from '../gateway/json.js';
import { jsonChunks, pagedMessage } from './paged-encoding.js';
import { viewOf } from './pages.js';
import type { EtcdService } from '../service.js';

/** A response up to this size is encoded at once: it fits a time slice, and a paged message is encoded twice. */
const MAX_UNPAGED_BYTES = 4 * 1024 * 1024;

/** Encodes a response for gRPC, in pages if it is large. @throws {EtcdError} if there is no memory for it. */
export function grpcResponse(
  { memory }: EtcdService,
  method: EtcdMethod,
  response: object,
  call: Call,
): Uint8Array | Promise<LongMessage> {
  if (viewOf(response) === undefined && sizeOf(response, MAX_UNPAGED_BYTES) <= MAX_UNPAGED_BYTES)
    return encodeMessage(method.response, response);
  return pagedMessage(method.responseName, response, reserve(memory, response, call));
}

/** The same as JSON. */
export function jsonResponse(service: EtcdService, method: EtcdMethod, response: object, call: Call): HttpResponse {
  const type = method.responseName;
  if (viewOf(response) === undefined && !isLong(response)) return jsonHttpResponse(toJson(type, response));
  const reservation = reserve(service.memory, response, call);
  return {
    status: 200,
    type: 'application/json',
    body: '',
    stream: (to) => void writeChunks(jsonChunks(type, response), reservation, to, (error) => service.failureOf(error)),
  };
}

/** The reservation also closes the view of the response, if it has one. */
function reserve(memory: NodeMemory, response: object, call: Call): Reservation {
  const view = viewOf(response);
  const reservation = memory.reserve(call, sizeOf(response, memory.budget.share));
  if (reservation === undefined) {
    view?.close();
    // etcd's clients repeat no call with this status, so they do not write twice.
    const text = 'the request was handled, but too many large responses wait for their clients: repeat only a read';
    throw new EtcdError(GrpcStatus.RESOURCE_EXHAUSTED, text);
  }
  if (view === undefined) return reservation;
  const close = (): void => {
    view.close();
    reservation.close();
  };
  return { pause: () => view.pause(), close };
}
