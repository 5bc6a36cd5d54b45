import { invariant } from '@lolraft/raft-core/internal';
import type { Http2Session, ServerHttp2Stream } from 'node:http2';
import { Duplex } from 'node:stream';

/** Private members of a call of grpc-js. Only the first interceptor gets the call that has them. */
export interface CallInternals {
  readonly stream: ServerHttp2Stream;
  /** @param message The message, with its prefix. */
  decompressMessage: (message: Buffer, encoding: string) => Buffer | Promise<Buffer>;
}

/** grpc-js has no public hook for HTTP/2. Its version is pinned, and the tests fail if these members go. */
export function internalsOf(call: object): CallInternals {
  invariant('stream' in call && call.stream instanceof Duplex && 'decompressMessage' in call, 'grpc-js has changed');
  return call as CallInternals;
}

const peerGetters = new WeakMap<Http2Session, () => string>();

/**
 * Makes `getPeer` return one string for all calls of a connection. grpc-js builds a new one each time, through a proxy
 * of the socket, and a unary call needs it eight times.
 */
export function cachePeer(call: { getPeer: () => string }): string {
  const { session } = internalsOf(call).stream;
  if (session === undefined) return call.getPeer();
  let getPeer = peerGetters.get(session);
  if (getPeer === undefined) {
    const peer = call.getPeer();
    getPeer = () => peer;
    peerGetters.set(session, getPeer);
  }
  call.getPeer = getPeer;
  return getPeer();
}
