import { expect } from 'chai';
import { describe, it } from 'mocha';
import { EntryBatch } from '../../src/model/entry-batch.js';
import { nodeId } from '../../src/model/ids.js';
import type { ConsensusMessage } from '../../src/model/messages.js';
import type { TaggedRecord } from '../../src/model/state.js';
import { command, Net, voters } from '../support/net.js';

const record: TaggedRecord = {
  index: 2,
  term: 1,
  time: 0,
  size: 100,
  checksum: 1,
  version: 1,
  tag: Uint8Array.of(1),
  configuration: voters('a', 'b', 'c'),
  configurationIndex: 0,
};
const offer: ConsensusMessage = { type: 'snapshotOffer', term: 1, record, realm: undefined };

/** Entries 1 to 3, all committed, which is more than the snapshot has. */
function appendAll(net: Net): void {
  const entries = EntryBatch.pack(1, 1, 0, ['x', 'y', 'z'].map(command));
  inject(net, { type: 'append', term: 1, prevIndex: 0, prevTerm: 0, commit: 3, entries });
  net.sync('b');
  expect(net.node('b').committed).to.equal(3);
}

function inject(net: Net, message: ConsensusMessage): void {
  net.step('b', { type: 'message', now: net.now, from: nodeId('a'), store: net.node('a').store, message });
}

describe('a snapshot older than the commit index (rule 14)', () => {
  it('is not fetched', () => {
    const net = new Net(['a', 'b', 'c']);
    appendAll(net);
    inject(net, offer);
    expect(net.node('b').of('fetchSnapshot')).to.have.length(0);
    expect(net.messages('appendReply', 'b').at(-1)?.message, 'the leader learns what the log has').to.include({
      accepted: true,
      matchIndex: 3,
    });
  });

  it('is discarded if the commit index passed it during the fetch', () => {
    const net = new Net(['a', 'b', 'c']);
    inject(net, offer);
    expect(net.node('b').of('fetchSnapshot')).to.have.length(1);
    appendAll(net);
    net.step('b', { type: 'snapshotFetched', now: net.now, record });
    net.sync('b');
    expect(net.node('b').of('dropSnapshot')).to.have.length(1);
    expect(net.node('b').of('installSnapshot')).to.have.length(0);
    expect(net.node('b').log).to.equal('xyz');
  });
});
