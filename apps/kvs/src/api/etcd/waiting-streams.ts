import { encodeMessage } from '@lolraft/proto-kit';
import type { EtcdStreamHandler, EtcdSink, EtcdStream } from './contract.js';
import { etcdError } from './errors.js';

/** The limit for the requests that all waiting streams hold together. */
export const MAX_HELD_BYTES = 4 * 1024 * 1024;
/** The overhead of a decoded request. It also bounds how many requests are delivered in one turn. */
const REQUEST_BYTES = 1024;

/** Streams that clients have opened before the node is ready. Their requests are held until it is. */
export class WaitingStreams {
  #heldBytes = 0;

  /** @param ready If it rejects, the stream fails. Otherwise `open` is called, unless the stream has ended. */
  add(
    { request: type }: Pick<EtcdStream, 'request'>,
    sink: EtcdSink,
    ready: Promise<void>,
    open: () => EtcdStreamHandler,
  ): EtcdStreamHandler {
    let opened: EtcdStreamHandler | undefined;
    const held: object[] = [];
    const stream = { bytes: 0, hasAllRequests: false, hasEnded: false };
    const release = (): object[] => {
      this.#heldBytes -= stream.bytes;
      stream.bytes = 0;
      return held.splice(0);
    };
    const begin = (): void => {
      opened = open();
      // `open` may have failed the stream, before there was a handler to end.
      if (stream.hasEnded) opened.end();
      for (const request of release()) if (!stream.hasEnded) opened.receive(request);
      if (stream.hasAllRequests && !stream.hasEnded) opened.inputEnded?.();
    };
    ready
      .then(() => (stream.hasEnded ? undefined : begin()))
      .catch((error: unknown) => sink.fail(error instanceof Error ? error : new Error(String(error))));
    return {
      receive: (request) => {
        if (opened !== undefined) {
          opened.receive(request);
          return;
        }
        const bytes = encodeMessage(type, request).length + REQUEST_BYTES;
        // Clients open a stream again after "unavailable".
        if (this.#heldBytes + bytes > MAX_HELD_BYTES) throw etcdError('timedOut');
        this.#heldBytes += bytes;
        stream.bytes += bytes;
        held.push(request);
      },
      inputEnded: () => {
        stream.hasAllRequests = true;
        opened?.inputEnded?.();
      },
      drained: () => opened?.drained(),
      end: () => {
        stream.hasEnded = true;
        release();
        opened?.end();
      },
    };
  }
}
