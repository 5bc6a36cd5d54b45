import type { ServiceError } from '@grpc/grpc-js';
import type { ApiClient } from './api-client.js';
import { plain } from './comparable.js';
import type { Message } from './random-requests.js';

/** Records the responses of a watch stream. How events are grouped into responses depends on timing. */
export class WatchLog implements Disposable {
  /** By watch id: its events, and the responses that create and end it. */
  readonly watches: Record<string, Message[]> = {};
  /** The id in each response to a create request. */
  readonly created: unknown[] = [];
  /** The revision in each response to a progress request. */
  readonly progress: number[] = [];
  hasFragments = false;
  /** The revision of the last event of each watch, unless more fragments follow. */
  readonly #complete = new Map<unknown, number>();
  readonly #stream: ReturnType<ApiClient['open']>;

  constructor(client: ApiClient, user: string) {
    this.#stream = client.open({ method: 'Watch.Watch', user });
    this.#stream.on('data', (response: Message) => this.#take(plain(response)));
    this.#stream.on('error', ({ details }: ServiceError) => (this.watches['error'] = [{ details }]));
  }

  send(request: Message): void {
    this.#stream.write(request);
  }

  #take({ events, fragment, ...response }: Message): void {
    const { watch_id, created, canceled, header, compact_revision } = response;
    if (events.length === 0 && !created && !canceled) {
      // Progress notifications for a single watch depend on the clock.
      if (watch_id === -1) this.progress.push(header);
      return;
    }
    this.watches[watch_id] ??= [];
    const log = this.watches[watch_id];
    if (created) this.created.push(watch_id);
    if (events.length === 0) {
      this.#complete.delete(watch_id);
      log.push(compact_revision === 0 ? response : { ...response, header: 'any' });
      return;
    }
    if (events[0].kv.mod_revision === this.#complete.get(watch_id)) log.push({ fault: 'a revision was split' });
    if (events.at(-1).kv.mod_revision > header) log.push({ fault: 'an event is newer than its header' });
    this.#complete.set(watch_id, fragment ? 0 : events.at(-1).kv.mod_revision);
    this.hasFragments ||= fragment;
    log.push(...events);
  }

  [Symbol.dispose](): void {
    this.#stream.cancel();
  }
}
