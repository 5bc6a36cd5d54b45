import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { withAdvice } from '@lolraft/raft-client/internal';
import {
  changeSnapshot,
  type ClientTransport,
  type ProblemCheck,
  type RaftApp,
  type RaftError,
  RaftHost,
  RESTORE_GAP,
  type RestoreSource,
  type ServiceRequest,
  type ServiceResponse,
  StorageFullError,
  UnauthenticatedError,
  UnavailableError,
  waitForInit,
} from '@lolraft/raft-core';
import { type BackupSpool, CLUSTER_VERSION_MAX } from '@lolraft/raft-core/internal';
import { MetricsService } from '@lolraft/raft-metrics/service';
import { MemorySnapshots } from '@lolraft/raft-testkit';
import { MemoryStorage } from '@lolraft/storage-memory';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, afterEach, before, beforeEach, describe, it } from 'mocha';
import { run } from '../src/run.js';
import { ELECTION_MS, TestCluster, testTerminal } from './support/cluster.js';
import { listApp, slowListApp } from './support/list-app.js';

const IDS = ['n1', 'n2', 'n3'];

async function backupOf(text: string): Promise<RestoreSource> {
  await using old = await TestCluster.start('old', 1);
  const group = old.nodes.get('n1')?.group('main');
  if (group === undefined) throw new Error('no node');
  await group.write(new TextEncoder().encode(text));
  await group.takeSnapshot();
  const parts: Uint8Array[] = [];
  for await (const { bytes } of group.readSnapshot(new AbortController().signal)) parts.push(bytes);
  async function* read(): AsyncGenerator<Uint8Array> {
    yield* parts;
  }
  return () => changeSnapshot(read(), { index: (taken) => taken + RESTORE_GAP });
}

