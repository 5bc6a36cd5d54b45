import { expect } from 'chai';
import { describe, it } from 'mocha';
import { leadToken, RESTORE_TERM_GAP, withDueSkip, withSkipOf } from '../../src/model/lead-tokens.js';
import { decodeConfiguration, encodeConfiguration } from '../../src/model/configuration.js';
import { EARLIEST_DATE } from '../../src/model/trusted-date.js';
import { BUILD_VERSIONS } from '../../src/model/versions.js';
import { command, Net, type NetOptions, RELEASED_BUILD, voters } from '../support/net.js';

const IDS = ['a', 'b', 'c'];
const commandAfterRestore = () => ({ payload: command('R').payload, clusterVersion: 11 });

/** Starts all nodes again as `raftctl recover` and a restore leave them. */
function restore(net: Net, how?: 'loading'): void {
  for (const [id, node] of net.nodes) {
    net.crash(id);
    node.hardState = { term: node.hardState.term + RESTORE_TERM_GAP, votedFor: undefined };
  }
  for (const id of net.nodes.keys()) net.restart(id, how);
}

function used(options: NetOptions = { commandAfterRestore }): Net {
  const net = new Net(IDS, options);
  net.elect('a');
  net.propose('a', 'x');
  net.advance(200);
  return net;
}

describe("the app's command after a restore", () => {
  it('follows the version that it needs, and comes before every new command', () => {
    const net = used();
    expect(net.node('a').log, 'a new group has none').to.equal('c-x');
    restore(net);
    net.elect('b');
    net.propose('b', 'y');
    net.advance(200);
    for (const node of net.nodes.values()) {
      expect(node.committedLog).to.equal('c-xcR-y');
      expect(node.state.configuration.clusterVersion).to.equal(11);
    }
  });

  it('is not repeated by later leaders, but by the next restore', () => {
    const net = used();
    restore(net);
    net.elect('a');
    for (const id of IDS) net.crash(id);
    for (const id of IDS) net.restart(id);
    expect(net.elect('c').log).to.equal('c-xcR--');
    restore(net);
    expect(net.elect('b').log).to.equal('c-xcR--cR-');
  });

  it('is appended by the next leader if only the configuration has survived', () => {
    const net = used();
    restore(net);
    net.elect('a');
    for (const [id, node] of net.nodes) {
      net.crash(id);
      node.disk.length -= 2;
      node.noted = 0;
    }
    for (const id of IDS) net.restart(id);
    expect(net.elect('b').log).to.equal('c-xcR-');
  });

  it('is appended by the next leader if only the raises of two leaders have survived', () => {
    const net = used({
      commandAfterRestore: () => ({ ...commandAfterRestore(), clusterVersion: 6 }),
      configuration: { ...voters(...IDS), clusterVersion: 1 },
      build: RELEASED_BUILD,
    });
    restore(net);
    for (const leader of ['a', 'b']) {
      net.elect(leader);
      for (const [id, node] of net.nodes) {
        net.crash(id);
        node.disk.length -= 2;
        node.noted = 0;
        node.build = BUILD_VERSIONS;
      }
      for (const id of IDS) net.restart(id);
    }
    expect(net.elect('c').log).to.equal('c-xccR-');
  });

  it('waits for the state of its leader, if it depends on that', () => {
    for (const restoreNeedsState of [true, false]) {
      const net = used({ commandAfterRestore, restoreNeedsState });
      for (const id of IDS) net.record(id);
      restore(net, 'loading');
      net.advance(5_000);
      expect(net.leaders()).to.have.lengthOf(restoreNeedsState ? 0 : 1);
      net.step('b', { type: 'snapshotInstalled', now: net.now });
      net.advance(5_000);
      expect(net.leaders().map(({ id }) => id)).to.deep.equal(['b']);
    }
  });

  it('delays no election of a group that has it already', () => {
    const net = used({ commandAfterRestore, restoreNeedsState: true });
    for (const id of IDS) net.record(id);
    for (const id of IDS) net.crash(id);
    for (const id of IDS) net.restart(id, 'loading');
    net.advance(5_000);
    expect(net.leaders()).to.have.lengthOf(1);
  });

  it('leaves the log and the version alone if the app has none', () => {
    const net = used({});
    restore(net);
    const leader = net.elect('b');
    expect([leader.log, leader.state.configuration.clusterVersion]).to.deep.equal(['c-x-', 10]);
  });
});

describe('the skip of the tokens of lead', () => {
  const RESTORED = 2 ** 32;
  const DATE = EARLIEST_DATE + 86_400_000;
  const base = { ...voters(...IDS), clusterVersion: 11 };
  const skipped = withDueSkip(base, RESTORED, () => DATE);

  it('is logged once by the first leader after a restore, for all members', () => {
    const net = used({ configuration: base });
    restore(net);
    const { term } = net.elect('b').state;
    net.advance(200);
    for (const id of IDS) net.crash(id);
    for (const id of IDS) net.restart(id);
    const { log, state } = net.elect('c');
    expect(log).to.equal('c-xc--');
    expect(leadToken(state.configuration, state.term)).to.equal(EARLIEST_DATE * 1_000 + state.term - term);
  });

  it('is absent without a restore, and below cluster version 11', () => {
    expect(withDueSkip(base, 7, () => DATE)).to.equal(base);
    const older = { ...skipped, clusterVersion: 10 };
    expect(withDueSkip(older, 2 * RESTORED, () => DATE)).to.equal(older);
    expect([leadToken(base, 7), leadToken(older, 2 * RESTORED)]).to.deep.equal([7, 2 * RESTORED]);
  });

  it('is stored, and rises by the gap of the terms if the clock is behind', () => {
    const restored = withSkipOf(base, decodeConfiguration(encodeConfiguration(skipped)));
    const next = withDueSkip(restored, 2 * RESTORED, () => DATE - 1);
    expect(leadToken(next, 2 * RESTORED)).to.equal(DATE * 1_000 + RESTORED);
  });
});
