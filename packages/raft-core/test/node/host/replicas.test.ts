import { expect } from 'chai';
import { describe, it } from 'mocha';
import { SnapshotStoreError, StorageFullError } from '../../../src/model/errors.js';
import { groupId, nodeId } from '../../../src/model/ids.js';
import type { MemberChange } from '../../../src/model/membership.js';
import { PeerTopic } from '../../../src/model/messages.js';
import { memberId } from '../../../src/model/replica-ids.js';
import { checkEnvelopeGroup } from '../../../src/model/replica-names.js';
import { add, type Hosts, hosts, id, membersOfX, X } from '../../support/replica-hosts.js';
import { ListApp, watch } from '../../support/snapshot-cluster.js';

const encoder = new TextEncoder();

describe('a group that returns to a host', () => {
  it('needs a higher number than it ever had there, also after a restart', async () => {
    const cluster = await hosts();
    expect(await cluster.create('c', 3)).to.equal('GROUP_EXISTS');
    await cluster.end(cluster.host('c').removeGroup(X));
    expect(await cluster.create('c', 0)).to.equal('GROUP_REMOVED');
    expect(await cluster.create('c', 3)).to.equal('done');
    for (const _ of ['before', 'after']) {
      expect(cluster.host('c').listGroups()).to.deep.include({ id: X, state: 'running', replica: 3 });
      expect(cluster.host('c').groups.get(X)).to.include({ id: X, replica: 3 });
      expect(cluster.x('c').status()).to.include({ group: 'x', id: 'c.3' });
      for (const replica of [0, 3, 4]) expect(await cluster.create('c', replica)).to.equal('GROUP_EXISTS');
      await cluster.restart('c');
    }
    await cluster.end(cluster.host('c').stopGroup(X));
    await cluster.end(cluster.host('c').startGroup(X, { app: new ListApp() }));
    await cluster.end(cluster.host('c').removeGroup(X));
    for (const _ of ['before', 'after']) {
      for (const replica of [0, 2, 3]) expect(await cluster.create('c', replica)).to.equal('GROUP_REMOVED');
      await cluster.restart('c');
    }
    for (const replica of [-1, 4.5, NaN, 1e15]) expect(await cluster.create('c', replica)).to.equal('INVALID_ARGUMENT');
    expect(await cluster.create('c', 4)).to.equal('done');
    await cluster.close();
  });

  it('applies its whole log after a stop and a start, although no write follows', async () => {
    const cluster = await hosts();
    await cluster.lead('a');
    await cluster.writeText('last');
    const { lastIndex } = cluster.x('c').status();
    await cluster.until(
      'c has the comparison of that write',
      () => cluster.x('c').status().commitIndex === lastIndex + 2,
    );
    await cluster.end(cluster.host('c').stopGroup(X));
    await cluster.end(cluster.host('c').startGroup(X, { app: cluster.newApp('c') }));
    await cluster.until('c has the write', () => cluster.apps.get('c')?.state.at(-1)?.endsWith('last') === true);
    await cluster.close();
  });

  it('goes on after a removal or a creation that has failed half way', async () => {
    const cluster = await hosts();
    const { storage } = cluster.node('c');
    await cluster.end(cluster.x('c').takeSnapshot());
    const { snapshots } = cluster.node('c');
    snapshots.before = (what) => {
      if (what === 'delete') throw new SnapshotStoreError('away', { retryable: true });
      return undefined;
    };
    expect(await cluster.outcome(cluster.host('c').removeGroup(X))).to.not.equal('done');
    await cluster.restart('c');
    expect(await cluster.create('c', 0)).to.equal('GROUP_REMOVED');
    snapshots.before = () => undefined;
    storage.before = (_, writes) => {
      if (writes.some(({ group }) => group === 'x_-_9')) throw new StorageFullError('no space');
      return undefined;
    };
    expect(await cluster.create('c', 9)).to.equal('STORAGE_FULL');
    expect(await cluster.create('c', 2)).to.equal('done');
    expect([...storage.groups.keys()]).to.deep.equal(['main', 'x_-_2']);
    expect(snapshots.paths.filter((path) => path.includes('/x/'))).to.deep.equal([]);
    await cluster.close();
  });

  for (const isShared of [false, true])
    it(`gets a snapshot from a leader with a number, in ${isShared ? 'a shared' : 'its own'} realm`, async () => {
      const cluster = await hosts({ isShared, compaction: { trailingEntries: 0 } });
      await cluster.comeBack('b', 17);
      await cluster.lead('b');
      await cluster.writeText('second');
      await cluster.end(cluster.x('b').takeSnapshot());
      await cluster.comeBack('c', 2);
      await cluster.writeText('third');
      expect(cluster.apps.get('c')?.installs.at(-1)).to.be.above(0);
      expect(cluster.apps.get('c')?.state).to.deep.equal(cluster.apps.get('a')?.state);
      expect(membersOfX(cluster, 'c')).to.deep.equal(['a', 'b.17', 'c.2']);
      expect(cluster.x('c').status().leader).to.equal('b.17');
      expect(
        cluster
          .x('c')
          .status()
          .peers.map(({ connected }) => connected),
      ).to.deep.equal([true, true]);
      await cluster.restart('c');
      await cluster.writeText('fourth');
      await cluster.end(cluster.host('c').removeGroup(X));
      expect(cluster.node('c').snapshots.paths.filter((path) => path.includes('/x/c'))).to.deep.equal([]);
      await cluster.close();
    });

  it('keeps its vote under names that every storage accepts', async () => {
    const cluster = await hosts();
    await cluster.comeBack('b', 17);
    await cluster.comeBack('c', 2);
    await cluster.lead('b');
    for (const { stored } of cluster.node('c').storage.groups.values()) {
      groupId(stored.group);
      nodeId(stored.hardState.votedFor ?? 'nobody');
    }
    await cluster.restart('c');
    expect(cluster.x('c').consensusState.votedFor).to.equal('b.17');
    await cluster.close();
  });

  it('rests, and wakes when the host of its leader closes or is silent', async () => {
    const cluster = await hosts();
    await cluster.comeBack('b', 1);
    await cluster.comeBack('c', 1);
    for (const isSilent of [false, true]) {
      await cluster.lead('b');
      await cluster.writeText('busy');
      await cluster.until('x rests', () => ['a', 'c'].every((name) => cluster.x(name).consensusState.atRest));
      if (isSilent) cluster.cut('b');
      else await cluster.stop('b');
      await cluster.until('another leads', () => ['a', 'c'].some((name) => cluster.x(name).status().role === 'leader'));
      cluster.heal();
      await cluster.restart('b');
      await cluster.writeText('again');
    }
    await cluster.close();
  });

  it('compares its replicas', async () => {
    const cluster = await hosts();
    await cluster.comeBack('b', 1);
    await cluster.comeBack('c', 2);
    await cluster.lead('b');
    cluster.sent.length = 0;
    await cluster.writeText('compared');
    const responds = (): boolean =>
      cluster.sent.some(
        ({ group, message }) => group === 'x.2.1' && message.type === 'peerResponse' && message.payload !== undefined,
      );
    await cluster.until('c.2 sends b.1 its digests', responds);
    await cluster.close();
  });

  it('ignores messages from or to a former replica', async () => {
    const cluster = await hosts();
    await cluster.comeBack('c', 2);
    await cluster.writeText('second');
    const { term, lastIndex } = cluster.x('a').status();
    cluster.sent.length = 0;
    for (const group of ['x', 'x.0.1', 'x.0.3']) {
      cluster.deliver('a', 'c', group, { type: 'memberRemoved', term });
      cluster.deliver('a', 'c', group, { type: 'heartbeat', term: term + 5, commit: 0, round: 1 });
      const payload = new Uint8Array(0);
      cluster.deliver('a', 'c', group, { type: 'peerRequest', term: 0, id: 99, topic: PeerTopic.Description, payload });
    }
    await cluster.clock.settle();
    expect(cluster.x('c').status()).to.include({ term, failure: undefined });
    // With b and c cut off, only the late response of the former replica could commit the write.
    cluster.cut('a');
    const write = watch(cluster.x('a').write(encoder.encode('alone')));
    await cluster.clock.settle();
    for (const group of ['x', 'x.1.0'])
      cluster.deliver('c', 'a', group, { type: 'appendReply', term, accepted: true, matchIndex: lastIndex + 1 });
    await cluster.clock.settle();
    expect(write.ending).to.equal('open');
    cluster.deliver('c', 'a', 'x.2.0', { type: 'appendReply', term, accepted: true, matchIndex: lastIndex + 1 });
    await cluster.clock.settle();
    expect(write.ending).to.equal('done');
    await cluster.close();
  });

  it('uses other request ids after a restart, so that no late response settles a request', async () => {
    const cluster = await hosts();
    const idsOfRequests = async (): Promise<number[]> => {
      await cluster.lead('a');
      cluster.sent.length = 0;
      await cluster.restart('c');
      await cluster.lead('c');
      await cluster.writeText('compared');
      const ids = (): number[] =>
        cluster.sent.flatMap(({ from, message }) => (from === 'c' && message.type === 'peerRequest' ? message.id : []));
      await cluster.until('c requests digests', () => ids().length > 0);
      return ids();
    };
    const former = await idsOfRequests();
    for (const each of await idsOfRequests()) expect(former).to.not.include(each);
    await cluster.close();
  });

  it('notifies a replica that has missed its removal', async () => {
    const cluster = await hosts();
    await cluster.comeBack('c', 2);
    expect(await cluster.change({ type: 'demote', id: id('c') })).to.equal('done');
    await cluster.writeText('second');
    await cluster.stop('c');
    expect(await cluster.change({ type: 'remove', id: id('c') })).to.equal('done');
    await cluster.lead('b');
    await cluster.restart('c');
    await cluster.until('c.2 stops', () => cluster.x('c').failure?.code === 'REMOVED');
    await cluster.close();
  });

  it('replaces its former replica, and never has two members on one host', async () => {
    const cluster = await hosts();
    await cluster.end(cluster.host('c').removeGroup(X));
    await cluster.create('c', 2);
    const twice = cluster.x('a').changeMembership([{ ...add('c.2'), address: 'mem:other' } as MemberChange]);
    expect(await cluster.end(twice).catch(String)).to.match(/c\.2 and c would both be on c/);
    const by = { id: id('c.2'), address: 'mem:c' };
    expect(await cluster.change({ type: 'replace', id: id('c'), by })).to.equal('done');
    await cluster.writeText('second');
    expect(await cluster.change(add('c', 'learner')), 'add means the exact id').to.equal('INVALID_ARGUMENT');
    expect(membersOfX(cluster, 'a')).to.deep.equal(['a', 'b', 'c.2']);
    await cluster.close();
  });

  it('has ids of one form only', async () => {
    for (const text of ['a.0', 'a.01', 'a.', '.1', 'a.1.2', 'a.b', 'a.1e3', `${'a'.repeat(60)}.1`])
      expect(() => memberId(text), text).to.throw(/not valid|more than/);
    expect(() => nodeId('a.1')).to.throw(/not valid/);
    for (const text of ['x.0.0', 'x.1', 'x.01.1', '/.1.1', 'x.1.1.1'])
      expect(() => checkEnvelopeGroup(text), text).to.throw(/not valid/);
    const cluster = await hosts();
    const reserved = cluster.host('a').createGroup('x_-_1', { initial: 'existing', app: new ListApp() });
    expect(await cluster.outcome(reserved)).to.equal('INVALID_ARGUMENT');
    await cluster.close();
  });
});

describe('a group that is recovered while its host runs', () => {
  async function recover(cluster: Hosts): Promise<void> {
    const { lastIndex, lastTerm, term } = cluster.x('a').status();
    const recovery = { lastIndex, lastTerm, term, removed: [], commands: [] };
    await cluster.end(cluster.host('a').recoverGroup(X, recovery));
    await cluster.until('a leads', () => cluster.x('a').status().role === 'leader');
  }

  it('does not reuse a session id from a lost entry', async () => {
    const cluster = await hosts();
    await cluster.lead('b');
    cluster.cut('a');
    const lost: number[] = [];
    for (let i = 0; i < 8; i++) lost.push((await cluster.end(cluster.x('b').session('open', 0))).session);
    for (const name of 'bc') await cluster.stop(name);
    await recover(cluster);
    const { session, index } = await cluster.end(cluster.x('a').session('open', 0));
    expect(lost).to.include(index).and.not.to.include(session);
    await cluster.close();
  });
});
