import { nodeId, storeId, type LocalIdentity } from '@lolraft/raft-core';
import { PROTOCOL_MAX, PROTOCOL_MIN } from '@lolraft/raft-wire/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { agreeOnProtocol, checkHello, checkHelloReply } from '../src/connection/handshake.js';

const local: LocalIdentity = {
  cluster: 'a'.repeat(32) as LocalIdentity['cluster'],
  node: nodeId('n1'),
  store: storeId('1'.repeat(32)),
  incarnation: 1,
  clusterVersionMin: 1,
  clusterVersionMax: 1,
};
const peer: LocalIdentity = { ...local, node: nodeId('n2'), store: storeId('2'.repeat(32)), incarnation: 2 };
const foreignPeer: LocalIdentity = { ...peer, cluster: 'b'.repeat(32) as LocalIdentity['cluster'] };

/** Each side checks for itself: the other may run another build, or not be a node at all. */
describe('the peer handshake', () => {
  const hello = (identity: LocalIdentity, target?: string) =>
    checkHello(
      {
        type: 'peer',
        protocolMin: PROTOCOL_MIN,
        protocolMax: PROTOCOL_MAX,
        identity,
        target: target === undefined ? undefined : nodeId(target),
        token: undefined,
      },
      local,
    )?.reason;
  const reply = (identity: LocalIdentity, target = 'n2') =>
    checkHelloReply({ type: 'peer', protocol: PROTOCOL_MAX, identity }, nodeId(target), local);

  it('refuses all peers, without naming a cluster, while the node waits for its bootstrap', () => {
    const waiting = { ...local, cluster: '0'.repeat(32) as LocalIdentity['cluster'] };
    const versions = { protocolMin: PROTOCOL_MIN, protocolMax: PROTOCOL_MAX };
    const refusal = checkHello(
      { type: 'peer', ...versions, identity: peer, target: undefined, token: undefined },
      waiting,
    );
    expect(refusal).to.include({ reason: 'wrong_cluster', message: 'n1 has no cluster yet' });
  });

  it('accepts a dial only from another node of the same cluster that targets this one', () => {
    expect(hello(peer)).to.equal(undefined);
    expect(hello(peer, 'n1')).to.equal(undefined);
    expect(hello(foreignPeer)).to.equal('wrong_cluster');
    expect(hello(peer, 'n3')).to.equal('wrong_node');
    expect(hello({ ...peer, node: local.node })).to.equal('same_node');
    expect(hello(local)).to.equal('same_node');
  });

  it('accepts a reply only from the targeted node of the same cluster', () => {
    expect(reply(peer)).to.equal(undefined);
    expect(reply(foreignPeer)).to.match(/cluster/);
    expect(reply(peer, 'n3')).to.match(/n1 meant to reach n3, and reached n2/);
    expect(reply({ ...peer, node: local.node }, 'n1')).to.match(/two nodes run under the id n1/);
    expect(reply(local, 'n1')).to.match(/a connection of n1 to itself/);
  });

  it('needs a build with the floor of cluster versions, on either side', () => {
    const own = { ...local, clusterVersionMax: 11 };
    const versions = { protocolMin: PROTOCOL_MIN, protocolMax: PROTOCOL_MAX, target: undefined, token: undefined };
    for (const clusterVersionMax of [9, 10]) {
      const identity = { ...peer, clusterVersionMax };
      const refusal = checkHello({ type: 'peer', ...versions, identity }, own);
      expect(refusal?.reason).to.equal(clusterVersionMax === 9 ? 'cluster_version' : undefined);
      expect(checkHelloReply({ type: 'peer', protocol: PROTOCOL_MAX, identity }, peer.node, own)).to.deep.equal(
        refusal && { message: refusal.message, ...refusal.grounds },
      );
    }
  });

  it('requires a common protocol version', () => {
    const speaks = (protocolMin: number, protocolMax: number) =>
      agreeOnProtocol({ type: 'client', protocolMin, protocolMax });
    expect(speaks(PROTOCOL_MIN, PROTOCOL_MAX + 5)).to.equal(PROTOCOL_MAX);
    expect(speaks(PROTOCOL_MAX + 1, PROTOCOL_MAX + 5)).to.include({ reason: 'protocol_version' });
  });
});
