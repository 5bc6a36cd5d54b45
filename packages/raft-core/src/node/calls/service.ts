import { onAbort } from '../../internal/abort.js';
import { ClosedError, InternalError, RaftError } from '../../model/errors.js';
import { DEFAULT_GROUP, type GroupId } from '../../model/ids.js';
import type {
  ErasureStep,
  HostCondition,
  InvokeDuplexRequest,
  InvokeItem,
  QueryRequest,
  ServiceRequest,
  ServiceResponse,
  StreamItem,
  StreamRequest,
  ToLeader,
  WatchStatusRequest,
  WriteRequest,
} from '../../model/service.js';
import type { RaftApp } from '../../ports/app.js';
import { settleEnd } from '../../ports/call-handler.js';
import type { Clock } from '../../ports/clock.js';
import type { CallContext, ResponseEnd } from '../../ports/transport.js';
import { isRefusal } from '../app/refusals.js';
import type { Events, HostEvents } from '../events.js';
import { keepState } from '../group/keep-state.js';
import type { GroupDriver } from '../group/group-driver.js';
import type { RaftGroup } from '../group/group.js';
import type { CopyGuard } from '../host/copy-guard.js';
import { termWatch, type TermWatch } from './leader-streams.js';
import type { Mounts } from './mounts.js';
import type { WriteCaller, WriteResult } from '../group/proposals.js';
import type { ReadCaller, ReadResult } from '../group/read-queue.js';
import { requireDefaultGroup } from './other-groups.js';
import { callWhileStarting, streamWhileStarting } from './starting-host.js';
import { errorMessage } from '../../internal/error-message.js';
import { Erasure } from '../group/erasure.js';

const MIN_INTERVAL = 50;
const MAX_INTERVAL = 60_000;

/**
 * Serves client requests from any transport. The transport enforces the deadlines and signals of unary calls: it stops
 * waiting, and the call's outcome is then unknown.
 */
export class Service {
  readonly #group: (id: GroupId) => RaftGroup;
  readonly #driver: (id: GroupId) => GroupDriver;
  readonly #events: Events<HostEvents>;
  readonly #clock: Clock;
  readonly #isClosed: () => boolean;
  readonly #mounts: () => Mounts;
  readonly #condition: (group: GroupId) => HostCondition;
  readonly #groups: () => ReadonlyMap<GroupId, RaftGroup>;
  /** Runs the host's step of an erasure. Resolves with false if the storage does not support that. */
  readonly #eraseStorage: () => Promise<boolean>;
  readonly #checkSnapshots: () => Promise<void>;
  readonly #guard: CopyGuard;

  constructor(
    group: (id: GroupId) => RaftGroup,
    driver: (id: GroupId) => GroupDriver,
    events: Events<HostEvents>,
    clock: Clock,
    isClosed: () => boolean,
    mounts: () => Mounts,
    condition: (group: GroupId) => HostCondition,
    groups: () => ReadonlyMap<GroupId, RaftGroup>,
    eraseStorage: () => Promise<boolean>,
    checkSnapshots: () => Promise<void>,
    guard: CopyGuard,
  ) {
    this.#guard = guard;
    this.#checkSnapshots = checkSnapshots;
    this.#eraseStorage = eraseStorage;
    this.#groups = groups;
    this.#condition = condition;
    this.#mounts = mounts;
    this.#group = (id) => mounts().findGroup(group, id);
    this.#driver = (id) => mounts().findGroup(driver, id);
    this.#events = events;
    this.#clock = clock;
    this.#isClosed = isClosed;
  }

