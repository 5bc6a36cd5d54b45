// A `ThreadCall` is a plain unary call of gRPC, because a node serves each mounted service under its own name.
import type { ThreadCall, ThreadSender } from '@lolraft/raft-core/internal';
import type { CarrierCall } from '@lolraft/transport-kit/internal';
import { hostPort, parseAddress } from '../address.js';

interface Data extends Pick<CarrierCall, 'tls' | 'timeout'> {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
}

const send: ThreadSender<Data> = ({ url, headers, tls, timeout }, payload, onError) => {
  // The prefix of a message is a flag for compression, and the length.
  const message = Buffer.concat([Buffer.alloc(5), payload]);
  message.writeUInt32BE(payload.length, 1);
  const session = process.getBuiltinModule('node:http2').connect(url, { ...tls });
  // An error of the session is one of its stream too.
  session.on('error', () => undefined);
  session
    .request(headers, { signal: AbortSignal.timeout(timeout) })
    .on('error', onError)
    .on('close', () => session.destroy())
    .resume()
    .end(message);
};

/** See `Carrier.prepareCall`. */
export function prepareCall(address: string, call: CarrierCall): Omit<ThreadCall, 'address'> {
  const { service, method, credential, tls, timeout } = call;
  const destination = parseAddress(address);
  const headers = {
    ':method': 'POST',
    ':path': `/${service}/${method}`,
    'content-type': 'application/grpc',
    te: 'trailers',
    ...(credential !== undefined && { authorization: `Bearer ${credential}` }),
  };
  const url = `${destination.secure ? 'https' : 'http'}://${hostPort(destination)}`;
  return { source: String(send), data: { url, headers, tls, timeout } satisfies Data };
}
