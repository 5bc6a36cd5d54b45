import { mkdirSync } from 'node:fs';
import { connectionOf } from '@lolraft/cli';
import { type RaftApp, type RaftHost } from '@lolraft/raft-core';
import { run } from '@lolraft/raftctl';
import { freePorts, LocalCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type RaftAppNode, start } from 'lolraft';
import { after, before, describe, it } from 'mocha';

const IDS = ['n1', 'n2', 'n3'];
/** Groups that have all nodes as members. The group `pair` has only n2 and n3. */
const TENANTS = Array.from({ length: 100 }, (_, i) => `t${i}`);
const POISON = Uint8Array.of(255);

interface Status {
  readonly healthy: boolean;
  readonly problems: readonly { kind: string; subject?: string; text: string; groups?: string[] }[];
  readonly groups: readonly { group: string; state: string; leader?: string; members: { id: string }[] }[];
}

/** The groups whose app has got a query. */
const queried = new Set<string>();

/** An app that has no state, and fails on `POISON`. */
function tenantApp({ group }: { readonly group: string }): RaftApp {
  return {
    apply: (commands) =>
      commands.map(({ payload }) => {
        if (payload[0] === POISON[0]) throw new Error('secret');
        return payload;
      }),
    query() {
      queried.add(group);
      return new Uint8Array();
    },
    install: () => undefined,
    snapshot: () => ({
      async *read() {
        yield Uint8Array.of(1);
      },
    }),
  };
}

