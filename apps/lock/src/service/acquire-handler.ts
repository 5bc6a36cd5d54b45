import type { Leadership } from '@lolraft/app/parts';
import type { proto } from '@lolraft/lock-client';
import { type Clock, InternalError, type MethodContext } from '@lolraft/raft-core';
import type {
  Acquire,
  AcquireResult,
  CancelResult,
  LeaveResult,
  LockApp,
  RequestId,
  SessionId,
} from '../machine/index.js';
import type { Commands } from './commands.js';
import { knownResults } from './known-results.js';
import { rejectionError, type Rejection } from './messages/errors.js';
import { sessionOf, wantOf } from './messages/requests.js';
import type { Tally } from './metrics/tally.js';
import type { SessionKeeper } from './sessions/session-keeper.js';
import type { RequestState, WaitRegistry } from './waiting/wait-registry.js';

export interface AcquireHandlerDeps {
  readonly clock: Clock;
  readonly app: Pick<LockApp, 'decided' | 'store'>;
  readonly commands: Commands;
  readonly leadership: Leadership;
  readonly keeper: SessionKeeper;
  readonly room: WaitRegistry;
  readonly tally: Tally;
}

/**
 * How a call waits. `for`: up to `milliseconds`, which may be 0. `open`: until the caller aborts. `queue`: the call
 * returns immediately and the request stays queued.
 */
type WaitMode = { readonly type: 'for'; readonly milliseconds: number } | { readonly type: 'open' | 'queue' };

function waitModeOf({ waitFor, waitOpen, queue }: proto.AcquireRequest): WaitMode {
  if (waitOpen === true) return { type: 'open' };
  if (queue === true) return { type: 'queue' };
  return { type: 'for', milliseconds: waitFor ?? 0 };
}

/** Handles the blocking methods, Acquire and Leave. */
export class AcquireHandler {
  readonly #deps: AcquireHandlerDeps;

  constructor(deps: AcquireHandlerDeps) {
    this.#deps = deps;
  }

  async acquire(request: proto.AcquireRequest, context: MethodContext): Promise<proto.AcquireResponse.$Properties> {
    const { clock, room: waits } = this.#deps;
    const startedAt = clock.now();
    const waitMode = waitModeOf(request);
    const mayWait = waitMode.type === 'open' || (waitMode.type === 'for' && waitMode.milliseconds > 0);
    const command: Acquire = {
      type: 'acquire',
      session: sessionOf(request.session),
      request: request.request as RequestId,
      floor: request.floor,
      name: request.name,
      want: wantOf(request.want),
      wait: mayWait || waitMode.type === 'queue',
    };
    using reservation = mayWait ? waits.reserve() : undefined;
    const result = await this.#run(command, context, waitMode);
    if (result.type !== 'queued') return toAcquireResponse(result, waitMode);
    if (waitMode.type === 'queue') return { position: result.position };
    if (!mayWait) return toAcquireResponse(await this.withdraw(command.session, command.request), waitMode);
    const until = waitMode.type === 'for' ? startedAt + waitMode.milliseconds : undefined;
    const state = await this.#wait(command, until, context, reservation);
    if (state.type === 'granted') this.#deps.tally.waits.observe((clock.now() - startedAt) / 1_000);
    return toAcquireResponse(state, waitMode);
  }

  /**
   * A request with a wait limit must be withdrawn at its deadline, so its command is awaited even if the caller
   * aborts.
   */
  async #run(command: Acquire, context: MethodContext, waitMode: WaitMode): Promise<AcquireResult> {
    const { commands, keeper } = this.#deps;
    const [known] = await knownResults(this.#deps, command.session, [command]);
    if (known !== undefined) return known;
    return commands.runFor(keeper, command, waitMode.type === 'for' && waitMode.milliseconds > 0 ? {} : context);
  }

  async #wait(
    { session, request }: { readonly session: SessionId; readonly request: RequestId },
    until: number | undefined,
    { signal }: MethodContext,
    reservation: Disposable | undefined,
  ): Promise<RequestState> {
    reservation?.[Symbol.dispose]();
    // Leadership may already have been lost, in which case no later event would fail this wait.
    this.#deps.leadership.require();
    return this.#deps.room.wait(session, request, { until, signal });
  }

  /** Removes a request from its queue, if it is still waiting. */
  async withdraw(session: SessionId, request: RequestId): Promise<CancelResult> {
    const result = await this.#deps.commands.run({ type: 'cancel', session, request, floor: 0 });
    this.#deps.keeper.wasOwn(session);
    return result;
  }

  async leave(request: proto.LeaveRequest, context: MethodContext): Promise<proto.LeaveResponse.$Properties> {
    const { commands, keeper, room: waits } = this.#deps;
    const command = {
      type: 'leave',
      session: sessionOf(request.session),
      request: request.request as RequestId,
      floor: request.floor,
      name: request.name,
    } as const;
    using reservation = waits.reserve();
    const result = await commands.runFor(keeper, command, context);
    return toLeaveResponse(
      result.type === 'queued' ? await this.#wait(command, undefined, context, reservation) : result,
    );
  }
}

function toAcquireResponse(state: RequestState | CancelResult, { type }: WaitMode): proto.AcquireResponse.$Properties {
  switch (state.type) {
    case 'granted':
      return { token: state.token };
    case 'busy':
    case 'cancelled':
      return { busy: true };
    case 'ended':
      // The wait has already timed out, and a retry gets the same response.
      if (type === 'for' && state.how === 'cancelled' && state.token === 0) return { busy: true };
      throw rejectionError(state);
    default:
      throw toError(state);
  }
}

function toLeaveResponse(state: LeaveResult | RequestState): proto.LeaveResponse.$Properties {
  if (state.type === 'ended' && state.how === 'left') return {};
  if (state.type === 'granted') throw new InternalError('a request to leave was granted');
  throw state.type === 'busy' ? new InternalError('a request to leave is busy') : toError(state);
}

function toError(state: Rejection | { readonly type: 'queued' } | { readonly type: 'unknown' }): Error {
  if (state.type === 'queued') return new InternalError('a request is still queued after its wait');
  // An unknown request is below the floor: its client has promised not to retry it.
  return rejectionError(state.type === 'unknown' ? { type: 'ended', how: 'forgotten', token: 0 } : state);
}
