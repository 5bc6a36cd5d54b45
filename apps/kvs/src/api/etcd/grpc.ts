import type { PeerCertificate } from 'node:tls';
import type { AppSecurity } from '@lolraft/cli/serve';
import { encodeMessage, type MessageType } from '@lolraft/proto-kit';
import { decodeWith } from '@lolraft/proto-kit/internal';
import type { GrpcCaller, GrpcMethod, GrpcStreamMethod } from '../grpc/contract.js';
import { GrpcError, GrpcStatus } from '../grpc/status.js';
import { GrpcServer } from '../grpc/server.js';
import type { Caller, EtcdMethod, EtcdStream } from './contract.js';
import { grpcResponse } from './paging/encode-response.js';
import { etcdError } from './errors.js';
import { isReadOnly } from './methods/requests.js';
import { responseBound } from './response-bound.js';
import type { EtcdService } from './service.js';
import { standardServices } from './standard-services.js';
import { EventsResponse } from './watch/watch-events.js';

/**
 * etcd's API over gRPC, on connections that are already accepted.
 * @param maxRequestBytes Larger messages are rejected before they are read.
 */
export function etcdGrpc(
  service: EtcdService,
  maxRequestBytes: number,
  onFault: (error: unknown) => void,
  { proxyProblem }: Pick<AppSecurity, 'proxyProblem'>,
): GrpcServer {
  const admit = (caller: GrpcCaller): Caller => {
    const problem = proxyProblem?.((name) => caller.headers.get(name), caller);
    if (problem !== undefined) throw new GrpcError(GrpcStatus.PERMISSION_DENIED, problem);
    return new ServedCaller(caller);
  };
  const methods = new Map<string, GrpcMethod | GrpcStreamMethod>(standardServices());
  for (const method of service.methods) methods.set(`/${method.service}/${method.name}`, unary(service, method, admit));
  for (const stream of service.streams)
    methods.set(`/${stream.service}/${stream.name}`, streaming(service, stream, admit));
  return new GrpcServer({
    methods,
    maxRequestBytes,
    memory: service.memory.budget,
    failureOf: (error) => (error instanceof GrpcError ? error : service.failureOf(error)),
    stopped: () => etcdError('stopped'),
    onFault,
  });
}

/**
 * Limits the fields of a request, since a million empty ones would block the node for 0.5 s. The largest transaction
 * has about a third of the limit.
 */
const REQUEST_LIMITS = { maxFields: 50_000 };

/** @throws {ProtocolError} */
function decodeRequest(name: string, type: MessageType<object, object>, bytes: Uint8Array): object {
  return decodeWith(name, bytes, REQUEST_LIMITS, (reader) => type.decode(reader));
}

/** @throws {GrpcError} if the rule for ports refuses the caller. */
type Admit = (caller: GrpcCaller) => Caller;

function unary(service: EtcdService, method: EtcdMethod, admit: Admit): GrpcMethod {
  const { request, requestName } = method;
  return {
    handle: async (message, caller, reserve) => {
      const served = admit(caller);
      const decoded = decodeRequest(requestName, request, message);
      // A range needs no reservation: it has backpressure, or is repeated if its response does not fit.
      const bytes = method.name === 'Range' ? 0 : responseBound(service.memory, method.name, decoded);
      if (bytes > 0) await reserve(bytes);
      const response = await service.handle(method, decoded, served);
      return grpcResponse(service, method, response, caller);
    },
    isRepeatable: (message) =>
      method.name === 'Range' || (method.name === 'Txn' && isReadOnly(decodeRequest(requestName, request, message))),
  };
}

function streaming(service: EtcdService, stream: EtcdStream, admit: Admit): GrpcStreamMethod {
  const { request, response, requestName } = stream;
  return {
    open: (caller, sink) => {
      const send = (message: object): boolean =>
        sink.send(message instanceof EventsResponse ? message.encode() : encodeMessage(response, message));
      const handler = service.open(stream, admit(caller), {
        send,
        pauseIfFull: () => sink.pauseIfFull?.() === true,
        end: () => sink.end(),
        fail: (error) => sink.fail(error),
      });
      return {
        receive: (message) => handler.receive(decodeRequest(requestName, request, message)),
        inputEnded: () => handler.inputEnded?.(),
        drained: () => handler.drained(),
        end: () => handler.end(),
      };
    },
  };
}

/** A gRPC caller. The properties that few methods need are read on demand. */
class ServedCaller implements Caller {
  readonly isCertified = true;
  readonly needsLeader: boolean;
  readonly authorization: string | undefined;
  readonly #caller: GrpcCaller;

  constructor(caller: GrpcCaller) {
    const { headers } = caller;
    const token = headers.get('token');
    this.needsLeader = headers.get('hasleader') === 'true';
    // etcd's clients send the header `token`; others send a bearer token.
    this.authorization = token === undefined ? headers.get('authorization') : `Bearer ${token}`;
    this.#caller = caller;
  }

  get certificate(): PeerCertificate | undefined {
    return this.#caller.certificate;
  }

  get connection(): object {
    return this.#caller.connection;
  }

  get gone(): AbortSignal {
    return this.#caller.gone;
  }
}