describe('the operation of nodes with many groups', function () {
  this.timeout(60_000);
  const cluster = new LocalCluster<RaftAppNode>();
  let endpoint = 'n1';
  const node = (id: string): RaftAppNode => cluster.nodes.get(id) ?? expect.fail(`${id} does not run`);
  const host = (id: string): RaftHost => node(id).raft.host;
  const address = (id: string): string => cluster.members[id] ?? '';
  const get = async (id: string, path: string): Promise<string> =>
    (await fetch(new URL(path, node(id).httpUrl))).text();
  const pageShows = (id: string, text: string): Promise<unknown> =>
    until(async () => (await get(id, '/status')).includes(text), `the page of ${id} shows ${text}`);

  async function raftctl(...args: string[]): Promise<{ code: number; out: string; err: string }> {
    const [out, err]: [string[], string[]] = [[], []];
    const terminal = {
      isWatched: false,
      canAsk: false,
      drained: () => Promise.resolve(),
      print: (line: string) => void out.push(line),
      note: (line: string) => void err.push(line),
      progress: () => undefined,
      ask: () => Promise.resolve(''),
    };
    const code = await run([...args, '--endpoints', address(endpoint)], { terminal, connect: connectionOf });
    return { code, out: out.join('\n'), err: err.join('\n') };
  }

  /** Waits until `status` has exactly these problems, apart from warnings about a busy machine. */
  async function statusWith(...expected: string[]): Promise<Status> {
    let status: Status | undefined;
    const found = (): string[] =>
      (status?.problems ?? [])
        .filter(({ kind }) => !['eventLoop', 'threadPool', 'diskSlow'].includes(kind))
        .map(({ kind, subject }) => [kind, subject ?? []].flat().join('/'))
        .sort();
    await until(
      async () => {
        status = JSON.parse((await raftctl('status', '--json')).out) as Status;
        return found().join() === expected.toSorted().join();
      },
      () => `${found().join()} is ${expected.join()}`,
    );
    return status ?? expect.fail();
  }

  async function create(group: string, members: readonly string[]): Promise<void> {
    await Promise.all(members.map((id) => node(id).createGroup(group, { members, timeout: 60_000 })));
  }

  before(async () => {
    const ports = await freePorts(IDS.length);
    cluster.members = Object.fromEntries(IDS.map((id, i) => [id, `ws://127.0.0.1:${ports[i]}`]));
    mkdirSync(cluster.path('archive'));
    const options = {
      cluster: 'tenants',
      app: tenantApp,
      groups: [],
      consensus: { rest: true },
      http: 0,
      statusPage: true,
    };
    const backup = { to: cluster.path('archive') };
    await Promise.all(
      IDS.map(async (id) => cluster.adopt(await start({ ...cluster.options(id), ...options, backup }))),
    );
    await until(() => IDS.every((id) => node(id).health().ready), 'all nodes are ready');
  });
  after(() => cluster[Symbol.asyncDispose]());

  it('keeps a node ready, and reports no stopped group, while groups are created', async () => {
    const seen = new Set<string>();
    const look = (): void => {
      const { ready, problems } = node('n2').health();
      if (!ready || problems.some((each) => each.startsWith('groupStopped'))) seen.add(problems.join());
    };
    const stopLooking = host('n2').events.on('groupChanged', look);
    await Promise.all([...TENANTS.map((group) => create(group, IDS)), create('pair', ['n2', 'n3'])]);
    await create('brief', ['n2']);
    await node('n2').removeGroup('brief');
    stopLooking();
    expect([...seen]).to.deep.equal([]);
  });

  it('lists all groups, and the age of their backups', async () => {
    const { groups } = await statusWith();
    expect(groups.map(({ group }) => group)).to.deep.equal(['main', 'pair', ...TENANTS]);
    expect(groups[1]?.members.map(({ id }) => id)).to.deep.equal(['n2', 'n3']);
    const { code, out } = await raftctl('status');
    expect(code).to.equal(0);
    expect(out.split('\n').length).to.be.below(50);
    expect(out).to.include('the lines above are about group main').and.to.include('102 groups: 102 healthy');
    expect(out).to.match(/^pair +healthy +n[23] +n2, n3$/m);
    await pageShows('n1', '101 healthy');
    await pageShows('n1', 'other groups up to');
    expect(await get('n1', '/status?page=3')).to.include('<b>t99</b>');
    expect((await get('n2', '/metrics?groups=all')).match(/^lol_raft_term\{/gm)).to.have.length(102);
    expect(node('n2').metrics()).to.include('lol_raft_term{group="*"}').and.not.include('group="t99"');
  });

  it('wakes no quiescent group for a survey or a health check', async () => {
    const isAwake = (group: string): boolean =>
      IDS.filter((id) => host(id).group(group).consensusState.atRest).length < IDS.length - 1;
    await until(async () => {
      await Promise.all([raftctl('status'), get('n1', '/status'), get('n1', '/readyz'), get('n1', '/metrics')]);
      return !TENANTS.some(isAwake);
    }, 'all followers are quiescent right after the checks');
    expect(TENANTS.filter((group) => queried.has(group))).to.deep.equal([]);
  });

  it('shows and saves a group that the endpoint lacks', async () => {
    const { code, out } = await raftctl('status', '--group', 'pair');
    expect(code).to.equal(0);
    expect(out).to.include('about group pair');
    const file = cluster.path('pair.snap');
    expect(await raftctl('snapshot', 'save', file, '--group', 'pair')).to.include({ code: 0 });
    expect((await raftctl('snapshot', 'info', file)).out).to.match(/group +pair/);
    expect(await raftctl('snapshot', 'save', cluster.path('all.snap'))).to.include({ code: 0, err: '' });
    expect((await raftctl('snapshot', 'info', cluster.path('all.snap'))).out).to.match(/^groups +102$/m);
    expect((await raftctl('snapshot', 'save', cluster.path('none'), '--group', 'none')).code).not.to.equal(0);
  });

  it('counts a member that has returned as its host', async () => {
    await create('back', IDS);
    await node('n1').leaveGroup('back');
    await node('n1').joinGroup('back');
    expect(host('n1').group('back').status().id).to.match(/^n1\.\d+$/);
    await until(async () => (await raftctl('can-stop', 'n1')).code === 0, 'n1 can stop');
    await host('n3').stopGroup('back');
    await statusWith('groupStopped/n3', 'noReplica/n3');
    expect((await raftctl('can-stop', 'n1')).err).to.include('n1 cannot stop now: group back');
    await host('n3').startGroup('back', { app: tenantApp({ group: 'back' }) });
  });

  it('reports a stored group that no node runs', async () => {
    await Promise.all(['n2', 'n3'].map((id) => host(id).stopGroup('pair')));
    const { groups } = await statusWith('groupStopped/n2', 'groupStopped/n3');
    expect(groups[0]).to.include({ group: 'pair', state: 'stopped' });
    expect((await raftctl('status')).code).to.equal(1);
    expect(node('n2').health()).to.include({ live: true, ready: true });
    expect(node('n2').health().problems.join()).to.include('groupStopped: it stores group pair');
    await pageShows('n1', 'it stores group pair');
    expect(node('n1').metrics()).to.include('lol_problems{kind="groupStopped",severity="error",subject="n2"} 1');
    expect(node('n2').metrics()).to.include('lol_group_stopped{group="pair"} 1');
  });

  it('reports a failed group, and keeps the nodes live and ready', async () => {
    await Promise.allSettled([host('n1').group('t99').write(POISON)]);
    await until(() => IDS.some((id) => host(id).group('t99').failure !== undefined), 'a replica has failed');
    const failed = IDS.find((id) => host(id).group('t99').failure !== undefined) ?? '';
    expect(node(failed).health()).to.include({ live: true, ready: true });
    expect(node(failed).health().problems).to.include('groups/running: the replica has failed in group t99');
    expect(await get(failed, '/readyz')).to.equal('ok');
    await until(async () => /^t99 +unavailable/m.test((await raftctl('status')).out), 'no majority is left');
    expect((await raftctl('status')).err).to.include(`${failed} has stopped in group t99`);
    await pageShows('n1', 'reaches no majority in group t99');
    expect(await get('n1', '/status')).not.to.include('secret');
    expect(node('n1').metrics()).to.include(`lol_problems{kind="stopped",severity="error",subject="${failed}"} 1`);
    await cluster.logged(/problem.*it stores group pair/);
    await cluster.logged(/problem.*has stopped in group t99/);
    await Promise.all(IDS.map((id) => node(id).removeGroup('t99')));
    await Promise.all(['n2', 'n3'].map((id) => node(id).removeGroup('pair')));
    // The next test stops a node. Without a deletion, the backup could not rule out that it still has these groups.
    for (const group of ['brief', 't99', 'pair']) await node('n2').deleteGroup(group);
  });

  it('reports a node that is down once', async () => {
    await cluster.stop('n1');
    endpoint = 'n2';
    const { groups } = await statusWith('down/n1');
    expect(new Set(groups.map(({ state }) => state))).to.deep.equal(new Set(['degraded']));
    await pageShows('n2', '101 degraded');
    expect((await get('n2', '/status')).match(/data-kind="down"/g)).to.have.length(1);
    await cluster.stop('n3');
    const { problems } = await statusWith('down/n1', 'down/n3', 'noMajority');
    expect(problems.find(({ kind }) => kind === 'noMajority')?.groups).to.have.length(101);
    const lacksLeader = (): boolean => node('n2').health().problems.join().includes('no leader is known in 100 groups');
    await until(lacksLeader, 'n2 reports the groups without a leader');
  });
});
