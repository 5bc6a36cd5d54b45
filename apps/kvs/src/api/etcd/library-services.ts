import { EventEmitter } from 'node:events';
import type { MethodDefinition, ServiceDefinition, UntypedServiceImplementation } from '@grpc/grpc-js';
import { GrpcError, GrpcStatus } from '../grpc/status.js';
import type { GrpcResponseSink, GrpcStreamHandler, GrpcStreamMethod } from '../grpc/contract.js';

/** Limit on the requests that are queued while the client has not read earlier responses. */
const MAX_WAITING = 64;

type Method = MethodDefinition<object, object>;
/** A grpc-js handler of any kind. Only unary handlers use the second argument. */
type Handler = (call: LibraryCall, callback: (error: Failure | null, value?: object) => void) => void;

interface Failure {
  readonly code?: GrpcStatus;
  readonly details?: string;
}

/** The part of a grpc-js call that libraries use. Emits `cancelled`, and `data` and `end` for streamed requests. */
interface LibraryCall extends EventEmitter {
  request: object | undefined;
  write(response: object): boolean;
  end(): void;
}

/** Adapts services that were written for grpc-js to methods of a `GrpcServer`. */
export class LibraryServices {
  /** Keyed by path. */
  readonly methods = new Map<string, GrpcStreamMethod>();

  addService(service: ServiceDefinition, implementation: UntypedServiceImplementation): void {
    for (const [name, method] of Object.entries(service)) {
      const handler = implementation[name] ?? implementation[method.originalName ?? name];
      if (handler === undefined) throw new TypeError(`nothing implements ${method.path}`);
      this.methods.set(method.path, {
        open: (_, sink) => adaptHandler(method as Method, handler as unknown as Handler, sink),
      });
    }
  }
}

function adaptHandler(method: Method, handler: Handler, sink: GrpcResponseSink): GrpcStreamHandler {
  const waiting: Uint8Array[] = [];
  let hasCapacity = true;
  let hasInputEnded = false;
  const call: LibraryCall = Object.assign(new EventEmitter(), {
    request: undefined,
    write: (response: object) => (hasCapacity = sink.send(method.responseSerialize(response))),
    end: () => sink.end(),
  });
  const dispatch = (message: Uint8Array): void => {
    const request = decodeRequest(method, message);
    if (method.requestStream) {
      call.emit('data', request);
      return;
    }
    call.request = request;
    handler(call, (error, value) => {
      if (error !== null) {
        sink.fail(new GrpcError(error.code ?? GrpcStatus.UNKNOWN, error.details ?? ''));
      } else {
        call.write(value ?? {});
        call.end();
      }
    });
  };
  const canDispatch = (): boolean => hasCapacity && waiting.length > 0;
  if (method.requestStream) handler(call, () => undefined);
  return {
    receive(message) {
      if (hasCapacity) dispatch(message);
      else if (waiting.length < MAX_WAITING) waiting.push(Uint8Array.from(message));
      else throw new GrpcError(GrpcStatus.RESOURCE_EXHAUSTED, 'too many requests: read the responses first');
    },
    inputEnded() {
      hasInputEnded = true;
      if (waiting.length === 0) call.emit('end');
    },
    drained() {
      hasCapacity = true;
      if (waiting.length === 0) return;
      while (canDispatch()) dispatch(waiting.shift() as Uint8Array);
      if (hasInputEnded && waiting.length === 0) call.emit('end');
    },
    end: () => void call.emit('cancelled'),
  };
}

function decodeRequest(method: Method, message: Uint8Array): object {
  try {
    return method.requestDeserialize(Buffer.from(message));
  } catch (error) {
    throw new GrpcError(GrpcStatus.INVALID_ARGUMENT, `the request of ${method.path} cannot be read: ${String(error)}`);
  }
}