describe('raftctl init', () => {
  let conflicts: string[] = [];
  let cluster: TestCluster;
  let end: AbortController;
  let starts: Promise<unknown>[] = [];
  beforeEach(async () => {
    cluster = await TestCluster.start('manual', 0);
    cluster.pointTo('n1');
    end = new AbortController();
    starts = [];
    conflicts = [];
  });
  afterEach(async () => {
    end.abort();
    const failures = (await Promise.allSettled(starts)).filter((start) => start.status === 'rejected');
    await cluster[Symbol.asyncDispose]();
    for (const { reason } of failures) expect(reason).to.include({ code: 'ABORTED' });
  });

  /** Starts a node with an empty storage. Resolves when it waits or runs. */
  function start(
    id: string,
    {
      ids = IDS,
      restore,
      storage = new MemoryStorage(),
      listen = id,
      advertise = id,
      clients = cluster.network.client(),
      clusterId,
      startsHost = true,
      spool,
      problems = [],
      otherGroups = [],
      app = listApp(),
    }: {
      ids?: string[];
      restore?: RestoreSource | undefined;
      storage?: MemoryStorage;
      listen?: string;
      advertise?: string;
      clients?: ClientTransport;
      clusterId?: string | undefined;
      /** False for a node that ends before it has stored its cluster. */
      startsHost?: boolean | Promise<boolean>;
      spool?: BackupSpool;
      problems?: ProblemCheck[];
      otherGroups?: string[];
      app?: RaftApp;
    } = {},
  ): Promise<void> {
    const { network, nodes } = cluster;
    const transport = () => network.transport(`mem:${listen}`);
    const members = ids.map((each) => ({ id: each, address: `mem:${each === id ? advertise : each}` }));
    return new Promise((onWaiting) => {
      const options = { id, members, storage, transport, clients, restore, clusterId, signal: end.signal };
      const onConflict = ({ message }: Error): void => {
        conflicts.push(message);
        onWaiting();
      };
      const started = waitForInit({ ...options, spool, onWaiting, onConflict }).then(
        async ({ restore: sent, ...found }) => {
          if (!(await startsHost)) return;
          const groups = {
            main: { app, restore: restore ?? sent },
            ...Object.fromEntries(otherGroups.map((name) => [name, { app: listApp() }])),
          };
          const consensus = { electionTimeoutMin: ELECTION_MS, heartbeatInterval: 100 };
          const snapshots = new MemorySnapshots();
          nodes.set(
            id,
            await RaftHost.start({
              id,
              ...found,
              groups,
              storage,
              transport: transport(),
              consensus,
              snapshots,
              problems,
              services: (owner) => [new MetricsService(owner).mounted],
            }),
          );
          onWaiting();
        },
      );
      started.catch(() => undefined);
      starts.push(started);
    });
  }
  const startAll = (...ids: string[]) => Promise.all(ids.map((id) => start(id)));
  const statusOf = (id: string) => cluster.nodes.get(id)?.group('main').status();

  /** Runs `init` at n1, and passes each of its calls to `intercept`. */
  async function initThrough(
    intercept: (
      send: () => Promise<ServiceResponse>,
      request: ServiceRequest,
      address: string,
    ) => Promise<ServiceResponse>,
    timeout = 30_000,
  ) {
    const clients = cluster.network.client();
    const transport: ClientTransport = {
      async connect(address, options) {
        const connection = await clients.connect(address, options);
        const call = connection.call.bind(connection);
        connection.call = (request, callOptions) => intercept(() => call(request, callOptions), request, address);
        return connection;
      },
    };
    const terminal = testTerminal();
    const code = await run(['init', '--timeout', String(timeout)], {
      terminal,
      connect: ({ group }) => ({ transport, endpoints: ['mem:n1'], group, timeout }),
    });
    return { code, out: terminal.out, err: terminal.err };
  }

  describe('--from', () => {
    let file: string;
    before(async () => {
      file = path.join(mkdtempSync(path.join(tmpdir(), 'lol-init-')), 'backup');
      await writeFile(file, (await backupOf('saved'))());
    });
    after(() => rmSync(path.dirname(file), { recursive: true }));

    const spool: BackupSpool = {
      async store(bytes) {
        const pieces: Uint8Array[] = [];
        for await (const piece of bytes) pieces.push(piece);
        return async function* () {
          yield* pieces;
        };
      },
      clear: () => Promise.resolve(),
    };
    const startWith = (own: Record<string, Parameters<typeof start>[1]> = {}) =>
      Promise.all(IDS.map((id) => start(id, own[id] ?? { spool })));
    async function failure(...flags: string[]): Promise<string> {
      const { code, err } = await cluster.ctl(['init', '--from', file, ...flags]);
      expect(code).not.to.equal(0);
      return err;
    }

    it('ends when the backup is served, and fails once the cluster exists', async () => {
      await startWith();
      const terminal = testTerminal();
      expect((await cluster.ctl(['init', '--from', file], terminal)).out).to.include('is created from a backup');
      expect(terminal.progressed.findLast((line) => /^\d/.test(line))).to.match(/^(\d+) of \1 bytes$/);
      const read = await cluster.nodes.get('n1')?.group('main').read(new Uint8Array());
      expect(new TextDecoder().decode(read?.value)).to.equal('saved');
      expect(statusOf('n1')?.clusterVersion).to.equal(CLUSTER_VERSION_MAX);
      expect(await failure()).to.include('a cluster exists already, so nothing was restored');
    });

    it('lets only one of the members that have the backup choose its numbers', async () => {
      const restore = await backupOf('saved');
      const [asked, released] = [Promise.withResolvers<undefined>(), Promise.withResolvers<undefined>()];
      const held: BackupSpool['renumber'] = (source) => {
        asked.resolve(undefined);
        return released.promise.then(() => source);
      };
      const other = { restore, spool: { ...spool, renumber: (source: RestoreSource) => Promise.resolve(source) } };
      await startWith({ n1: { restore, spool: { ...spool, renumber: held } }, n2: other, n3: other });
      const first = cluster.ctl(['init']);
      await asked.promise;
      const second = await cluster.ctl(['init', '--endpoints', 'mem:n2', '--timeout', '1000']);
      released.resolve(undefined);
      expect(second.err).to.include('n1 is restoring its backup too');
      expect((await first).out).to.include('is created from a backup');
    });

    it('shows the load of a slow member, and ends after it', async () => {
      using slow = slowListApp();
      await startWith({ n3: { spool, app: slow.app } });
      const terminal = testTerminal();
      const restoring = cluster.ctl(['init', '--from', file], terminal);
      await until(() => terminal.progressed.includes('n3 installs the snapshot') && slow.isHeld(), 'the progress');
      expect(terminal.out).to.deep.equal([]);
      slow.release();
      const { code, err } = await restoring;
      expect([code, err.includes('warning')]).to.deep.equal([0, false]);
    });

    /** The check of a host of shards while it restores a backup shard by shard. */
    const startRestoring = (problem: () => string | undefined) => {
      const problems: ProblemCheck[] = [{ name: 'restore', kind: 'migrating', severity: 'error', problem }];
      return startWith(Object.fromEntries(IDS.map((id) => [id, { spool, problems }])));
    };

    it('shows how many shards are restored, and ends after the last', async () => {
      let progress: string | undefined = '0 of 2 shards';
      await startRestoring(() => progress);
      const terminal = testTerminal();
      const restoring = cluster.ctl(['init', '--from', file], terminal);
      for (const next of ['1 of 2 shards', undefined]) {
        await until(() => terminal.progressed.includes(progress ?? ''), `it shows ${progress}`);
        expect(terminal.out).to.deep.equal([]);
        progress = next;
      }
      const { code, err } = await restoring;
      expect([code, err.includes('warning')]).to.deep.equal([0, false]);
    });

    it('shows the steps of the node that has the backup, and that it cannot be reached', async () => {
      const terminal = testTerminal();
      const shows = (text: string) => until(() => terminal.progressed.some((line) => line.includes(text)), text);
      const store: BackupSpool['store'] = async (bytes, warn) => {
        const source = await spool.store(bytes, warn);
        await shows('n1 restores a backup, replaying');
        return source;
      };
      const startsHost = shows('mem:n1').then(() => true);
      await startWith({ n1: { spool: { ...spool, store, step: () => 'replaying' }, startsHost } });
      expect((await cluster.ctl(['init', '--from', file], terminal)).code).to.equal(0);
    });

    it('goes on if a member leaves the group during the restore of shards', async () => {
      let progress: string | undefined = '0 of 2 shards';
      await startRestoring(() => progress);
      cluster.pointTo(...IDS);
      const terminal = testTerminal();
      const restoring = cluster.ctl(['init', '--from', file], terminal);
      await until(() => terminal.progressed.includes('0 of 2 shards'), 'the restore runs');
      const follower = IDS.find((id) => statusOf(id)?.role === 'follower')!;
      await cluster.json(['remove', follower]);
      await until(() => statusOf(follower)?.failure !== undefined, 'its replica has stopped');
      progress = '1 of 2 shards';
      await Promise.race([restoring, until(() => terminal.progressed.includes('1 of 2 shards'), 'it goes on')]);
      progress = undefined;
      expect((await restoring).code).to.equal(0);
    });

    it('warns of a migration that has failed although the old version serves', async () => {
      const problems: ProblemCheck[] = [{ name: 'migration', kind: 'migration', problem: () => 'it has failed' }];
      await startWith(Object.fromEntries(IDS.map((id) => [id, { spool, problems }])));
      const { code, err } = await cluster.ctl(['init', '--from', file]);
      expect(code).to.equal(0);
      expect(err).to.match(/warning: .*it has failed/);
    });

    it('warns of the restore, not of migrations, if shards are missing at the timeout', async () => {
      await startRestoring(() => '0 of 2 shards');
      const { code, err } = await cluster.ctl(['init', '--from', file, '--timeout', '5000']);
      expect(code).to.equal(0);
      expect(err).to.include('the restore of the shards has not ended yet');
    });

    /** The check of a declared app whose build does not fit the state. */
    const startUnfit = (isUnfit: () => boolean) => {
      const problem = () => (isUnfit() ? 'this build logs calls' : undefined);
      const problems: ProblemCheck[] = [{ name: 'app', kind: 'migration', severity: 'error', problem }];
      return startWith(Object.fromEntries(IDS.map((id) => [id, { spool, problems }])));
    };

    it('succeeds although a released build is unfit while it returns to a log of calls', async () => {
      let reports = 0;
      const hasApplied = () =>
        IDS.every((id) => (statusOf(id)?.appliedIndex ?? 0) > (statusOf(id)?.snapshotIndex ?? 0));
      await startUnfit(() => !hasApplied() || ++reports < 10);
      expect(await cluster.json(['init', '--from', file])).to.include({ created: true, restored: true });
    });

    it('does not say that nothing was applied if a migration fails', async () => {
      await startUnfit(() => true);
      const { code, out, err } = await cluster.ctl(['init', '--from', file, '--json']);
      expect(code).to.equal(1);
      expect(out + err).to.match(/but a migration has failed.*"outcome":"unknown","retryable":false/);
    });

    it('fails if no majority gets the backup', async () => {
      await startWith({ n2: { spool, startsHost: false }, n3: { spool, startsHost: false } });
      expect(await failure('--timeout', '1500')).to.include('does not serve the backup yet');
    });

    it('names a member that cannot receive one', async () => {
      await startWith({ n3: {} });
      for (const id of ['n1', 'n3'])
        expect(await failure('--endpoints', `mem:${id}`)).to.include('n3 cannot receive a backup');
    });

    it('names a member that lacks the space, and leaves all waiting', async () => {
      const checkSpace = (bytes: number) =>
        bytes > 0 ? Promise.reject(new StorageFullError('full')) : Promise.resolve();
      await startWith({ n3: { spool, storage: Object.assign(new MemoryStorage(), { checkSpace }) } });
      expect(await failure()).to.match(/the disk of n3 lacks the \d+ bytes/);
      expect(cluster.nodes.size).to.equal(0);
    });
  });

  it('creates the cluster once, with every store bound by the first entry', async () => {
    await startAll(...IDS);
    const result = await cluster.json(['init', '--cluster-version', '10']);
    expect(result).to.deep.include({ created: true, leader: 'n1', members: IDS, clusterVersion: 10 });
    await until(() => IDS.every((id) => statusOf(id)?.membership.index === 1), 'all have the record');
    expect(statusOf('n3')?.membership.members.filter(({ store }) => store !== undefined)).to.have.length(3);
    const again = await cluster.ctl(['init']);
    expect(again).to.include({ code: 0 });
    expect(again.out).to.include(`cluster ${statusOf('n1')?.clusterId} exists already`);
    expect(again.out).to.include(`it has cluster version 10. All members support ${CLUSTER_VERSION_MAX}`);
    expect(statusOf('n1')?.clusterVersion).to.equal(10);
  });

  describe('the cluster version', () => {
    it('fails the command if the cluster has begun above the flag', async () => {
      await startAll(...IDS);
      await cluster.json(['init']);
      const { code, err } = await cluster.ctl(['init', '--cluster-version', '10']);
      expect([code, err.includes('had begun with a version above 10')]).to.deep.equal([1, true]);
    });

    const cases: [what: string, flags: string[], expected: number][] = [
      ['the highest', [], CLUSTER_VERSION_MAX],
      ['that of the flag', ['--cluster-version', '10'], 10],
      ['that of the members, if the flag is higher', ['--cluster-version', '99'], CLUSTER_VERSION_MAX],
    ];
    for (const [what, flags, expected] of cases)
      it(`is ${what}, in all groups`, async () => {
        await Promise.all(IDS.map((id) => start(id, { otherGroups: ['other'] })));
        const { code, out, err } = await cluster.ctl(['init', ...flags]);
        expect([code, err]).to.deep.equal([0, '']);
        expect(out.split('\n')).to.include(`it has cluster version ${expected}`);
        const versions = () => [...cluster.nodes.values()].flatMap(({ groups }) => [...groups.values()]);
        await until(() => versions().every((group) => group.status().clusterVersion === expected), 'all have it');
        expect(versions()).to.have.length(6);
        expect((await cluster.ctl(['init', ...flags])).out).to.not.include('raise');
      });

    it('is the highest in a cluster that begins with the backup of a node', async () => {
      await start('n1', { ids: ['n1'], restore: await backupOf('kept') });
      expect((await cluster.ctl(['init'])).out)
        .to.include('from a backup')
        .and.include(`it has cluster version ${CLUSTER_VERSION_MAX}`);
      expect(statusOf('n1')?.clusterVersion).to.equal(CLUSTER_VERSION_MAX);
    });

    it('is checked before the cluster is created', async () => {
      await start('n1', { ids: ['n1'] });
      for (const flags of [['0'], ['9'], ['x'], ['10', '--from', 'backup']])
        expect(await cluster.ctl(['init', '--cluster-version', ...flags])).to.include({ code: 2 });
      expect(cluster.nodes.size).to.equal(0);
    });
  });

  it('waits for a member that starts after the first election, so that status passes right after it', async () => {
    let startHost = (_: boolean): void => undefined;
    const startsHost = new Promise<boolean>((resolve) => {
      startHost = resolve;
    });
    await Promise.all([startAll('n1', 'n2'), start('n3', { startsHost })]);
    let surveys = 0;
    const { code, err } = await initThrough((send, _, address) => {
      // The first survey after the election would be the last one of a command that needs only a leader.
      if (address === 'mem:n1' && statusOf('n1')?.leader !== undefined && ++surveys === 4) startHost(true);
      return send();
    }).finally(() => startHost(false));
    expect([code, err]).to.deep.equal([0, []]);
    expect(await cluster.ctl(['status'])).to.include({ code: 0 });
  });

  it('waits for every problem that fails status, not only for connections', async () => {
    let surveys = 0;
    const problem = () => (surveys < 6 ? 'a replica is missing' : undefined);
    const problems: ProblemCheck[] = [{ name: 'shards', kind: 'notMember', severity: 'error', problem }];
    await Promise.all([startAll('n1', 'n2'), start('n3', { problems })]);
    const { code, err } = await initThrough((send, { type }, address) => {
      if (address === 'mem:n3' && type === 'status' && statusOf('n3')?.leader !== undefined) surveys++;
      return send();
    });
    expect([code, err]).to.deep.equal([0, []]);
    expect(await cluster.ctl(['status'])).to.include({ code: 0 });
  });

  it('does not warn of members that only the other members can reach, as behind a forwarded port', async () => {
    await startAll(...IDS);
    const { code, err } = await initThrough((send, _, address) =>
      address === 'mem:n1' ? send() : Promise.reject(new UnavailableError('no route', 'not_applied')),
    );
    expect([code, err]).to.deep.equal([0, []]);
  });

  it('succeeds with a warning if a member of the new cluster does not start', async () => {
    await Promise.all([startAll('n1', 'n2'), start('n3', { startsHost: false })]);
    const { code, out, err } = await cluster.ctl(['init']);
    expect(code).to.equal(0);
    expect(out).to.match(/is created: n1, n2, n3; n\d leads/);
    expect(err).to.include('warning: n3 is down');
    expect(statusOf('n1')?.clusterVersion).to.equal(CLUSTER_VERSION_MAX);
  });

  it('creates one cluster if it is sent to all members at once', async () => {
    await startAll(...IDS);
    const results = await Promise.all(
      IDS.map((id) => cluster.json<{ clusterId: string }>(['init', '--endpoints', `mem:${id}`])),
    );
    expect(new Set(results.map(({ clusterId }) => clusterId)).size).to.equal(1);
  });

  it('names a member that does not run, and waits for it', async () => {
    await startAll('n1', 'n2');
    const terminal = testTerminal();
    const running = cluster.ctl(['init'], terminal);
    await until(() => terminal.err.some((line) => line.includes('n1 cannot ask n3')), 'it says why it waits');
    expect(cluster.nodes.size).to.equal(0);
    await start('n3');
    expect(await running).to.include({ code: 0 });
  });

  it('creates nothing at a node with an empty directory if another endpoint has a cluster', async () => {
    await Promise.all([start('n1', { ids: ['n1'] }), start('n2', { ids: ['n2'] })]);
    cluster.pointTo('n2');
    await cluster.json(['init']);
    cluster.pointTo('n1', 'n2');
    expect(await cluster.json(['init'])).to.include({ created: false });
    expect([...cluster.nodes.keys()]).to.deep.equal(['n2']);
  });

  it('creates nothing if the node that gets it does not listen at its own address', async () => {
    await Promise.all([start('n1', { listen: 'elsewhere' }), startAll('n2', 'n3')]);
    const { code, err } = await cluster.ctl(['init', '--endpoints', 'mem:elsewhere', '--timeout', '2000']);
    expect([code, cluster.nodes.size]).to.deep.equal([1, 0]);
    expect(err).to.include('does not reach n1 at mem:n1');
  });

  it('creates nothing if only the list of the node that gets it has a wrong address for that node', async () => {
    await Promise.all([start('n1', { advertise: 'typo' }), startAll('n2', 'n3')]);
    const { code, err } = await cluster.ctl(['init', '--timeout', '2000']);
    expect([code, cluster.nodes.size]).to.deep.equal([1, 0]);
    expect(err).to.include('n1 does not respond at its own address in the members, mem:typo');
  });

  it('says that nodes need certificates if a member does not let the node read', async () => {
    const clients = { connect: () => Promise.reject(new UnauthenticatedError('no token')) };
    await Promise.all([start('n1', { clients }), startAll('n2', 'n3')]);
    const { code, err } = await cluster.ctl(['init']);
    expect([code, cluster.nodes.size]).to.deep.equal([2, 0]);
    expect(err).to.include('nodes need certificates');
  });

  it('refuses members with different lists', async () => {
    await Promise.all([startAll('n1', 'n2'), start('n3', { ids: ['n1', 'n3'] })]);
    const { code, err } = await cluster.ctl(['init']);
    expect([code, cluster.nodes.size]).to.deep.equal([2, 0]);
    expect(err).to.include('n3 has n1, n3');
  });

  it('refuses members whose directories are copies of one image', async () => {
    const storage = new MemoryStorage();
    await Promise.all([start('n1'), start('n2', { storage }), start('n3', { storage })]);
    const { code, err } = await cluster.ctl(['init']);
    expect([code, cluster.nodes.size]).to.deep.equal([2, 0]);
    expect(err).to.include('n2 and n3 have copies of one data directory');
  });

  it('gives a new cluster another id, and a node that has lost its directory no cluster of its own', async () => {
    await start('n1', { ids: ['n1'] });
    const first = await cluster.json<{ clusterId: string }>(['init']);
    await cluster.stop('n1');
    await start('n1', { ids: ['n1'] });
    const { code, err } = await cluster.ctl(['status']);
    expect(code).to.equal(1);
    expect(err).to.include('n1 runs without data, and waits for its cluster');
    expect((await cluster.json<{ clusterId: string }>(['init'])).clusterId).to.not.equal(first.clusterId);
  });

  it('begins with the backup of one member, and is refused at a member without it', async () => {
    const restore = await backupOf('kept');
    await Promise.all([startAll('n1', 'n3'), start('n2', { restore })]);
    expect((await cluster.ctl(['init'])).err).to.include('send the command to mem:n2');
    cluster.pointTo('n2');
    expect((await cluster.ctl(['init'])).out).to.include('is created from a backup');
    expect(await stateOf('n3')).to.include('kept');
    expect((await cluster.ctl(['init'])).out).to.match(/exists already.*\n.*nothing was restored now/);
  });

  async function stateOf(id: string): Promise<string> {
    await until(
      () => statusOf(id)?.leader !== undefined && (statusOf(id)?.appliedIndex ?? 0) > RESTORE_GAP,
      'it has the state',
    );
    return new TextDecoder().decode((await cluster.nodes.get(id)?.group('main').read(new Uint8Array(0)))?.value);
  }

  for (const clusterId of [undefined, 'c'.repeat(32)])
    it(`names a node that is left from an earlier restore, ${clusterId ? 'with' : 'without'} a fixed id`, async () => {
      const [first, second] = [await backupOf('first'), await backupOf('second')];
      await Promise.all(IDS.map((id) => start(id, { restore: first, clusterId })));
      await cluster.json(['init']);
      await stateOf('n3');
      await Promise.all([cluster.stop('n1'), cluster.stop('n2')]);
      await until(() => statusOf('n3')?.leader === undefined, 'n3 has no leader');
      // A fixed id makes a node without the backup join at the first handshake.
      await Promise.all([
        start('n1', { restore: second, clusterId }),
        start('n2', { restore: clusterId === undefined ? undefined : second, clusterId }),
      ]);
      expect(conflicts).to.have.length(2);
      for (const endpoints of [['n1'], ['n2'], IDS]) {
        cluster.pointTo(...endpoints);
        const { code, err } = await cluster.ctl(['init', '--timeout', '5000']);
        expect(code).to.equal(1);
        expect(err).to.match(/n3 still has the data of cluster.*stop n3/);
      }
      expect([...cluster.nodes.keys()]).to.deep.equal(['n3']);
      await cluster.stop('n3');
      await start('n3', { restore: second, clusterId });
      expect(await cluster.json(['init'])).to.include({ created: true, restored: true });
      expect(await stateOf('n2')).to.include('second');
    });

  it('names a leftover node that is not among the members, with a fixed id', async () => {
    const [restore, clusterId, ids] = [await backupOf('kept'), 'c'.repeat(32), ['n1', 'n2']];
    await Promise.all(IDS.map((id) => start(id, { restore, clusterId })));
    await cluster.json(['init']);
    await Promise.all(IDS.map(stateOf));
    await Promise.all(ids.map((id) => cluster.stop(id)));
    await Promise.all(ids.map((id) => start(id, { ids, restore, clusterId })));
    await until(
      () => conflicts.some((text) => text.startsWith('n3 has a cluster with the wanted id')),
      'a node names n3',
    );
    expect([...cluster.nodes.keys()]).to.deep.equal(['n3']);
    expect((await cluster.ctl(['init', '--timeout', '5000'])).err).to.include('stop n3');
    await cluster.stop('n3');
    expect(await cluster.json(['init'])).to.include({ created: true, restored: true });
  });

  it('lets a node with a backup into a running cluster only if it is replaced', async () => {
    const restore = await backupOf('kept');
    await Promise.all(IDS.map((id) => start(id, { restore })));
    await cluster.json(['init']);
    await Promise.all(IDS.map(stateOf));
    await cluster.stop('n3');
    await start('n3', { restore });
    expect((await cluster.ctl(['init'])).err).to.include('run "raftctl renew" for n3');
    await cluster.json(['replace', 'n3']);
    expect(await stateOf('n3')).to.include('kept');
  });

  it('lets a member that has missed the start come later with the same backup, but not with another', async () => {
    const [restore, other] = [await backupOf('kept'), await backupOf('other')];
    const storage = new MemoryStorage();
    await Promise.all([start('n1', { restore }), start('n2'), start('n3', { restore, storage, startsHost: false })]);
    await cluster.json(['init']);
    await Promise.all(starts);
    await start('n3', { restore: other, storage, listen: 'elsewhere' });
    expect(conflicts.join()).to.include('did not begin with the backup of n3');
    await start('n3', { restore, storage });
    expect(await stateOf('n3')).to.include('kept');
  });

  /** Runs the command with a transport that loses the response to its request for the bootstrap. */
  async function initWithLostResponse(timeout: number): Promise<{ code: number; text: string }> {
    const { code, out, err } = await initThrough(async (send, request) => {
      const response = await send();
      if (request.type === 'invoke' && request.method === 'Init') throw new UnavailableError('lost', 'unknown');
      return response;
    }, timeout);
    return { code, text: [...out, ...err].join('\n') };
  }

  it('says that it has created the cluster if the response is lost', async () => {
    await startAll(...IDS);
    const { code, text } = await initWithLostResponse(30_000);
    expect(code).to.equal(0);
    expect(text).to.include('is created: n1, n2, n3');
  });

  it('says that it may have created the cluster if the response is lost and the node stays away', async () => {
    await start('n1', { ids: ['n1'], startsHost: false });
    const { code, text } = await initWithLostResponse(1_000);
    expect(code).to.not.equal(0);
    expect(text).to.include('n1 has not responded, and may have created the cluster');
  });

  it('succeeds if the cluster is created, and has no leader before the timeout', async () => {
    await start('n1', { ids: ['n1'], startsHost: false });
    const { code, out } = await cluster.ctl(['init', '--timeout', '1000']);
    expect(code).to.equal(0);
    expect(out).to.include('is created: n1; no leader is known yet');
  });
});

