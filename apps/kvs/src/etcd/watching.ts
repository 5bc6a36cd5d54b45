import { DEFAULT_GROUP } from '@lolraft/raft-core';
import type { Bounds } from '../state/keys.js';
import type { WatchService } from '../watch/watch-service.js';
import type { Callers } from './callers.js';
import { refusal } from './errors.js';
import type { EtcdCall, EtcdConversation, EtcdReader, EtcdStream } from './contract.js';
import { EtcdWatches, type WatchSite } from './watches.js';

/** A reader hears at least so often how far its quiet watches are, if it wants that (milliseconds). */
const NOTICE_MS = 5_000;

/** Opens streams of watches on the default group of a node. */
export function watchStreams(service: WatchService, callers: Callers, header: WatchSite['header']): EtcdStream['open'] {
  return (call, reader) => {
    const permit = (bounds: Bounds): void => callers.checkRead(call.credential, bounds);
    return new WatchConversation(service, { header, permit }, call, reader);
  };
}

class WatchConversation implements EtcdConversation {
  readonly #call: EtcdCall;
  readonly #reader: EtcdReader;
  readonly #watches: EtcdWatches;
  readonly #leave: () => void;
  readonly #notices: NodeJS.Timeout;

  /** @throws {GroupNotFoundError | UnavailableError} */
  constructor(service: WatchService, site: Pick<WatchSite, 'header' | 'permit'>, call: EtcdCall, reader: EtcdReader) {
    this.#call = call;
    this.#reader = reader;
    const { hub, hasLeader, leave, reserve } = service.join(DEFAULT_GROUP, this);
    this.#leave = leave;
    const admit = (): void => call.needs('read');
    this.#watches = new EtcdWatches({ ...site, hub, admit, reserve }, this);
    this.#notices = setInterval(() => this.#watches.notice(), NOTICE_MS).unref();
    this.hasLeader = hasLeader;
  }

  set hasLeader(hasLeader: boolean) {
    if (!hasLeader && this.#call.needsLeader) this.fail(refusal('noLeader'));
  }

  send(response: object): boolean {
    return this.#reader.send(response);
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
    this.#leave();
    this.#watches.end();
  }
}
