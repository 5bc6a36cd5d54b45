import type { RaftError } from '@lolraft/raft-core';
import { InvalidArgumentError, NotLeaderError, backoff } from '@lolraft/raft-core/client/internal';
import { CallQueue } from '../calls/call-queue.js';
import type { Call, Dispatcher } from '../calls/call.js';
import type { LeaderSearch } from './leader-search.js';
import type { Link } from '../connections/link.js';
import type { CheckedOptions } from '../options.js';
import { decide, isNodeFailure } from '../calls/retry.js';
import { send, timeOutAttempt } from '../calls/send.js';
import type { LeaderRequest } from './stand-in.js';

type LeaderCallsOptions = Pick<CheckedOptions, 'clock' | 'attemptTimeout' | 'backoff' | 'maxInFlight'>;

/** Sends calls to the leader, in order and pipelined, and retries them if that is safe. */
export class LeaderCalls {
  readonly #options: LeaderCallsOptions;
  readonly #search: LeaderSearch;
  readonly #onSessionExpired: (call: Call, error: RaftError) => void;
  readonly #queue = new CallQueue();
  /** Calls that the stand-in cannot serve, and that wait for the leader itself. */
  readonly #forLeader = new CallQueue();
  #inFlight = 0;

  /** @param onSessionExpired receives a call whose session has expired. */
  constructor(
    options: LeaderCallsOptions,
    search: LeaderSearch,
    onSessionExpired: (call: Call, error: RaftError) => void,
  ) {
    this.#options = options;
    this.#search = search;
    this.#onSessionExpired = onSessionExpired;
  }

  /** Whether calls wait to be sent. */
  get areWaiting(): boolean {
    return !this.#queue.isEmpty || !this.#forLeader.isEmpty;
  }

  dispatch(call: Call): void {
    const { leader } = this.#search;
    if (leader !== undefined && this.#queue.isEmpty && this.#inFlight < this.#options.maxInFlight) {
      this.#send(call, leader);
    } else {
      this.#queue.add(call);
      this.#pump();
    }
  }

  /** A dispatcher to the node that would receive `request`: the leader, or its stand-in. */
  as(request: LeaderRequest): Dispatcher {
    return {
      dispatch: (call) => {
        call.routedAs = request;
        this.dispatch(call);
      },
    };
  }

  /** Sends queued calls as capacity allows. Call it when the leader or stand-in may have changed. */
  resume(): void {
    if (!this.#forLeader.isEmpty) for (const call of this.#forLeader.drain()) this.#queue.add(call);
    this.#pump();
  }

  #pump(): void {
    const search = this.#search;
    while (!this.#queue.isEmpty) {
      const { leader } = search;
      if (leader === undefined && !search.hasStandIn) {
        search.seek();
        return;
      }
      if (this.#inFlight >= this.#options.maxInFlight) return;
      const call = this.#queue.shift();
      if (call === undefined) return;
      const link = leader ?? search.standInFor(call.routedAs);
      if (link !== undefined) this.#send(call, link);
      else {
        this.#forLeader.add(call);
        search.seek();
      }
    }
  }

  /** Fails all queued calls, because no node can serve them. */
  fail(error: RaftError): void {
    for (const call of [...this.#queue.drain(), ...this.#forLeader.drain()]) call.giveUp(error);
  }

  #send(call: Call, link: Link): void {
    this.#inFlight++;
    send(call, link, this.#options, this.#ended, this.#onStall);
  }

  /** A repeat would only add to the work of a leader that responds. Any other node is left. */
  readonly #onStall = (call: Call, link: Link): void => {
    const search = this.#search;
    const isForwarded = call.request.type !== 'query' && search.isStandIn(link);
    if (link.isResponsive && (isForwarded || search.isLeader(link))) search.verify();
    else timeOutAttempt(call);
  };

  readonly #ended = (call: Call, link: Link, error: RaftError | undefined): void => {
    this.#inFlight--;
    if (error !== undefined) this.#failed(call, link, error);
    this.#pump();
  };

  #failed(call: Call, link: Link, error: RaftError): void {
    if (error.code === 'SESSION_EXPIRED' && call.session !== undefined) {
      this.#onSessionExpired(call, error);
      return;
    }
    if (error instanceof NotLeaderError && error.leader !== undefined && this.#search.refused(link, call.routedAs)) {
      this.#queue.add(call);
      return;
    }
    const decision = isBeyondWindow(call, error) ? 'again' : this.#decide(call, link, error);
    if (decision === 'fail') {
      // A leader may refuse the retry of a write that a former leader has committed.
      if (isNodeFailure(error) || call.request.type === 'write') call.giveUp(error);
      else call.reject(error);
      return;
    }
    call.failed(error);
    if (decision === 'elsewhere') {
      this.#search.lost(link);
      if (call.failures === 1) this.#queue.add(call);
      this.#search.seek(error instanceof NotLeaderError ? error.leader?.address : undefined);
      if (call.failures === 1) return;
    }
    const { clock } = this.#options;
    call.pause(
      clock,
      backoff(this.#options.backoff, call.failures, () => clock.random()),
      () => {
        this.#queue.add(call);
        this.#pump();
      },
    );
  }

  #decide(call: Call, link: Link, error: RaftError): ReturnType<typeof decide> {
    const decision = decide(error, call.repeatable);
    if (decision !== 'elsewhere' || !isNodeFailure(error)) return decision;
    // The node is still the leader despite its failure, so a retry would fail again.
    if (call.failedAt === link.address) return 'fail';
    call.failedAt = link.address;
    return 'elsewhere';
  }
}

/**
 * Whether the write was refused because the session's window has shrunk. If so, adopts the new window. The write can
 * succeed once earlier writes are settled.
 */
function isBeyondWindow({ session }: Call, error: RaftError): boolean {
  if (session === undefined || !(error instanceof InvalidArgumentError) || error.sessionWindow === undefined)
    return false;
  session.window = error.sessionWindow;
  return true;
}
