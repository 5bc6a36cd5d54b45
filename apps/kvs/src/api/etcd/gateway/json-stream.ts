import { STATUS_CODES } from 'node:http';
import { readVarint, varintLength } from '../../../machine/tree/bytes.js';
import type { Caller, EtcdStreamHandler, EtcdSink, EtcdStream } from '../contract.js';
import type { EtcdError } from '../errors.js';
import { httpStatusOf } from './http-status.js';
import { toJson } from './json.js';
import type { EtcdService } from '../service.js';
import { EventsResponse } from '../watch/watch-events.js';

/** Events become JSON in slices of this many protobuf bytes. A slice of the smallest events takes about 10 ms. */
const SLICE_BYTES = 16 * 1024;

/** Where the messages of a stream go: the body of a response, or a WebSocket. */
export interface TextOutput {
  /** @returns false for backpressure, until `JsonStream.drained` is called. */
  write(text: string, endsMessage: boolean): boolean;
  /** See `EtcdSink.pauseIfFull`. */
  pauseIfFull(): boolean;
  end(): void;
}

type Slices = Generator<string, string>;

/** One streaming call whose responses are JSON. A large response is encoded in slices, as its client reads them. */
export class JsonStream implements EtcdSink {
  /** Resolves at the first response, or the end: with the error, if that came first. */
  readonly firstError: Promise<EtcdError | undefined>;
  readonly #service: Pick<EtcdService, 'open' | 'failureOf'>;
  readonly #stream: EtcdStream;
  #begin: (error?: EtcdError) => void = () => undefined;
  #handler: EtcdStreamHandler | undefined;
  #output: TextOutput | undefined;
  /** The responses that wait begin at `#head`. */
  #queue: (string | Slices | undefined)[] = [];
  #head = 0;
  /** True during backpressure, before an output is attached, and between two slices. */
  #isBlocked = true;
  #isScheduled = false;
  #state: 'open' | 'ending' | 'ended' = 'open';

  constructor(service: Pick<EtcdService, 'open' | 'failureOf'>, stream: EtcdStream, caller: Caller) {
    this.#service = service;
    this.#stream = stream;
    this.firstError = new Promise((resolve) => (this.#begin = resolve));
    try {
      this.#handler = service.open(stream, caller, this);
    } catch (error) {
      this.fail(error);
    }
    const leave = (): void => {
      this.#queue = [];
      this.#head = 0;
      this.end();
    };
    if (caller.gone.aborted) leave();
    else caller.gone.addEventListener('abort', leave);
  }

  /** Responses wait until this is called. */
  attach(output: TextOutput): void {
    this.#output = output;
    this.drained();
  }

  /** @param read Returns the requests. If it throws, the stream fails. */
  receive(read: () => readonly object[]): void {
    try {
      for (const request of read()) if (this.#state === 'open') this.#handler?.receive(request);
    } catch (error) {
      this.fail(error);
    }
  }

  /** The client sends no more requests. */
  inputEnded(): void {
    if (this.#state === 'open') this.#handler?.inputEnded?.();
  }

  send(response: object): boolean {
    if (this.#state !== 'open') return true;
    this.#begin();
    const { responseName } = this.#stream;
    if (response instanceof EventsResponse && isLarge(response)) this.#queue.push(slicesOf(responseName, response));
    else this.#queue.push(JSON.stringify({ result: toJson(responseName, response) }));
    this.#flush();
    return !this.#isBlocked;
  }

  pauseIfFull(): boolean {
    return this.#output?.pauseIfFull() === true;
  }

  fail(error: unknown): void {
    if (this.#state !== 'open') return;
    const failure = this.#service.failureOf(error);
    const { code, message } = failure;
    const http = httpStatusOf(code);
    this.#begin(failure);
    // etcd has `code` from 3.6 on. Clients of earlier releases read `grpc_code` and the HTTP fields.
    const json = { code, grpc_code: code, http_code: http, message, http_status: STATUS_CODES[http] };
    this.#queue.push(JSON.stringify({ error: json }));
    this.end();
  }

  /** Ends the output after the queued responses. */
  end(): void {
    this.#begin();
    if (this.#state === 'open') {
      this.#state = 'ending';
      this.#handler?.end();
    }
    this.#flush();
  }

  /** The backpressure of the output has ended. */
  drained(): void {
    if (this.#isScheduled) return;
    this.#isBlocked = false;
    this.#flush();
    if (this.#isReady) this.#handler?.drained();
  }

  get #isReady(): boolean {
    return !this.#isBlocked && this.#state === 'open';
  }

  #flush(): void {
    const output = this.#output;
    if (output === undefined) return;
    for (let next; !this.#isBlocked && (next = this.#queue[this.#head]) !== undefined; ) {
      if (typeof next === 'string') {
        this.#shift();
        this.#isBlocked = !output.write(next, true);
      } else {
        const slices = next;
        this.#isBlocked = this.#isScheduled = true;
        SCHEDULER.add(() => this.#writeSlice(slices, output));
      }
    }
    if (this.#state !== 'ending' || this.#queue.length > 0) return;
    this.#state = 'ended';
    output.end();
  }

  #writeSlice(slices: Slices, output: TextOutput): void {
    this.#isScheduled = false;
    if (this.#state === 'ended' || output.pauseIfFull()) return;
    const { value, done = false } = slices.next();
    if (done) this.#shift();
    if (output.write(value, done)) this.drained();
    else this.#flush();
  }

  #shift(): void {
    this.#queue[this.#head++] = undefined;
    if (this.#head < this.#queue.length) return;
    this.#queue = [];
    this.#head = 0;
  }
}

/** Runs one task in each turn of the event loop, in order. */
class TurnScheduler {
  readonly #tasks = new Set<() => void>();

  add(task: () => void): void {
    if (this.#tasks.size === 0) setImmediate(this.#run);
    this.#tasks.add(task);
  }

  readonly #run = (): void => {
    const [task] = this.#tasks;
    if (task === undefined) return;
    this.#tasks.delete(task);
    if (this.#tasks.size > 0) setImmediate(this.#run);
    task();
  };
}

/** All streams share it, because they share the event loop. */
const SCHEDULER = new TurnScheduler();

function isLarge({ encoded }: EventsResponse): boolean {
  return encoded.reduce((bytes, { length }) => bytes + length, 0) > SLICE_BYTES;
}

/** The text that `toJson` and `JSON.stringify` would give for the complete response. */
function* slicesOf(name: string, { header, watch_id, fragment, encoded }: EventsResponse): Slices {
  let before = `{"result":${JSON.stringify(toJson(name, { header, watch_id, fragment })).slice(0, -1)},"events":[`;
  for (const part of encoded)
    for (let start = 0, end = 0; start < part.length; start = end) {
      while (end < part.length && end - start < SLICE_BYTES) end = endOfEvent(part, end);
      const { events } = new EventsResponse(header, watch_id, [part.subarray(start, end)], false);
      yield before + JSON.stringify(toJson(name, { events })['events']).slice(1, -1);
      before = ',';
    }
  return ']}}';
}

/** An event is a tag of one byte, its length, and its fields. */
function endOfEvent(bytes: Uint8Array, start: number): number {
  const length = readVarint(bytes, start + 1);
  return start + 1 + varintLength(length) + length;
}
