import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { clusterId, DEFAULT_GROUP, nodeId } from '../../../src/model/ids.js';
import type { MemberOption } from '../../../src/node/bootstrap/bootstrap.js';
import type { NewGroupOptions } from '../../../src/node/host/host-options.js';
import { encodeResource } from '../../../src/node/snapshots/format/resource.js';
import { RELEASED_BUILD, storeOf, voters } from '../../support/net.js';
import { Hosts } from '../../support/replica-hosts.js';
import { ListApp, type NodeSettings, SnapshotNode } from '../../support/snapshot-cluster.js';

const IDS = ['a', 'b', 'c'];
const NAME = { name: 'test', token: '' };
const RELEASED: NodeSettings = { build: RELEASED_BUILD, cluster: { ...NAME, initialVersion: 1 } };
const membersOf = (ids: readonly string[]) => ids.map((id) => ({ id, address: `mem:${id}` }));

describe('rule 20: the cluster version', () => {
  let cluster: Hosts;
  afterEach(() => cluster.close());

  async function start(settings: NodeSettings = {}, ids = IDS): Promise<void> {
    cluster = new Hosts(ids, { cluster: NAME });
    for (const id of ids) await cluster.start(id, settings);
  }

  async function restart(settings: NodeSettings = {}): Promise<void> {
    await cluster.close();
    for (const id of cluster.nodes.keys()) await cluster.start(id, settings);
  }

  /** Waits until a leader of the group has committed its whole log. */
  async function versionOf(group = 'main'): Promise<number | undefined> {
    const find = () =>
      [...cluster.nodes.values()]
        .flatMap(({ host }) => host?.status() ?? [])
        .find((each) => each.group === group && each.role === 'leader' && each.commitIndex === each.lastIndex);
    await cluster.until(`${group} has a leader`, () => find() !== undefined);
    return find()?.clusterVersion;
  }

  async function create(group: string, ids = IDS, options: Partial<NewGroupOptions> = {}): Promise<void> {
    for (const id of ids) {
      const input = { initial: 'new', members: membersOf(ids), app: new ListApp(), ...options } as const;
      await cluster.end(cluster.host(id).createGroup(group, input));
    }
  }

  async function upgraded(): Promise<void> {
    await start(RELEASED);
    expect(await versionOf()).to.equal(1);
    await restart();
    expect(await versionOf()).to.equal(10);
  }

  async function raise(group = 'main'): Promise<void> {
    const groups = IDS.map((id) => cluster.host(id).group(group));
    const leader = groups.find((each) => each.status().role === 'leader');
    await cluster.end(Promise.resolve(leader?.raiseClusterVersion(11)));
    await cluster.until('all have the raise', () => groups.every((each) => each.status().clusterVersion === 11));
  }

  async function recover(group: string): Promise<void> {
    const { lastIndex, lastTerm, term } = cluster.host('a').group(group).status();
    await cluster.end(cluster.host('a').recoverGroup(group, { lastIndex, lastTerm, term, removed: [], commands: [] }));
  }

  describe('of a new cluster', () => {
    it('is the highest, in all its groups', async () => {
      await start({ others: { second: new ListApp() } });
      expect([await versionOf(), await versionOf('second')]).to.deep.equal([11, 11]);
    });

    it('is the highest if the hosts begin without groups', async () => {
      await start({ groups: {} });
      await create('x');
      expect(await versionOf('x')).to.equal(11);
    });

    it('is the highest after a restart before the first election', async () => {
      cluster = new Hosts(IDS);
      for (const id of IDS) {
        await cluster.start(id);
        await cluster.stop(id);
      }
      await restart();
      expect(await versionOf()).to.equal(11);
    });

    it('is the highest after a restore of an old backup', async () => {
      const configuration = { ...voters('old'), clusterVersion: 1 };
      const position = { index: 9, term: 1, time: 0, configurationIndex: 1 };
      const header = { cluster: clusterId('1'.repeat(32)), group: DEFAULT_GROUP, configuration, ...position };
      const app = {
        apply: () => [],
        query: () => new Uint8Array(),
        install: () => undefined,
        snapshot: () => ({ read: () => [] }),
      };
      await start({ groups: { main: { app, restore: () => encodeResource(header, [], []) } } });
      expect(await versionOf()).to.equal(11);
    });

    it('is the floor if a member supports no more', async () => {
      cluster = new Hosts(IDS);
      for (const id of IDS) await cluster.start(id, id === 'c' ? { build: RELEASED_BUILD } : {});
      expect(await versionOf()).to.equal(10);
      expect(cluster.node('a').group.status().role).to.equal('leader');
    });

    /** Starts some members, with a record of all three. */
    async function startWithRecord(settings: NodeSettings, ids: string): Promise<MemberOption[]> {
      cluster = new Hosts(IDS);
      const storeAt = (id: string) => cluster.node(id).store;
      const members = membersOf(IDS).map((member) => ({ ...member, initialStore: storeAt(member.id) }));
      for (const id of ids) await cluster.start(id, { members, ...settings });
      return members;
    }

    it('is the floor if the build of a member is not known', async () => {
      await startWithRecord({}, 'ab');
      expect(await versionOf()).to.equal(10);
    });

    for (const initialVersion of [10, 11])
      it(`is ${initialVersion} if init has chosen that, also after a restart before the first election`, async () => {
        const id = '2'.repeat(32);
        const members = await startWithRecord({ cluster: { id, initialVersion } }, 'a');
        await create('x', ['a'], { members });
        expect(
          cluster
            .host('a')
            .status()
            .map(({ lastIndex }) => lastIndex),
        ).to.deep.equal([0, 0]);
        await cluster.stop('a');
        for (const name of IDS) {
          const initial = name === 'a' ? 'new' : 'existing';
          await cluster.start(name, { cluster: { id }, initial, members, others: { x: new ListApp() } });
        }
        expect([await versionOf(), await versionOf('x')]).to.deep.equal([initialVersion, initialVersion]);
      });

    it('is 10 if init has chosen that, and all members restart as new ones before the first election', async () => {
      const id = '2'.repeat(32);
      const members = await startWithRecord({}, '');
      for (const name of IDS) {
        await cluster.start(name, { cluster: { id, initialVersion: 10 }, members });
        await cluster.stop(name);
      }
      await restart({ cluster: { id }, members });
      expect(await versionOf()).to.equal(10);
    });
  });

  describe('of a later group', () => {
    it('is 10 in an upgraded cluster, and 11 once the operator has raised that', async () => {
      await upgraded();
      await create('x');
      expect(await versionOf('x')).to.equal(10);
      await raise();
      await create('y');
      expect(await versionOf('y')).to.equal(11);
      await restart({ others: { x: new ListApp() } });
      expect(await versionOf('x'), 'the next leader of an earlier group').to.equal(10);
    });

    it('is 10 if the upgrade adds the group to the options', async () => {
      await start(RELEASED);
      await versionOf();
      await restart({ groups: { added: { app: new ListApp() }, main: { app: new ListApp() } } });
      expect([await versionOf('added'), await versionOf()]).to.deep.equal([10, 10]);
    });

    it('is 11 without an absent member, but not with one that lacks it', async () => {
      await start();
      await versionOf();
      await cluster.join('d', { build: RELEASED_BUILD, groups: {} });
      await create('x', ['a', 'd']);
      await cluster.until('x has begun', () => cluster.host('a').group('x').status().commitIndex > 0);
      await cluster.end(cluster.host('a').removeGroup('x'));
      const record = membersOf(['a', 'b', 'e']).map((member) => ({
        ...member,
        initialStore: cluster.nodes.get(member.id)?.store ?? storeOf('e'),
      }));
      await create('y', ['a', 'b'], { members: record });
      expect([cluster.host('d').group('x').status().clusterVersion, await versionOf('y')]).to.deep.equal([10, 11]);
    });

    for (const restarted of ['', ', after a restart'])
      it(`is 10 on hosts that have removed all groups of an unraised cluster${restarted}`, async () => {
        cluster = new Hosts(IDS, { groups: {} });
        for (const id of IDS) await cluster.start(id, id === 'c' ? { build: RELEASED_BUILD } : {});
        await create('x');
        await versionOf('x');
        for (const id of IDS) await cluster.end(cluster.host(id).removeGroup('x'));
        if (restarted !== '') await restart();
        await create('y', ['a', 'b']);
        expect(await versionOf('y')).to.equal(10);
      });

    it('is 10 on a host that has lost its directory', async () => {
      await upgraded();
      await cluster.stop('a');
      cluster.nodes.set('a', new SnapshotNode('a', storeOf('a', 1)));
      await cluster.start('a');
      await cluster.until('a has met the cluster', () => cluster.node('a').group.consensusState.late);
      await create('x', ['a']);
      expect(await versionOf('x')).to.equal(10);
    });

    for (const version of [10, 11])
      it(`is ${version} if an empty host leads it, which has not met its cluster of that version`, async () => {
        await upgraded();
        if (version === 11) await raise();
        await cluster.join('d', { groups: {}, initial: 'new', members: membersOf([...IDS, 'd']) });
        await create('w', ['d', 'a']);
        expect(await versionOf('w')).to.equal(version);
        expect(cluster.host('d').group('w').isLeader, 'the empty host leads').to.equal(true);
      });

    it('is 10 on a host whose bootstrap record names its lost directory', async () => {
      cluster = new Hosts(IDS);
      await cluster.start('a', {
        members: membersOf(IDS).map((each) => ({ ...each, initialStore: storeOf(each.id, 1) })),
      });
      await create('x', ['a']);
      expect(await versionOf('x')).to.equal(10);
    });

    for (const clusterVersion of [10, 11])
      it(`is ${clusterVersion} if the caller says so, on hosts without groups`, async () => {
        await start({ groups: {} });
        await create('x', IDS, { clusterVersion });
        expect(await versionOf('x')).to.equal(clusterVersion);
      });
  });

  it('of a refused member is an error in the status, until that member is down or upgraded', async () => {
    await start();
    const { handlers, host } = cluster.node('a');
    const refuse = (peer: string, kind = 'OUTDATED_BUILD') =>
      handlers?.onRefused?.(`${peer} is too old`, `mem:${peer}`, { kind, dialled: nodeId(peer) });
    for (const peer of ['b', 'c', 'removed']) refuse(peer);
    expect(host?.condition().problems?.map(({ severity, text }) => `${severity}: ${text}`)).to.deep.equal([
      'error: b is too old',
      'error: c is too old',
    ]);
    refuse('b', 'CONNECTION_REFUSED');
    await cluster.stop('c');
    await cluster.start('c');
    expect(host?.condition().problems).to.equal(undefined);
  });

  describe('of a recovered group', () => {
    it('is at least the floor', async () => {
      await start(RELEASED);
      await versionOf();
      await cluster.close();
      await cluster.start('a');
      await recover('main');
      expect(cluster.node('a').group.status().clusterVersion).to.equal(10);
      expect(await versionOf()).to.equal(10);
    });

    for (const raised of ['main', 'x'])
      it(`is 11 if only ${raised === 'x' ? 'the group' : 'its cluster'} had that`, async () => {
        await upgraded();
        await create('x');
        await versionOf('x');
        await raise(raised);
        for (const id of 'bc') await cluster.stop(id);
        await recover('x');
        expect(await versionOf('x')).to.equal(11);
      });

    it('is 10 from an empty replica on a host that knows nothing of its cluster', async () => {
      await start({ groups: {} }, ['a']);
      await create('x', ['a'], { initial: 'existing' });
      await recover('x');
      expect(await versionOf('x')).to.equal(10);
    });
  });

  it('stays as it is if a program asks for a version up to the floor', async () => {
    await start();
    expect(await versionOf()).to.equal(11);
    const leader = IDS.map((id) => cluster.host(id).group('main')).find((each) => each.isLeader);
    for (const version of [5, 10]) await cluster.end(Promise.resolve(leader?.raiseClusterVersion(version)));
    expect(await versionOf()).to.equal(11);
  });
});
