import { type MemberChange, nodeId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { NumberedWrites } from '@lolraft/tool-demo';
import { LOAD } from '../support/load.js';
import { Fleet } from './support/fleet.js';
import { RecordedLoad } from './support/recorded-load.js';

const INITIAL_MEMBERS = ['n1', 'n2', 'n3'];
const BETWEEN = 15;
/** Milliseconds between two writes. The pause leaves CPU time for the nodes. */
const PAUSE = 120 / LOAD;

/** The changes that replace each old node with a new one, which is already running and waits to join. */
async function replacements(fleet: Fleet, from: readonly string[], to: readonly string[]): Promise<MemberChange[]> {
  await Promise.all(to.map((id) => fleet.join(id, from)));
  return from.map((id, i): MemberChange => {
    const by = fleet.node(to[i] ?? '');
    return { type: 'replace', id: nodeId(id), by: { id: nodeId(by.id), address: by.address } };
  });
}

describe('a cluster of three processes moves to three other ones under load', function () {
  this.timeout(300_000);

  let fleet: Fleet;
  before(async () => {
    fleet = await Fleet.bootstrap(INITIAL_MEMBERS);
  });
  after(() => fleet[Symbol.asyncDispose]());

  // The second move starts from the result of the first.
  for (const [how, together, from, to] of [
    ['one node at a time', false, INITIAL_MEMBERS, ['m1', 'm2', 'm3']],
    ['all at once', true, ['m1', 'm2', 'm3'], ['k1', 'k2', 'k3']],
  ] as const) {
    it(`${how}: nothing acknowledged is lost, clients follow, and the old processes end by themselves`, async () => {
      await fleet.clear(...from);
      // These two clients know only the old nodes.
      await using load = new RecordedLoad(fleet, from);
      const writes = new NumberedWrites(fleet.client(...from));
      const streaming = new AbortController();
      const stream = writes.until(streaming.signal, PAUSE);
      try {
        await load.more(BETWEEN);
        const changes = await replacements(fleet, from, to);
        const [first] = to;
        expect(fleet.log(first)).to.include(
          `waits to be added to the cluster: raftctl add ${first} ${fleet.node(first).address}`,
        );
        const administrator = fleet.client(...from);
        for (const step of together ? [changes] : changes.map((change) => [change])) {
          await administrator.changeMembership(step);
          await load.more(BETWEEN);
        }
        await Promise.all(from.map((id) => fleet.removed(id)));
        await load.more(BETWEEN);
      } finally {
        streaming.abort();
        await stream;
      }
      await load.check();
      for (const id of to)
        expect(await writes.problemOn(fleet.transport, fleet.node(id).address), id).to.equal(undefined);
      expect(writes.acknowledged).to.be.above(0);
      const { membership } = await fleet.client(...to).status();
      expect(membership.members.map(({ id, role }) => `${id} ${role}`)).to.deep.equal(to.map((id) => `${id} voter`));
      expect(membership.joint).to.equal(false);

      // A removed node reports its removal at a restart, although none of its former peers runs.
      const again = await fleet.launch(from[0]);
      expect(await again.exited).to.deep.equal({ code: 3, signal: null });
      expect(again.logTail(1)[0]).to.match(new RegExp(`^kvs: ${from[0]} was removed from the cluster`));
    });
  }
});
