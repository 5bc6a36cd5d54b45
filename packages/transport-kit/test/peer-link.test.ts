import {
  nodeId,
  storeId,
  type LocalIdentity,
  type PeerEnvelope,
  type PeerIdentity,
  type StoreId,
} from '@lolraft/raft-core';
import { PROTOCOL_MAX } from '@lolraft/raft-wire/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { CloseCode } from '../src/connection/close-codes.js';
import type { Connection } from '../src/connection/connection.js';
import type { Dial, DialEvents } from '../src/connection/dial.js';
import { identityOf } from '../src/connection/handshake.js';
import { resolveTimings } from '../src/limits.js';
import { PeerLink } from '../src/peer/peer-link.js';
import type { PeerSession } from '../src/peer/peer-session.js';

function identity(node: string, incarnation: number): LocalIdentity {
  return {
    cluster: 'c'.repeat(32) as LocalIdentity['cluster'],
    node: nodeId(node),
    store: storeId('5'.repeat(32)),
    incarnation,
    clusterVersionMin: 1,
    clusterVersionMax: 1,
  };
}

const KNOWN = storeId('c'.repeat(32));

/** The link from `local` to n2, with fake connections that record their calls. */
function linkOf(local: string) {
  const seen: string[] = [];
  const sessions = new Map<string, PeerSession>();
  let dialled: DialEvents | undefined;
  let now = 0;
  /** By connection: the pongs and the bytes that have arrived. */
  const channels = new Map<string, { pongs: number; received: number }>();
  const connection = (name: string): Connection => {
    const channel = {
      pongs: 0,
      received: 0,
      challenge: () => {
        const earlier = channel.pongs;
        return () => channel.pongs > earlier;
      },
    };
    channels.set(name, channel);
    const verbs: Record<number, string> = { [CloseCode.Copy]: 'copy', [CloseCode.Refused]: 'refuse' };
    return {
      remote: name,
      channel,
      accept: () => undefined,
      pause: () => undefined,
      tick: () => undefined,
      fail: (code: number) => seen.push(`${verbs[code] ?? 'cut'} ${name}`),
      close: () => seen.push(`close ${name}`),
    } as unknown as Connection;
  };
  const link = new PeerLink(nodeId('n2'), {
    local: identity(local, 1),
    timings: resolveTimings(),
    now: () => now,
    dial: (_address, _hello, events) => {
      dialled = events;
      return { greeted: false, abort: () => undefined } as unknown as Dial;
    },
    session: (peer: PeerIdentity, over, outgoing) => {
      const close = () => seen.push(`close ${over.remote}`);
      const session = { peer, connection: over, outgoing, since: 0, traffic: 0, send: () => 0, close };
      sessions.set(over.remote, session as unknown as PeerSession);
      return session as unknown as PeerSession;
    },
    certificateProblem: () => undefined,
    knows: ({ store }) => store === KNOWN,
    onUp: ({ incarnation }) => seen.push(`up ${String(incarnation)}`),
    onDown: ({ incarnation }) => seen.push(`down ${String(incarnation)}`),
    onMessages: ({ incarnation }, { length }) => seen.push(`${String(length)} from ${String(incarnation)}`),
    onDropped: () => undefined,
    onRefused: () => undefined,
    address: 'ws://here:1',
    onFound: (_peer, address) => seen.push(`found at ${address}`),
  });
  return {
    seen,
    link,
    /** Simulates a connection that n2 has dialled. */
    accept: (name: string, incarnation: number, store?: StoreId): void => {
      const { store: own, ...others } = identityOf(identity('n2', incarnation));
      link.accept(connection(name), { ...others, store: store ?? own }, undefined, true);
    },
    /** Advances time, in which the process at the other end of a connection may send a pong, or other bytes. */
    wait: (ms: number, name?: string, sent: 'pongs' | 'received' = 'pongs'): void => {
      const channel = channels.get(name ?? '');
      if (channel !== undefined) channel[sent]++;
      now += ms;
      link.tick();
    },
    failDial: (): void => dialled?.onFailed('nobody listens', undefined, undefined),
    /** Simulates a connection that the local node has dialled to n2. */
    dial: (name: string, incarnation: number): void => {
      link.setAddress('ws://127.0.0.1:1');
      dialled?.onAccepted(connection(name), {
        type: 'peer',
        protocol: PROTOCOL_MAX,
        identity: identity('n2', incarnation),
      });
    },
    say: (name: string): void => {
      const session = sessions.get(name);
      if (session === undefined) throw new Error(`no session over ${name}`);
      link.onMessages(session, [{} as PeerEnvelope]);
    },
  };
}

describe('a link to a peer', () => {
  it('a process that has restarted goes down and comes up, and nothing of the former one is delivered', () => {
    const { seen, link, accept, say, wait } = linkOf('n1');
    accept('first', 7);
    say('first');
    accept('second', 8);
    wait(1000);
    say('first');
    say('second');
    expect(seen).to.deep.equal(['up 7', '1 from 7', 'down 7', 'up 8', 'cut first', '1 from 8']);
    link.close();
  });

  it('a process that was replaced while it hung is refused, but not as a copy', () => {
    const { seen, link, accept, wait } = linkOf('n1');
    accept('first', 7);
    accept('second', 8);
    wait(1000);
    accept('first again', 7);
    accept('third', 9);
    wait(250, 'second');
    expect(seen).to.deep.equal(['up 7', 'down 7', 'up 8', 'cut first', 'refuse first again', 'copy third']);
    link.close();
  });

  it('a process that sends bytes but no pong stays, and the new one is not refused as a copy', () => {
    const { seen, link, accept, wait } = linkOf('n1');
    accept('first', 7);
    accept('second', 8);
    for (let i = 0; i < 10; i++) wait(500, 'first', 'received');
    expect(seen).to.deep.equal(['up 7', 'refuse second']);
    link.close();
  });

  it('a peer that only dials us is up when our dial fails, or after a second', () => {
    for (const end of ['fails', 'hangs']) {
      const { seen, link, accept, wait, failDial } = linkOf('n1');
      link.setAddress('ws://127.0.0.1:1');
      accept('first', 7);
      wait(999);
      expect(seen).to.deep.equal([]);
      if (end === 'fails') failDial();
      else wait(1);
      expect(seen).to.deep.equal(['up 7']);
      link.close();
    }
  });

  it('an unknown store never displaces the known one, and yields to it', () => {
    const { seen, link, accept } = linkOf('n1');
    accept('stranger', 7);
    accept('known', 3, KNOWN);
    accept('stranger again', 8);
    expect(seen).to.deep.equal(['up 7', 'down 7', 'up 3', 'cut stranger', 'close stranger again']);
    link.close();
  });

  it('after simultaneous dials, the larger id closes its own connection, and the smaller id closes none', () => {
    const smaller = linkOf('n1');
    smaller.dial('ours', 7);
    smaller.accept('theirs', 7);
    expect(smaller.seen).to.deep.equal(['up 7']);
    smaller.link.close();
    const larger = linkOf('n3');
    larger.dial('ours', 7);
    larger.accept('theirs', 7);
    expect(larger.seen).to.deep.equal(['up 7', 'close ours']);
    larger.link.close();
  });
});
