import type { ClientTransport } from '@lolraft/raft-core';
import { SLOW_DIAL_MS } from '@lolraft/raft-core/client/internal';
import { VirtualClock } from '@lolraft/raft-testkit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { SharedConnections } from '../../src/client/shared-connections.js';

describe('shared connections', () => {
  it('share a dial only until it is slow', async () => {
    const clock = new VirtualClock();
    let dials = 0;
    const hanging: ClientTransport = {
      connect: () =>
        new Promise(() => {
          dials++;
        }),
    };
    const shared = new SharedConnections(hanging, clock);
    for (const expected of [1, 2]) {
      void shared.connect('a');
      void shared.connect('a');
      expect(dials).to.equal(expected);
      await clock.advance(SLOW_DIAL_MS);
    }
  });
});
