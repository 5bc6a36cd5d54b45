import { linkSignal } from '../../internal/abort.js';
import { isBytes } from '../../internal/is-bytes.js';
import { bytesError, copyBytes } from '../../model/copy-bytes.js';
import {
  AbortedError,
  ClosedError,
  GroupNotFoundError,
  InvalidArgumentError,
  MethodNotFoundError,
  OverloadedError,
  type RaftError,
} from '../../model/errors.js';
import { badResponse } from '../app/own-response.js';
import type { GroupId } from '../../model/ids.js';
import { because } from '../../model/reason.js';
import { checkServices, findDuplex, findMethod } from '../../model/service-description.js';
import type {
  InvokeDuplexRequest,
  InvokeItem,
  InvokeRequest,
  InvokeResponse,
  InvokeStreamRequest,
} from '../../model/service.js';
import type { MethodContext, MountedService } from '../../ports/mounted-service.js';
import type { CallContext } from '../../ports/transport.js';
import { abortable } from './abortable.js';
import type { Forwarder } from './forwarder.js';
import { duringTerm, type TermWatch } from './leader-streams.js';

const DEFAULT_MAX_CALLS = 16_384;
/**
 * @limit Calls of one service method that a node forwards at once, so that long-running calls leave capacity for
 * others. A further one gets `NOT_LEADER`.
 */
const MAX_FORWARDED = 4_096;

/** The app's services on one host. Routes each call to its method, and limits concurrent calls. */
export class Mounts {
  readonly services: readonly MountedService[];
  readonly #forwarder: Pick<Forwarder, 'target'> | undefined;
  readonly #open = new Map<string, Set<MethodCall>>();
  readonly #forwarded = new Map<object, number>();
  #isStarting = true;
  #closed = false;

  /** @throws {InvalidArgumentError} if a service has an unusable name or an invalid `maxCalls`. */
  constructor(services: readonly MountedService[], forwarder?: Pick<Forwarder, 'target'>) {
    checkServices(services);
    for (const { name, maxCalls = DEFAULT_MAX_CALLS } of services)
      if (!Number.isSafeInteger(maxCalls) || maxCalls < 1)
        throw new InvalidArgumentError(`maxCalls of ${name} must be an integer above 0, not ${maxCalls}`);
    this.services = services;
    this.#forwarder = forwarder;
  }

  /** See `MountedService.isStarting`. Once false, it stays false. */
  get isStarting(): boolean {
    return (this.#isStarting &&= this.services.some((service) => service.isStarting?.() === true));
  }

  /** Looks up a group. If it is missing because it is deleted, the error says so. */
  findGroup<T>(find: (id: GroupId) => T, id: GroupId): T {
    try {
      return find(id);
    } catch (error) {
      const isMissing = error instanceof GroupNotFoundError;
      if (!isMissing || !this.services.some((service) => service.isGroupDeleted?.(id) === true)) throw error;
      error.message = `group ${id} is deleted`;
      throw because('GROUP_DELETED', error);
    }
  }

  async call(request: InvokeRequest, context: CallContext): Promise<InvokeResponse> {
    const method = findMethod(this.services, request, 'unary');
    if (method === undefined) throw new MethodNotFoundError(request.service, request.method);
    const call = this.#begin(request.service, context);
    try {
      return { type: 'invoke', value: copyBytes(checkedOutput(await method.handle(request.payload, call))) };
    } catch (error) {
      const forward = method.passedOn === true ? this.#forwarder?.target(error, call) : undefined;
      const count = this.#forwarded.get(method) ?? 0;
      if (forward === undefined || count >= MAX_FORWARDED) throw error;
      this.#forwarded.set(method, count + 1);
      try {
        return await forward(request, {});
      } finally {
        this.#forwarded.set(method, (this.#forwarded.get(method) ?? 1) - 1);
      }
    } finally {
      this.#end(request.service, call);
    }
  }

  /** @param term is set if the stream ends with the leader's term. */
  stream(request: InvokeStreamRequest, context: CallContext, term?: TermWatch): AsyncIterable<InvokeItem> {
    const method = findMethod(this.services, request, 'stream');
    if (method === undefined) throw new MethodNotFoundError(request.service, request.method);
    return this.#responses(request.service, context, term, (call) => method.handle(request.payload, call));
  }

  duplex(
    request: InvokeDuplexRequest,
    messages: AsyncIterable<Uint8Array>,
    context: CallContext,
    term?: TermWatch,
  ): AsyncIterable<InvokeItem> {
    const method = findDuplex(this.services, request);
    if (method === undefined) throw new MethodNotFoundError(request.service, request.method);
    // A method that waits for the caller's next message must end when the node closes, which the transport cannot
    // know.
    return this.#responses(request.service, context, term, (call) =>
      method.handle(abortable(messages, call.signal, asError), call),
    );
  }

