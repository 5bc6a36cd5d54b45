import { DEFAULT_GROUP } from '@lolraft/raft-core';
import type { Bounds } from '../state/keys.js';
import { GRACE_MS } from '../watch/contact.js';
import type { WatchService } from '../watch/watch-service.js';
import type { Callers } from './callers.js';
import { refusal } from './errors.js';
import type { EtcdCall, EtcdConversation, EtcdReader, EtcdStream } from './contract.js';
import { EtcdWatches, type WatchSite } from './watches.js';

/** The interval of progress notifications for idle watches that requested them. */
const NOTICE_MS = 5_000;

/** As in etcd, a stream that needs a leader ends after so many election timeouts without one. */
const LEADERLESS_TIMEOUTS = 3;

/** Opens streams of watches on the default group of a node. */
export function watchStreams(service: WatchService, callers: Callers, header: WatchSite['header']): EtcdStream['open'] {
  return (call, reader) => {
    const permit = (bounds: Bounds): void => callers.checkRead(call.credential, bounds);
    return new WatchConversation(service, { header, permit, rights: () => callers.users }, call, reader);
  };
}

class WatchConversation implements EtcdConversation {
  readonly #call: EtcdCall;
  readonly #reader: EtcdReader;
  readonly #watches: EtcdWatches;
  readonly #leave: () => void;
  readonly #notices: NodeJS.Timeout;
  /** The delay between the notification that the leader is lost and the end of the stream (milliseconds). */
  readonly #leaderTimeout: number;
  #leaderTimer: NodeJS.Timeout | undefined;

  /** @throws {GroupNotFoundError | UnavailableError} */
  constructor(
    service: WatchService,
    site: Pick<WatchSite, 'header' | 'permit' | 'rights'>,
    call: EtcdCall,
    reader: EtcdReader,
  ) {
    this.#call = call;
    this.#reader = reader;
    const { hub, hasLeader, electionTimeout, leave, reserve } = service.join(DEFAULT_GROUP, this);
    this.#leave = leave;
    this.#leaderTimeout = Math.max(0, LEADERLESS_TIMEOUTS * electionTimeout - GRACE_MS);
    const admit = (): void => call.needs('read');
    this.#watches = new EtcdWatches({ ...site, hub, admit, reserve }, this);
    this.#notices = setInterval(() => this.#watches.notice(), NOTICE_MS).unref();
    if (!hasLeader && call.needsLeader) this.fail(refusal('noLeader'));
  }

  set hasLeader(hasLeader: boolean) {
    clearTimeout(this.#leaderTimer);
    if (hasLeader || !this.#call.needsLeader) return;
    this.#leaderTimer = setTimeout(() => this.fail(refusal('noLeader')), this.#leaderTimeout).unref();
  }

  send(response: object): boolean {
    return this.#reader.send(response);
  }

  pauseIfFull(): boolean {
    return this.#reader.pauseIfFull?.() === true;
  }

  fail(error: Error): void {
    this.end();
    this.#reader.fail(error);
  }

  receive(request: object): void {
    this.#watches.receive(request);
  }

  drained(): void {
    this.#watches.drained();
  }

  end(): void {
    clearInterval(this.#notices);
    clearTimeout(this.#leaderTimer);
    this.#leave();
    this.#watches.end();
  }
}
