import { encodeMessage } from '@lolraft/proto-kit';
import { proto } from '../codec/generated.js';
import type { FeedOptions } from './watch-feed.js';

/** Approximate size limit of one message. */
const MESSAGE_BYTES = 256 * 1024;
/** The size of a request without its keys. */
const REQUEST_BYTES = 32;

/** The outgoing requests of one stream. Requests from the same tick are batched into one message. */
export class WatchRequests implements AsyncIterableIterator<Uint8Array> {
  readonly #group: string;
  #hasBegun = false;
  #begin: proto.WatchBegin.$Properties[] = [];
  #end: number[] = [];
  readonly #credit = new Map<number, number>();
  #wake: (() => void) | undefined;
  #isClosed = false;

  constructor(group: string) {
    this.#group = group;
  }

  begin(id: number, { range, previous, only, move }: FeedOptions, revision: number, credit: number): void {
    const { key, rangeEnd } = range;
    const filters = { noPuts: only === 'deletions', noDeletes: only === 'puts' };
    const position = move === undefined ? { revision } : { move };
    this.#begin.push({ id, key, rangeEnd, ...position, previous, ...filters, credit });
    this.#wake?.();
  }

  grant(id: number, credit: number): void {
    this.#credit.set(id, (this.#credit.get(id) ?? 0) + credit);
    this.#wake?.();
  }

  end(id: number): void {
    this.#credit.delete(id);
    const waiting = this.#begin.findIndex((one) => one.id === id);
    if (waiting >= 0) this.#begin.splice(waiting, 1);
    else this.#end.push(id);
    this.#wake?.();
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async next(): Promise<IteratorResult<Uint8Array, undefined>> {
    while (!this.#isClosed && this.#hasBegun && this.#begin.length + this.#end.length + this.#credit.size === 0)
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    this.#wake = undefined;
    if (this.#isClosed) return { done: true, value: undefined };
    return { done: false, value: this.#message() };
  }

  #message(): Uint8Array {
    let bytes = 0;
    let count = 0;
    while (count < this.#begin.length && bytes < MESSAGE_BYTES) {
      const { key, rangeEnd } = this.#begin[count++] as proto.WatchBegin.$Properties;
      bytes += REQUEST_BYTES + (key?.length ?? 0) + (rangeEnd?.length ?? 0);
    }
    const begin = this.#begin.splice(0, count);
    const waiting = new Set(this.#begin.map(({ id }) => id));
    const credit = [...this.#credit].flatMap(([id, granted]) => (waiting.has(id) ? [] : [{ id, credit: granted }]));
    for (const { id } of credit) this.#credit.delete(id);
    const end = this.#end;
    this.#end = [];
    const group = this.#hasBegun ? '' : this.#group;
    this.#hasBegun = true;
    return encodeMessage(proto.WatchRequest, { group, end, begin, credit });
  }

  return(): Promise<IteratorResult<Uint8Array, undefined>> {
    this.#isClosed = true;
    this.#wake?.();
    return Promise.resolve({ done: true, value: undefined });
  }
}
