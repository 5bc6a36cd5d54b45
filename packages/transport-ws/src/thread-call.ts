// A `ThreadCall` travels in the upgrade request, as the first frames of a client do. So it needs no WebSocket library.
import type { ThreadCall, ThreadSender } from '@lolraft/raft-core/internal';
import { type CarrierCall, encodeEarlyCalls, encodeFirstFrames } from '@lolraft/transport-kit/internal';
import { parseAddress, SUBPROTOCOL } from './address.js';

interface Data extends Pick<CarrierCall, 'tls' | 'timeout'> {
  readonly url: string;
  readonly subprotocol: string;
  readonly hello: Uint8Array;
  /** The frame of the call. Its payload begins at `offset`, and has only spaces. */
  readonly frame: Uint8Array;
  readonly offset: number;
}

const send: ThreadSender<Data> = ({ url, subprotocol, hello, frame, offset, tls, timeout }, payload, onError) => {
  const call = Buffer.from(frame);
  call.set(payload, offset);
  const headers = {
    connection: 'Upgrade',
    upgrade: 'websocket',
    'sec-websocket-version': '13',
    'sec-websocket-key': Buffer.from(crypto.getRandomValues(new Uint8Array(16))).toString('base64'),
    'sec-websocket-protocol': subprotocol,
    cookie: `lol-first-frames=${Buffer.from(hello).toString('base64url')}.${call.toString('base64url')}`,
  };
  process
    .getBuiltinModule(url.startsWith('https:') ? 'node:https' : 'node:http')
    .get(url, { ...tls, headers, agent: false, signal: AbortSignal.timeout(timeout) })
    .on('error', onError)
    .on('response', (response) => onError(`HTTP status ${String(response.resume().statusCode)}`))
    .on('upgrade', (_response, socket) => {
      // The node would drop the call of a client that has gone.
      socket.on('error', onError).setTimeout(timeout, () => socket.destroy());
    });
};

/** See `Carrier.prepareCall`. */
export function prepareCall(address: string, call: CarrierCall): Omit<ThreadCall, 'address'> {
  const { service, method, maxBytes, credential, tls, timeout } = call;
  const url = parseAddress(address).href.replace(/^ws/, 'http');
  const payload = Buffer.alloc(maxBytes, ' ');
  const request = { type: 'invoke', service, method, payload } as const;
  const calls = encodeEarlyCalls([{ request, options: credential === undefined ? {} : { credential } }]);
  const [hello, frame] = encodeFirstFrames(calls) as [Uint8Array, Uint8Array];
  const offset = Buffer.from(frame).indexOf(payload);
  const data: Data = { url, subprotocol: SUBPROTOCOL, hello, frame, offset, tls, timeout };
  return { source: String(send), data };
}
