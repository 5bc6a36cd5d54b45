import type { ClientConnection } from '@lolraft/raft-core';
import type { LinkShape } from '../../link/shape.js';
import { equal } from '../checks.js';
import { append, QUERY } from './samples.js';
import type { TestNode, World } from './world.js';

/** One direction of a connection that leads through the links of a `World`. */
export interface Route {
  /** Resolves once the payload has arrived intact. Rejects if the connection ends. */
  readonly transfer: () => Promise<void>;
  readonly client?: ClientConnection;
}

export interface PeerRoute extends Route {
  readonly sender: TestNode;
  readonly receiver: TestNode;
}

/** `size` is the bytes of each transfer. */
export type OpenRoute<R = Route> = (world: World, shape: Partial<LinkShape>, size: number) => Promise<R>;

const MAX_RANDOM_BYTES = 65_536;
/** Milliseconds by which `b` dials later, so that a transport with one connection per pair uses that of `a`. */
const SECOND_DIAL_DELAY = 2_000;

/** Random bytes, which a transport cannot compress. */
function randomPayload(size: number): Uint8Array {
  const payload = new Uint8Array(size);
  for (let at = 0; at < size; at += MAX_RANDOM_BYTES) {
    crypto.getRandomValues(payload.subarray(at, at + MAX_RANDOM_BYTES));
  }
  return payload;
}

function betweenPeers(from: 'dialler' | 'listener'): OpenRoute<PeerRoute> {
  return async (world, shape, size) => {
    const [a, b] = [await world.node('a'), await world.node('b')];
    const toA = await world.link(a, { ...shape, dialDelay: SECOND_DIAL_DELAY });
    const toB = await world.link(b, shape);
    a.setPeers([b.id, toB.address]);
    b.setPeers([a.id, toA.address]);
    await world.connected(a, b);
    const [sender, receiver] = from === 'dialler' ? [a, b] : [b, a];
    const payload = randomPayload(size);
    let sent = 0;
    const transfer = async (): Promise<void> => {
      const message = append(++sent, payload);
      const find = (): Uint8Array | undefined =>
        receiver.messagesFrom(sender).filter((each) => each.type === 'append')[message.prevIndex]?.entries?.bytes;
      const downs = (): string[] => [...a.downs, ...b.downs].map(({ reason }) => reason);
      sender.send(receiver, message);
      await world.until('the entry arrives', () => downs().length > 0 || find() !== undefined);
      equal(downs(), [], 'the reasons for which a peer went down');
      equal(find(), message.entries?.bytes, 'the entry');
    };
    return { sender, receiver, transfer };
  };
}

function withClient(large: 'request' | 'response'): OpenRoute {
  return async (world, shape, size) => {
    const bytes = { request: randomPayload(1), response: randomPayload(1), [large]: randomPayload(size) };
    const node = await world.node('a', {
      onCall(request) {
        equal(request.type === 'query' && request.payload, bytes.request, 'the request');
        return Promise.resolve({ type: 'query', index: 1, value: bytes.response });
      },
    });
    const client = await world.connect(await world.link(node, shape));
    const transfer = async (): Promise<void> => {
      const response = await world.settled('the call', client.call({ ...QUERY, payload: bytes.request }));
      equal(response.type === 'query' && response.value, bytes.response, 'the response');
    };
    return { client, transfer };
  };
}

export const PEER_ROUTES: Readonly<Record<string, OpenRoute<PeerRoute>>> = {
  'from the peer that dialled': betweenPeers('dialler'),
  'to the peer that dialled': betweenPeers('listener'),
};

export const ROUTES: Readonly<Record<string, OpenRoute>> = {
  ...PEER_ROUTES,
  'from a client': withClient('request'),
  'to a client': withClient('response'),
};
