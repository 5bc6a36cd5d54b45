import type { DialTls, Opening, OpeningEvents } from '@lolraft/transport-kit';
import type { Socket } from 'node:net';
import { WebSocket, type ClientOptions } from 'ws';
import { SUBPROTOCOL } from './address.js';
import { WsChannel } from './ws-channel.js';
import { firstFramesHeader } from './first-frames.js';
import { isTransientStatus, isUnmountedStatus } from '@lolraft/transport-kit/client/internal';

export interface WsOpeningOptions {
  readonly maxFrameBytes: number;
  /** Milliseconds that a closing handshake may take. */
  readonly closeTimeout: number;
  readonly tls: DialTls;
  /** The user agent, for the logs of proxies. */
  readonly dialler: string;
  /**
   * Whether frames are masked with random keys. Masking keeps scripts of web pages from choosing the bytes on the
   * wire. Between two nodes it protects nothing, so peers use a zero key, which costs nothing.
   */
  readonly mask: boolean;
  /** See `ClientOpening`. */
  readonly firstFrames?: readonly Uint8Array[];
}

/** The usual cause of an HTTP response that is no upgrade. */
function hintFor(status: number | undefined): string {
  if (status === 403) return ' (if a node has refused this caller, its log says why)';
  return isUnmountedStatus(status) ? ' (the address has another server, or its transport is not mounted yet)' : '';
}

/** One attempt to reach an address, up to the upgrade to a WebSocket. */
export class WsOpening implements Opening {
  readonly ended: Promise<void>;
  readonly #ws: WebSocket;

  constructor(url: URL, options: WsOpeningOptions, events: OpeningEvents) {
    let status: number | undefined;
    const settings: ClientOptions & { closeTimeout: number } = {
      perMessageDeflate: false,
      maxPayload: options.maxFrameBytes,
      closeTimeout: options.closeTimeout,
      headers: { 'User-Agent': options.dialler, ...firstFramesHeader(options.firstFrames) },
      // The masking key stays zero if `generateMask` does not fill it.
      ...(options.mask ? {} : { generateMask: () => undefined }),
      ...options.tls,
      finishRequest: (request) =>
        void request.prependOnceListener('response', ({ statusCode }) => (status = statusCode)).end(),
    };
    const ws = new WebSocket(url, SUBPROTOCOL, settings);
    this.#ws = ws;
    this.ended = new Promise((resolve) => ws.once('close', () => resolve()));
    // A failure without a cause counts as an unreachable node.
    const onError = (error: Error): void =>
      events.onFailed(
        error.message + hintFor(status),
        isTransientStatus(status) ? undefined : Object.assign(error, { status }),
      );
    ws.on('error', onError);
    let socket: Socket | undefined;
    ws.once('upgrade', (response) => (socket = response.socket));
    ws.once('open', () => {
      if (socket === undefined) return;
      // The channel handles errors from now on.
      ws.off('error', onError);
      events.onOpen(new WsChannel(ws, socket, url.host));
    });
  }

  terminate(): void {
    this.#ws.terminate();
  }
}