  #responses(
    service: string,
    context: CallContext,
    term: TermWatch | undefined,
    handle: (call: MethodCall) => AsyncIterable<Uint8Array>,
  ): AsyncIterable<InvokeItem> {
    return { [Symbol.asyncIterator]: () => this.#iterate(service, context, term, handle) };
  }

  /** Iterates a method's responses. It is no generator, whose `return` would wait for a pending item. */
  #iterate(
    service: string,
    context: CallContext,
    term: TermWatch | undefined,
    handle: (call: MethodCall) => AsyncIterable<Uint8Array>,
  ): AsyncIterator<InvokeItem> {
    const call = this.#begin(service, context);
    const end = (): void => this.#end(service, call);
    let source: AsyncIterator<Uint8Array>;
    try {
      const open = (): AsyncIterator<Uint8Array> => handle(call)[Symbol.asyncIterator]();
      source = term === undefined ? open() : duringTerm(term, open, (error) => call.abort(error));
    } catch (error) {
      end();
      throw error;
    }
    return {
      next: async () => {
        try {
          const result = await source.next();
          if (result.done !== true) {
            if (!isBytes(result.value)) await source.return?.();
            return { done: false, value: { type: 'invokeItem', bytes: checkedOutput(result.value) } };
          }
        } catch (error) {
          end();
          throw error;
        }
        end();
        return { done: true, value: undefined };
      },
      return: async () => {
        end();
        await source.return?.();
        return { done: true, value: undefined };
      },
    };
  }

  #begin(service: string, context: CallContext): MethodCall {
    if (this.#closed) throw new ClosedError('the node');
    const limit = this.services.find(({ name }) => name === service)?.maxCalls ?? DEFAULT_MAX_CALLS;
    const open = this.#open.get(service) ?? new Set();
    if (open.size >= limit) throw new OverloadedError(`${limit} calls of ${service} are under way on this node`);
    const call = new MethodCall(context);
    this.#open.set(service, open.add(call));
    return call;
  }

  #end(service: string, call: MethodCall): void {
    call.end();
    this.#open.get(service)?.delete(call);
  }

  /**
   * Aborts all running calls, and refuses new ones.
   * @returns whether any were running.
   */
  close(): boolean {
    this.#closed = true;
    const calls = [...this.#open.values()].flatMap((open) => [...open]);
    for (const call of calls) call.abort(new ClosedError('the node', 'unknown'));
    return calls.length > 0;
  }
}

function asError(reason: unknown): Error {
  return reason instanceof Error ? reason : new AbortedError('unknown', reason);
}

/** The transport's call context, with a signal that also aborts when the node closes or a stream's term ends. */
class MethodCall implements MethodContext {
  readonly #context: CallContext;
  #controller: AbortController | undefined;
  #closed: RaftError | undefined;
  #removeListener: (() => void) | undefined;

  constructor(context: CallContext) {
    this.#context = context;
  }

  get signal(): AbortSignal {
    if (this.#controller === undefined) {
      const controller = new AbortController();
      this.#controller = controller;
      const { signal } = this.#context;
      if (this.#closed !== undefined) controller.abort(this.#closed);
      else this.#removeListener = linkSignal(signal, controller);
    }
    return this.#controller.signal;
  }

  get remaining(): number | undefined {
    return this.#context.remaining;
  }

  get traceparent(): string | undefined {
    return this.#context.traceparent;
  }

  get tracestate(): string | undefined {
    return this.#context.tracestate;
  }

  get credential(): string | undefined {
    return this.#context.credential;
  }

  get forwarded(): boolean {
    return this.#context.forwarded;
  }

  get isLocal(): boolean {
    return this.#context.isLocal === true;
  }

  get remote(): string | undefined {
    return this.#context.remote;
  }

  room(): Promise<void> | undefined {
    return this.#context.room?.();
  }

  abort(reason: RaftError): void {
    this.#closed ??= reason;
    this.#controller?.abort(reason);
  }

  end(): void {
    this.#removeListener?.();
  }
}

/** @throws {AppError} if a method has produced something else than bytes. It may have had its effect. */
function checkedOutput(bytes: Uint8Array): Uint8Array {
  const error = bytesError(bytes, "the response of a service's method");
  if (error !== undefined) throw badResponse(error.message);
  return bytes;
}
