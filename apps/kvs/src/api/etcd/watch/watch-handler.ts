import { DEFAULT_GROUP } from '@lolraft/raft-core';
import type { Bounds } from '../../../machine/tree/keys.js';
import { GRACE_MS } from '../../../service/watch/leader-contact.js';
import type { WatchService } from '../../../service/watch/watch-service.js';
import type { Authenticator } from '../auth/authenticator.js';
import { etcdError } from '../errors.js';
import type { EtcdCall, EtcdStreamHandler, EtcdSink, EtcdStream } from '../contract.js';
import { EtcdWatches, type WatchDeps } from './watches.js';

/** The interval of progress notifications for idle watches that requested them. */
const PROGRESS_INTERVAL_MS = 5_000;

/** @limit Election timeouts without a leader, after which an etcd watch that requires one ends, as in etcd. */
const LEADERLESS_TIMEOUTS = 3;

/** Opens streams of watches on the default group of a node. */
export function watchStreams(
  service: WatchService,
  callers: Authenticator,
  header: WatchDeps['header'],
): EtcdStream['open'] {
  return (call, sink) => {
    const permit = (bounds: Bounds): void => callers.checkRead(call.credential, bounds);
    return new WatchHandler(service, { header, permit, rights: () => callers.users }, call, sink);
  };
}

class WatchHandler implements EtcdStreamHandler {
  readonly #call: EtcdCall;
  readonly #sink: EtcdSink;
  readonly #watches: EtcdWatches;
  readonly #leave: () => void;
  readonly #progressTimer: NodeJS.Timeout;
  /** The delay between the notification that the leader is lost and the end of the stream (milliseconds). */
  readonly #leaderTimeout: number;
  #leaderTimer: NodeJS.Timeout | undefined;

  /** @throws {GroupNotFoundError | UnavailableError} */
  constructor(
    service: WatchService,
    deps: Pick<WatchDeps, 'header' | 'permit' | 'rights'>,
    call: EtcdCall,
    sink: EtcdSink,
  ) {
    this.#call = call;
    this.#sink = sink;
    const { hub, hasLeader, electionTimeout, leave, barrier, reserve } = service.join(DEFAULT_GROUP, this);
    this.#leave = leave;
    this.#leaderTimeout = Math.max(0, LEADERLESS_TIMEOUTS * electionTimeout - GRACE_MS);
    const admit = (): void => call.requireRole('read');
    this.#watches = new EtcdWatches({ ...deps, hub, admit, barrier, reserve }, this);
    this.#progressTimer = setInterval(() => this.#watches.tick(), PROGRESS_INTERVAL_MS).unref();
    if (!hasLeader && call.needsLeader) this.fail(etcdError('noLeader'));
  }

  set hasLeader(hasLeader: boolean) {
    clearTimeout(this.#leaderTimer);
    if (hasLeader || !this.#call.needsLeader) return;
    this.#leaderTimer = setTimeout(() => this.fail(etcdError('noLeader')), this.#leaderTimeout).unref();
  }

  send(response: object): boolean {
    return this.#sink.send(response);
  }

  pauseIfFull(): boolean {
    return this.#sink.pauseIfFull?.() === true;
  }

  fail(error: Error): void {
    this.end();
    this.#sink.fail(error);
  }

  receive(request: object): void {
    this.#watches.receive(request);
  }

  drained(): void {
    this.#watches.drained();
  }

  end(): void {
    clearInterval(this.#progressTimer);
    clearTimeout(this.#leaderTimer);
    this.#leave();
    this.#watches.end();
  }
}
