import { setImmediate as nextTurn } from 'node:timers/promises';
import { clusterId, DEFAULT_GROUP, nodeId, storeId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { LocalChannel } from '../src/connection/local-channel.js';
import { type Carrier, FrameTransport } from '../src/index.js';

function eventsOf(channel: LocalChannel): string[] {
  const events: string[] = [];
  channel.attach({
    onFrame: (frame) => events.push(frame.join()),
    onDrain: () => events.push('drain'),
    onViolation: (reason) => events.push(reason),
    onHalfClosed: () => events.push('half closed'),
    onClosed: (_code, reason) => events.push(reason),
  });
  return events;
}

describe('a local channel', () => {
  it('keeps frames unsent while the other end is paused', async () => {
    const channel = new LocalChannel();
    const events = [eventsOf(channel), eventsOf(channel.other)];
    channel.other.pause(true);
    channel.write(Uint8Array.of(1, 2));
    await nextTurn();
    expect([channel.unsent, ...events]).to.deep.equal([2, [], []]);
    channel.other.pause(false);
    await nextTurn();
    expect([channel.unsent, ...events]).to.deep.equal([0, ['drain'], ['1,2']]);
  });

  it('delivers the written frames before it closes', async () => {
    const channel = new LocalChannel();
    const events = eventsOf(channel.other);
    channel.write(Uint8Array.of(1));
    channel.close(1001, 'closing');
    await channel.ended;
    expect(events).to.deep.equal(['1', 'closing']);
  });
});

describe('a local connection', () => {
  const ignore = (): undefined => undefined;
  const unexpected = (): never => expect.fail('an unexpected call');
  const withoutNetwork: Carrier = {
    plain: 'none',
    secure: 'nones',
    checkAddress: ignore,
    open: unexpected,
    reload: ignore,
    listener: () => ({
      listen: async () => 1,
      close: async () => undefined,
      admit: ignore,
      reload: ignore,
      tick: ignore,
      destroyAll: ignore,
    }),
  };

  it('is subject to the access policy', async () => {
    const access = { tokens: [], certificates: [], anonymous: undefined };
    const transport = new FrameTransport(() => withoutNetwork, { access });
    const ids = { cluster: clusterId('c'.repeat(32)), node: nodeId('a'), store: storeId('d'.repeat(32)) };
    await transport.start(
      { ...ids, incarnation: 1, clusterVersionMin: 1, clusterVersionMax: 1 },
      {
        onCall: unexpected,
        onStream: unexpected,
        onMessages: ignore,
        onPeerUp: ignore,
        onPeerDown: ignore,
        onDropped: ignore,
        onRefused: ignore,
      },
    );
    const connection = await transport.connectLocally();
    const result = await connection.call({ type: 'status', group: DEFAULT_GROUP }).catch((error: unknown) => error);
    await transport.close();
    expect(result).to.include({ code: 'UNAUTHENTICATED' });
  });
});
