import { rejects } from 'node:assert/strict';
import { type ClientConnection, UnavailableError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { RelayTransport } from '../../src/relay/relay-transport.js';

describe('a relaying transport', () => {
  it('still tries its only relay after a dial of it has failed', async () => {
    const dialled: string[] = [];
    const connect = async (address: string): Promise<ClientConnection> => {
      if (dialled.push(address) > 1) throw new UnavailableError('no route', 'not_applied');
      return {} as ClientConnection;
    };
    const relay = new RelayTransport({ transport: { connect } });
    await relay.connect('tunnel');
    for (const address of ['tunnel', 'leader']) await rejects(relay.connect(address), /no route/);
    expect(dialled).to.deep.equal(['tunnel', 'tunnel', 'leader', 'tunnel']);
  });
});
