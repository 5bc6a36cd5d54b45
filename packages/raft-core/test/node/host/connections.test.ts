import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { DEFAULT_GROUP } from '../../../src/model/ids.js';
import { SnapshotCluster } from '../../support/snapshot-cluster.js';

describe('hosts that connect', () => {
  let all: SnapshotCluster;
  beforeEach(() => {
    all = new SnapshotCluster(['a', 'b', 'c'], {});
  });
  afterEach(() => all.close());

  it('elect a leader without waiting for an election timeout', async () => {
    for (const id of ['a', 'b', 'c']) await all.start(id);
    await all.clock.settle();
    await all.clock.advance(200);
    expect([...all.nodes.values()].filter(({ group }) => group.status().role === 'leader')).to.have.length(1);
  });

  it('drop messages that were queued while the peer was disconnected', async () => {
    const leader = await all.up();
    const { identity } = all.node(leader.id === 'c' ? 'b' : 'c');
    const { handlers } = leader;
    if (identity === undefined || handlers === undefined) expect.fail('both run');
    handlers.onPeerDown(identity, 'reset');
    const message = { type: 'preVoteRequest', term: 99, lastIndex: 0, lastTerm: 0 } as const;
    handlers.onMessages(identity, [{ group: DEFAULT_GROUP, message }]);
    const before = all.sent.length;
    handlers.onPeerUp(identity);
    await all.clock.settle();
    const types = all.sent.slice(before).map(({ message: sent }) => sent.type);
    expect(types).to.not.include('preVoteReply');
    expect(types).to.not.have.length(0);
  });

  it('drop messages that were queued for the previous connection', async () => {
    const leader = await all.up();
    const { identity } = leader;
    const { handlers } = all.node(leader.id === 'c' ? 'b' : 'c');
    if (identity === undefined || handlers === undefined) expect.fail('both run');
    const responds = async (round: number, meanwhile: () => void): Promise<boolean> => {
      const message = { type: 'heartbeat', term: leader.group.status().term, commit: 0, round } as const;
      handlers.onMessages(identity, [{ group: DEFAULT_GROUP, message }]);
      meanwhile();
      await all.clock.settle();
      return all.sent.some(({ message: sent }) => sent.type === 'heartbeatReply' && sent.round === round);
    };
    const reconnect = (): void => {
      handlers.onPeerDown(identity, 'reset');
      handlers.onPeerUp(identity);
    };
    expect([await responds(1_000, () => undefined), await responds(1_001, reconnect)]).to.deep.equal([true, false]);
  });
});
