import { type ClientTransport, MethodNotFoundError } from '@lolraft/raft-core';
import { VirtualClock } from '@lolraft/raft-testkit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { HostMaps } from '../../src/client/host-maps.js';
import { EMPTY_MAP } from '../../src/directory/shard-map.js';

describe('polling hosts for their maps', () => {
  it('keeps its connections between rounds, and closes them when it is idle', async () => {
    const clock = new VirtualClock();
    const seen = { dials: 0, isClosed: false };
    const transport: ClientTransport = {
      connect: async () => {
        seen.dials++;
        return {
          closed: new Promise(() => undefined),
          call: () => Promise.reject(new MethodNotFoundError('service', 'method')),
          stream: () => expect.fail('no stream here'),
          close: async () => void (seen.isClosed = true),
        };
      },
    };
    const maps = new HostMaps({ transport, endpoints: ['a'], clock }, () => undefined);
    for (let round = 0; round < 8; round++) await Promise.all([maps.poll(EMPTY_MAP), clock.advance(1_000)]);
    expect(seen).to.deep.equal({ dials: 1, isClosed: false });
    await clock.advance(5_000);
    expect(seen).to.deep.equal({ dials: 1, isClosed: true });
    await maps.close();
  });
});