  /** See `CallResponder`. Writes and queries are the hot path, and allocate no promise. */
  handle(request: ServiceRequest, context: CallContext, caller: ResponseEnd): void {
    const end = this.#mounts().isStarting ? callWhileStarting(caller) : caller;
    try {
      this.#guard.check();
      if (request.type === 'write') {
        const { app, writes, failure } = this.#driver(request.group);
        const { session, sequence, window, payload, acknowledge = 'apply' } = request;
        writes.write(payload, { session, sequence, window, acknowledge }, failure, context, new Writer(app, end));
      } else if (request.type === 'query') {
        const { reads, failure } = this.#driver(request.group);
        const options = { level: request.level, timeout: context.remaining };
        reads.read(request.payload, options, failure, new Reader(context, end));
      } else settleEnd(this.#call(request, context), end);
    } catch (error) {
      end.reject(error instanceof Error ? error : new InternalError(String(error)));
    }
  }

  /** Serves a unary call. Not async: a suspended function would retain the request and its frame until the end. */
  #call(request: Exclude<ServiceRequest, WriteRequest | QueryRequest>, context: CallContext): Promise<ServiceResponse> {
    if (request.type === 'invoke') return this.#mounts().call(request, context);
    if (request.type === 'takeSnapshot' && request.erase !== undefined)
      return this.#erase(request.erase, request.group, context.signal);
    if (request.type === 'status' && request.group === DEFAULT_GROUP) requireDefaultGroup(this.#groups());
    const group = this.#group(request.group);
    switch (request.type) {
      case 'session': {
        const { operation, session, acknowledged } = request;
        return group
          .session(operation, session, { acknowledged }, context)
          .then((info) => ({ type: 'session', ...info }));
      }
      case 'status':
        if (request.checkSnapshots === true)
          return this.#checkSnapshots().then(() => this.#call({ type: 'status', group: request.group }, context));
        return Promise.resolve({
          type: 'status',
          status: { ...this.#guard.shown(group.status()), ...this.#condition(request.group) },
        });
      case 'changeMembership': {
        const { changes, expected, force, addReplica } = request;
        const caller = { timeout: context.remaining, signal: context.signal };
        if (addReplica !== undefined)
          return group
            .addReplica(addReplica, { ...caller, after: addReplica.after }, context)
            .then(({ index, replica }) => ({ type: 'changeMembership', index, replica }));
        return group
          .changeMembership(changes, { ...caller, expected, force }, context)
          .then(({ index }) => ({ type: 'changeMembership', index }));
      }
      case 'transferLeadership':
        if (request.keep === true)
          return Promise.resolve({ type: request.type, ...keepState(this.#driver(request.group), request.target) });
        return group
          .transferLeadership(request.target, { timeout: context.remaining }, context)
          .then(({ leader, term }) => ({ type: 'transferLeadership', leader, term }));
      case 'tune':
        return group
          .tune(request.settings, { expected: request.expected, timeout: context.remaining })
          .then((settings) => ({ type: 'tune', settings }));
      case 'raiseClusterVersion':
        return group
          .raiseClusterVersion(request.version, { expected: request.expected, timeout: context.remaining })
          .then(({ index }) => ({ type: 'raiseClusterVersion', index }));
      case 'takeSnapshot':
        return (request.compact === true ? group.compact() : group.takeSnapshot()).then(({ index, size }) => ({
          type: 'takeSnapshot',
          index,
          size,
        }));
    }
  }

  async #erase(step: ErasureStep, id: GroupId, signal: AbortSignal): Promise<ServiceResponse> {
    // A host whose replicas have all left still has their entries.
    const erasure = step === 'host' ? undefined : new Erasure(this.#group(id), this.#driver(id), signal);
    try {
      // All steps share one response. Only a leader of 0.4.0 or before sends false for its step.
      const inGroup = step === 'leader' ? erasure?.prepare().then(() => true) : erasure?.eraseReplica();
      const erased = await (inGroup ?? this.#eraseStorage());
      return { type: 'takeSnapshot', index: 0, size: 0, erased };
    } catch (cause) {
      // The client must not repeat an erasure, which is long work, by itself, or take it to another node.
      throw new RaftError('UNAVAILABLE', errorMessage(cause), { cause, retryable: false });
    }
  }

  stream(request: StreamRequest, context: CallContext): AsyncIterable<StreamItem> {
    return this.#open(() => this.#stream(request, context));
  }

  #open<T>(open: () => AsyncIterable<T>): AsyncIterable<T> {
    this.#guard.check();
    return this.#mounts().isStarting ? streamWhileStarting(open) : open();
  }

  #stream(request: StreamRequest, context: CallContext): AsyncIterable<StreamItem> {
    switch (request.type) {
      case 'watchStatus':
        return this.#watch(request, context);
      case 'readSnapshot':
        return this.#group(request.group).readSnapshot(context.signal);
      case 'invokeStream':
        return this.#mounts().stream(request, context, this.#termOf(request.toLeader));
    }
  }

  #termOf(toLeader: ToLeader | undefined): TermWatch | undefined {
    return toLeader && termWatch(this.#group(toLeader.group), this.#events, toLeader.standIn);
  }

  duplex(
    request: InvokeDuplexRequest,
    messages: AsyncIterable<Uint8Array>,
    context: CallContext,
  ): AsyncIterable<InvokeItem> {
    return this.#open(() => this.#mounts().duplex(request, messages, context, this.#termOf(request.toLeader)));
  }

  /** The status now, whenever it changes, and once per interval. Only the newest is kept for a slow reader. */
  async *#watch(request: WatchStatusRequest, context: CallContext): AsyncGenerator<StreamItem> {
    const group = this.#group(request.group);
    const interval = Math.min(Math.max(request.interval, MIN_INTERVAL), MAX_INTERVAL);
    let wake: (() => void) | undefined;
    let changed = false;
    const notify = (): void => {
      changed = true;
      wake?.();
    };
    const unsubscribers = [
      this.#events.on('state', (event) => {
        if (event.group === group.id) notify();
      }),
      this.#events.on('configuration', (event) => {
        if (event.group === group.id) notify();
      }),
      this.#events.on('stopped', (event) => {
        if (event.group === group.id) notify();
      }),
      this.#events.on('groupChanged', (event) => {
        if (event.group === group.id) notify();
      }),
    ];
    const { signal } = context;
    const stopListening = onAbort(signal, notify);
    try {
      while (!signal.aborted) {
        if (this.#isClosed()) throw new ClosedError('the node');
        // The group was restarted. The client must watch again to follow the new instance.
        if (this.#group(group.id) !== group) throw new ClosedError(`group ${group.id}`);
        this.#guard.check();
        changed = false;
        yield { type: 'status', status: this.#guard.shown(group.status()) };
        const timer = this.#clock.setTimer(interval, notify);
        await new Promise<void>((resolve) => {
          wake = resolve;
          // Send at once if the status changed while the reader was busy.
          if (changed || signal.aborted) resolve();
        });
        wake = undefined;
        timer.cancel();
      }
    } finally {
      stopListening();
      for (const unsubscribe of unsubscribers) unsubscribe();
    }
  }
}

/** A client that waits for a write. */
class Writer implements WriteCaller {
  readonly #app: RaftApp;
  readonly #end: ResponseEnd;

  constructor(app: RaftApp, end: ResponseEnd) {
    this.#app = app;
    this.#end = end;
  }

  resolve({ index, value }: WriteResult<Uint8Array | undefined>): void {
    if (isRefusal(this.#app, value)) this.#end.resolve({ type: 'write', index, value, refused: true });
    else this.#end.resolve({ type: 'write', index, value });
  }

  reject(error: RaftError): void {
    this.#end.reject(error);
  }
}

/** A client that waits for a read. */
class Reader implements ReadCaller {
  readonly #context: CallContext;
  readonly #end: ResponseEnd;

  constructor(context: CallContext, end: ResponseEnd) {
    this.#context = context;
    this.#end = end;
  }

  get signal(): AbortSignal {
    return this.#context.signal;
  }

  room(): Promise<void> | undefined {
    return this.#context.room?.();
  }

  resolve({ index, value }: ReadResult): void {
    this.#end.resolve({ type: 'query', index, value });
  }

  reject(error: RaftError): void {
    this.#end.reject(error);
  }
}
