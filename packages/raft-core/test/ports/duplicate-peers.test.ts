import { expect } from 'chai';
import { nodeId, type PeerIdentity, storeId } from '../../src/index.js';
import { isDuplicate, isOnlyKnown, isRunningCopy } from '../../src/ports/duplicate-peers.js';

describe('two processes with one node id', () => {
  const original: PeerIdentity = {
    node: nodeId('a'),
    store: storeId('1'.repeat(32)),
    incarnation: 1,
    clusterVersionMin: 1,
    clusterVersionMax: 1,
  };
  const copy: PeerIdentity = { ...original, incarnation: 2, history: [1] };
  const empty: PeerIdentity = { ...original, store: storeId('2'.repeat(32)), incarnation: 3 };

  it('are duplicates only if they are two starts of one store', () => {
    expect(isDuplicate(original, copy)).to.equal(true);
    expect(isDuplicate(copy, original)).to.equal(true);
    for (const other of [{ ...original }, empty, { ...copy, node: nodeId('b') }]) {
      expect(isDuplicate(original, other)).to.equal(false);
      expect(isRunningCopy(original, other, false)).to.equal(false);
    }
  });

  it('a copy is stopped if its original responds', () => {
    expect(isRunningCopy(original, copy, false)).to.equal(true);
  });

  it('the process that the responder was copied from is not stopped', () => {
    expect(isRunningCopy(copy, original, false)).to.equal(false);
  });

  it('a process with precedence is not stopped, even without a history', () => {
    expect(isRunningCopy({ ...copy, history: [] }, original, true)).to.equal(false);
  });

  it('a store is preferred only if the cluster knows it and not the other', () => {
    const host = { knows: (peer: PeerIdentity): boolean => peer === original };
    expect(isOnlyKnown(original, empty, host)).to.equal(true);
    expect(isOnlyKnown(empty, original, host)).to.equal(false);
    expect(isOnlyKnown(original, copy, host)).to.equal(false);
    for (const other of [{}, { knows: () => true }, { knows: () => false }])
      expect(isOnlyKnown(original, empty, other)).to.equal(false);
  });
});