describe('raftctl trust', () => {
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'raftctl-trust-'));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  it('lets a refused directory start again, and gets its rival refused', async () => {
    await using cluster = await TestCluster.start('trust', 3, folder);
    const { clusterId } = await cluster.leaderStatus();
    const [original, copy] = [cluster.directory('n3'), path.join(folder, 'copy')];
    /** Starts n3, and stops it once it is refused or all peers have written down its start. */
    const runOnce = async (directory: string): Promise<RaftError | undefined> => {
      const group = (await cluster.resume('n3', clusterId, directory)).group('main');
      const isConnected = () =>
        group.status().leader !== undefined && group.status().peers.every((peer) => peer.connected);
      await until(() => group.failure !== undefined || isConnected(), 'it is refused or connected');
      if (group.failure === undefined) await group.read(new Uint8Array(0)).catch(() => undefined);
      const { failure } = group;
      await cluster.stop('n3');
      return failure;
    };
    await cluster.stop('n3');
    cpSync(original, copy, { recursive: true });
    expect(await runOnce(copy), 'nothing tells it from the original').to.equal(undefined);
    expect(withAdvice(await runOnce(original))).to.include('raftctl trust');

    expect((await cluster.ctl(['trust', original])).err).to.include('--yes');
    expect(await cluster.json(['trust', original, '--yes'])).to.include({ wasRefused: true });
    expect(await runOnce(original)).to.equal(undefined);
    expect(await runOnce(copy)).to.include({ code: 'STORE_REFUSED' });
  });

  it('makes no store in a directory that has none', async () => {
    await using cluster = await TestCluster.start('trust', 0);
    const missing = path.join(folder, 'missing');
    expect(await cluster.ctl(['trust', missing, '--yes'])).to.include({ code: 1 });
    expect(existsSync(missing)).to.equal(false);
  });
});
