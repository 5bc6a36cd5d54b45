import type { Leadership } from '@lolraft/app-kit';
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
import { refusal, type Refused } from './messages/errors.js';
import { sessionOf, wantOf } from './messages/requests.js';
import type { Tally } from './metrics/tally.js';
import type { SessionKeeper } from './sessions/session-keeper.js';
import type { RequestState, WaitRoom } from './waiting/wait-room.js';

export interface AcquiringSite {
  readonly clock: Clock;
  readonly app: Pick<LockApp, 'decided'>;
  readonly commands: Commands;
  readonly leadership: Leadership;
  readonly keeper: SessionKeeper;
  readonly room: WaitRoom;
  readonly tally: Tally;
}

/**
 * How a call waits. `for`: up to `milliseconds`, which may be 0. `open`: until the caller aborts. `queue`: the call
 * returns immediately and the request stays queued.
 */
type Patience = { readonly type: 'for'; readonly milliseconds: number } | { readonly type: 'open' | 'queue' };

function patienceOf({ waitFor, waitOpen, queue }: proto.AcquireRequest): Patience {
  if (waitOpen === true) return { type: 'open' };
  if (queue === true) return { type: 'queue' };
  return { type: 'for', milliseconds: waitFor ?? 0 };
}

/** Handles the blocking methods, Acquire and Leave. */
export class Acquiring {
  readonly #site: AcquiringSite;

  constructor(site: AcquiringSite) {
    this.#site = site;
  }

  async acquire(request: proto.AcquireRequest, context: MethodContext): Promise<proto.AcquireResponse.$Properties> {
    const { clock, room } = this.#site;
    const begun = clock.now();
    const patience = patienceOf(request);
    const mayWait = patience.type === 'open' || (patience.type === 'for' && patience.milliseconds > 0);
    const command: Acquire = {
      type: 'acquire',
      session: sessionOf(request.session),
      request: request.request as RequestId,
      floor: request.floor,
      name: request.name,
      want: wantOf(request.want),
      wait: mayWait || patience.type === 'queue',
    };
    using place = mayWait ? room.reserve() : undefined;
    const result = await this.#run(command, context, patience);
    if (result.type !== 'queued') return acquired(result, patience);
    if (patience.type === 'queue') return { position: result.position };
    if (!mayWait) return acquired(await this.withdraw(command.session, command.request), patience);
    const until = patience.type === 'for' ? begun + patience.milliseconds : undefined;
    const state = await this.#wait(command, until, context, place);
    if (state.type === 'granted') this.#site.tally.waits.observe((clock.now() - begun) / 1_000);
    return acquired(state, patience);
  }

  /**
   * A request with a wait limit must be withdrawn at its deadline, so its command is awaited even if the caller
   * aborts.
   */
  async #run(command: Acquire, context: MethodContext, patience: Patience): Promise<AcquireResult> {
    const { commands, keeper } = this.#site;
    const known = await this.#known(command);
    if (known !== undefined) return known;
    return commands.runFor(keeper, command, patience.type === 'for' && patience.milliseconds > 0 ? {} : context);
  }

  /**
   * Returns the stored outcome of a retried request. After a leader change, all waiting clients retry at the new
   * leader. To avoid overloading it, retries append no log entries and share one quorum round, like keep-alives.
   * @returns undefined if the request is new or unknown on this node.
   */
  async #known(command: Acquire): Promise<AcquireResult | undefined> {
    const { app, leadership, keeper } = this.#site;
    leadership.require();
    keeper.heard(command.session);
    // Until a new leader has applied the entries of earlier terms, it would mistake retries for new requests.
    if (!keeper.hasBegun) await leadership.confirm();
    if (app.decided(command) === undefined) return undefined;
    // Confirms leadership and clears any checkpoint, because the response promises the session its full TTL.
    await keeper.keepAlive([command.session]);
    return app.decided(command);
  }

  async #wait(
    { session, request }: { readonly session: SessionId; readonly request: RequestId },
    until: number | undefined,
    { signal }: MethodContext,
    place: Disposable | undefined,
  ): Promise<RequestState> {
    place?.[Symbol.dispose]();
    // Leadership may already have been lost, in which case no later event would fail this wait.
    this.#site.leadership.require();
    return this.#site.room.wait(session, request, { until, signal });
  }

  /** Removes a request from its queue, if it is still waiting. */
  async withdraw(session: SessionId, request: RequestId): Promise<CancelResult> {
    const result = await this.#site.commands.run({ type: 'cancel', session, request, floor: 0 });
    this.#site.keeper.wasOwn(session);
    return result;
  }

  async leave(request: proto.LeaveRequest, context: MethodContext): Promise<proto.LeaveResponse.$Properties> {
    const { commands, keeper, room } = this.#site;
    const command = {
      type: 'leave',
      session: sessionOf(request.session),
      request: request.request as RequestId,
      floor: request.floor,
      name: request.name,
    } as const;
    using place = room.reserve();
    const result = await commands.runFor(keeper, command, context);
    return left(result.type === 'queued' ? await this.#wait(command, undefined, context, place) : result);
  }
}

function acquired(state: RequestState | CancelResult, { type }: Patience): proto.AcquireResponse.$Properties {
  switch (state.type) {
    case 'granted':
      return { token: state.token };
    case 'busy':
    case 'cancelled':
      return { busy: true };
    case 'ended':
      // The wait has already timed out, and a retry gets the same response.
      if (type === 'for' && state.how === 'cancelled' && state.token === 0) return { busy: true };
      throw refusal(state);
    default:
      throw refused(state);
  }
}

function left(state: LeaveResult | RequestState): proto.LeaveResponse.$Properties {
  if (state.type === 'ended' && state.how === 'left') return {};
  if (state.type === 'granted') throw new InternalError('a request to leave was granted');
  throw state.type === 'busy' ? new InternalError('a request to leave is busy') : refused(state);
}

function refused(state: Refused | { readonly type: 'queued' } | { readonly type: 'unknown' }): Error {
  if (state.type === 'queued') return new InternalError('a request that is waited for is in its queue');
  // An unknown request is below the floor: its client has promised not to retry it.
  return refusal(state.type === 'unknown' ? { type: 'ended', how: 'forgotten', token: 0 } : state);
}
