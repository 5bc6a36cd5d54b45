import { EventEmitter } from 'node:events';
import type { MethodDefinition, ServiceDefinition, UntypedServiceImplementation } from '@grpc/grpc-js';
import type { GrpcConversation, GrpcReader, GrpcStreamMethod } from './contract.js';
import { GrpcError, GrpcStatus } from './status.js';

/** Requests that wait until their caller reads the answers to those before. */
const MAX_WAITING = 64;

type Method = MethodDefinition<object, object>;
/** A handler of grpc-js, of whatever kind: the second argument is for those that answer once. */
type Handler = (call: LibraryCall, answer: (error: Failure | null, value?: object) => void) => void;

interface Failure {
  readonly code?: GrpcStatus;
  readonly details?: string;
}

/** As much of a call of grpc-js as libraries use: it emits `data` and `end` if requests come as a stream, and `cancelled`. */
interface LibraryCall extends EventEmitter {
  request: object | undefined;
  write(answer: object): boolean;
  end(): void;
}

/** Services that libraries add to a server of grpc-js, as methods of a `GrpcServer`. */
export class LibraryServices {
  /** By their path. */
  readonly methods = new Map<string, GrpcStreamMethod>();

  addService(service: ServiceDefinition, implementation: UntypedServiceImplementation): void {
    for (const [name, method] of Object.entries(service)) {
      const handler = implementation[name] ?? implementation[method.originalName ?? name];
      if (handler === undefined) throw new TypeError(`nothing implements ${method.path}`);
      this.methods.set(method.path, {
        open: (_, reader) => converse(method as Method, handler as unknown as Handler, reader),
      });
    }
  }
}

function converse(method: Method, handler: Handler, reader: GrpcReader): GrpcConversation {
  const waiting: Uint8Array[] = [];
  let hasCapacity = true;
  let hasHeardAll = false;
  const call: LibraryCall = Object.assign(new EventEmitter(), {
    request: undefined,
    write: (answer: object) => (hasCapacity = reader.send(method.responseSerialize(answer))),
    end: () => reader.end(),
  });
  const take = (message: Uint8Array): void => {
    const request = read(method, message);
    if (method.requestStream) {
      call.emit('data', request);
      return;
    }
    call.request = request;
    handler(call, (error, value) => {
      if (error !== null) {
        reader.fail(new GrpcError(error.code ?? GrpcStatus.UNKNOWN, error.details ?? ''));
      } else {
        call.write(value ?? {});
        call.end();
      }
    });
  };
  const mayTake = (): boolean => hasCapacity && waiting.length > 0;
  if (method.requestStream) handler(call, () => undefined);
  return {
    receive(message) {
      if (hasCapacity) take(message);
      else if (waiting.length < MAX_WAITING) waiting.push(Uint8Array.from(message));
      else throw new GrpcError(GrpcStatus.RESOURCE_EXHAUSTED, 'too many requests: read the answers first');
    },
    heardAll() {
      hasHeardAll = true;
      if (waiting.length === 0) call.emit('end');
    },
    drained() {
      hasCapacity = true;
      if (waiting.length === 0) return;
      while (mayTake()) take(waiting.shift() as Uint8Array);
      if (hasHeardAll && waiting.length === 0) call.emit('end');
    },
    end: () => void call.emit('cancelled'),
  };
}

function read(method: Method, message: Uint8Array): object {
  try {
    return method.requestDeserialize(Buffer.from(message));
  } catch (error) {
    throw new GrpcError(GrpcStatus.INVALID_ARGUMENT, `the request of ${method.path} cannot be read: ${String(error)}`);
  }
}
