import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import type { RaftError } from '../../../src/model/errors.js';
import { statedVersionOf } from '../../../src/node/app/app-version.js';
import type { AppliedCommand, ValidationInfo } from '../../../src/ports/app.js';
import { ListApp, SnapshotCluster, type SnapshotNode } from '../../support/snapshot-cluster.js';
import { warningsOf } from '../../support/warnings.js';

class VersionedApp extends ListApp {
  readonly version: number;
  readonly validated: unknown[] = [];
  readonly seen: string[] = [];

  constructor(version: number) {
    super();
    this.version = version;
  }

  validate(_: Uint8Array, { appVersion }: ValidationInfo): void {
    this.validated.push(appVersion);
  }

  override apply(commands: readonly AppliedCommand[]): ReturnType<ListApp['apply']> {
    this.seen.push(...commands.map(({ payload, appVersion }) => `${new TextDecoder().decode(payload)}@${appVersion}`));
    return super.apply(commands);
  }
}

describe('the version of an app', () => {
  let cluster: SnapshotCluster;
  afterEach(() => cluster.close());

  const appOf = ({ app }: SnapshotNode): VersionedApp => app as VersionedApp;
  const inForce = ({ group }: SnapshotNode): number | undefined => group.status().appVersion;
  const others = (node: SnapshotNode): SnapshotNode[] => [...cluster.nodes.values()].filter((each) => each !== node);

  /** `done`, or the code and the message of the error. */
  async function end(call: Promise<unknown>): Promise<string> {
    let ending: string | undefined;
    call.then(
      () => (ending = 'done'),
      (error: unknown) => (ending = `${(error as RaftError).code} ${(error as RaftError).message}`),
    );
    await cluster.until('the call ends', () => ending !== undefined, 10);
    return ending ?? '';
  }

  async function up(version: number, initialVersion = 11): Promise<SnapshotNode> {
    cluster = new SnapshotCluster(['a', 'b', 'c'], { cluster: { name: 'test', token: '', initialVersion } });
    for (const id of cluster.nodes.keys()) await cluster.start(id, { app: new VersionedApp(version) });
    return write('first');
  }

  async function write(text: string): Promise<SnapshotNode> {
    const leader = await cluster.leader();
    expect(await end(leader.group.write(new TextEncoder().encode(text)))).to.equal('done');
    await cluster.clock.advance(300);
    return leader;
  }

  async function deploy(version: number, ids = [...cluster.nodes.keys()]): Promise<void> {
    for (const id of ids) await cluster.stop(id);
    for (const id of ids) await cluster.start(id, { app: new VersionedApp(version) });
  }

  it('begins as stated, outlasts a rollback, and changes exactly at the raise, also in a replay', async () => {
    expect(inForce(await up(1))).to.equal(1);
    await deploy(2);
    await write('deployed');
    await deploy(1);
    await write('back');
    await deploy(2);
    const leader = await write('again');
    expect(await end(leader.group.raiseAppVersion(2))).to.equal('done');
    expect(await end(leader.group.raiseAppVersion(2))).to.equal('done');
    expect(await end(leader.group.raiseAppVersion(1))).to.match(/^INVALID_ARGUMENT .*no way back/);
    expect(await end(leader.group.raiseAppVersion(2.5))).to.match(/^INVALID_ARGUMENT .*whole number/);
    await write('raised');
    expect(appOf(leader).validated).to.deep.equal([1, 2]);
    await deploy(2);
    await write('last');
    for (const node of cluster.nodes.values())
      expect(appOf(node).seen).to.deep.equal(['first@1', 'deployed@1', 'back@1', 'again@1', 'raised@2', 'last@2']);
  });

  for (const newer of ['a', 'b', 'c'])
    it(`begins at what a majority can run, if only ${newer} has a newer build`, async () => {
      cluster = new SnapshotCluster(['a', 'b', 'c'], { cluster: { name: 'test', token: '', initialVersion: 11 } });
      for (const id of cluster.nodes.keys()) await cluster.start(id, { app: new VersionedApp(id === newer ? 2 : 1) });
      await write('first');
      for (const node of cluster.nodes.values()) expect(appOf(node).seen).to.deep.equal(['first@1']);
    });

  it('is in snapshots, and outlasts a change of the members', async () => {
    const leader = await up(3);
    expect(await end(leader.group.takeSnapshot())).to.equal('done');
    await deploy(3, [leader.id]);
    const next = await write('after');
    expect(appOf(leader).seen).to.deep.equal(['after@3']);
    const { id } = others(next)[0]!.group.status();
    expect(await end(next.group.changeMembership([{ type: 'remove', id }]))).to.equal('done');
    expect(inForce(next)).to.equal(3);
  });

  it('is not raised while a member lacks it or is down', async () => {
    await up(1);
    await deploy(2);
    const leader = await write('deployed');
    const [old, down] = others(leader) as [SnapshotNode, SnapshotNode];
    await deploy(1, [old.id]);
    await write('mixed');
    await cluster.stop(down.id);
    expect(await end(leader.group.raiseAppVersion(2)))
      .to.match(/^APP_VERSION/)
      .and.to.include(`${old.id} states 1`)
      .and.to.include(`${down.id} does not respond`);
    expect(inForce(leader)).to.equal(1);
  });

  it('stays 0 below cluster version 11', async () => {
    const leader = await up(2, 10);
    expect(appOf(leader).seen).to.deep.equal(['first@0']);
    expect(await end(leader.group.raiseAppVersion(2))).to.match(/^CLUSTER_VERSION/);
  });

  it('is not raised for an app that states none', async () => {
    expect(await end((await up(0)).group.raiseAppVersion(1))).to.match(/^INVALID_ARGUMENT .*states no version/);
  });

  it('stops a build below it before any command, and the right build continues', async () => {
    const leader = await up(2);
    const [node] = others(leader) as [SnapshotNode];
    await cluster.stop(node.id);
    const app = new VersionedApp(1);
    // The start fails if the storage has kept the commit index. Otherwise the group stops once it hears the leader.
    const started = await end(cluster.start(node.id, { app }));
    await write('second');
    expect(started === 'done' ? node.group.status().failure : started).to.include('has app version 2');
    expect(app.seen).to.deep.equal([]);
    if (started === 'done') await cluster.stop(node.id);
    await cluster.start(node.id, { app: new VersionedApp(2) });
    await write('third');
    expect(appOf(node).seen).to.deep.equal(['first@2', 'second@2', 'third@2']);
  });

  it('stops a build below it before it installs a snapshot', async () => {
    await up(1);
    await deploy(2);
    const leader = await write('deployed');
    const [node] = others(leader) as [SnapshotNode];
    cluster.lose = (_from, to, { type }) => to === node.id && type === 'append';
    expect(await end(leader.group.raiseAppVersion(2))).to.equal('done');
    await cluster.stop(node.id);
    await write('raised');
    expect(await end(leader.group.compact())).to.equal('done');
    cluster.lose = () => false;
    await cluster.start(node.id, { app: new VersionedApp(1) });
    await cluster.until('it stops', () => node.group.status().failure !== undefined);
    expect(node.group.status().failure).to.include('has app version 2');
    expect(node.group.status().snapshotIndex).to.equal(0);
    await deploy(2, [node.id]);
    await write('last');
    await cluster.until('it catches up', () => appOf(node).seen.includes('last@2'));
    expect(node.group.status().snapshotIndex).to.be.above(0);
  });

  it('lets no build below it commit a raise that only one node has', async () => {
    await up(1);
    await deploy(2);
    const leader = await write('deployed');
    const [second, third] = others(leader) as [SnapshotNode, SnapshotNode];
    cluster.lose = (_from, _to, { type }) => type === 'append';
    leader.group.raiseAppVersion(2).catch(() => undefined);
    await cluster.until('the raise is appended', () => leader.group.configuration.appVersion === 2, 10);
    await cluster.clock.settle();
    await cluster.stop(third.id);
    await deploy(1, [leader.id, second.id]);
    cluster.lose = () => false;
    // Only the node with the raise could win this election.
    await cluster.until('it stops', () => leader.group.status().failure !== undefined);
    await cluster.start(third.id, { app: new VersionedApp(1) });
    await write('back');
    await deploy(1, [leader.id]);
    await write('all');
    expect(appOf(leader).seen).to.deep.equal(['first@1', 'deployed@1', 'back@1', 'all@1']);
  });
});

describe('a member `version` that is no whole number', () => {
  it('counts as 0, with a warning', () => {
    const stated: number[] = [];
    const warnings = warningsOf(() => {
      for (const version of ['1.2.0', 1.5, -1, () => 1]) stated.push(statedVersionOf({ version: version as number }));
    });
    expect(stated).to.deep.equal([0, 0, 0, 0]);
    expect(warnings).to.have.length(1);
  });
});
