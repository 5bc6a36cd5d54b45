import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import type { SnapshotSource } from '../../../src/ports/app.js';
import { SnapshotCluster, type SnapshotNode } from '../../support/snapshot-cluster.js';
import { SumApp, type SumAppOptions } from '../../support/sum-app.js';
import { alarmed, alarms, appOf, cluster, down, end, isHealthy, readLocally } from '../../support/sum-cluster.js';
import { repairs, restart, sums, three } from '../../support/sum-cluster.js';

/** App options with which only the snapshots can show a difference between replicas. */
const PLAIN = { withState: false, respondsWithSum: false, repair: false, byMajority: false };

/** An app that counts its views. */
class App extends SumApp {
  constructor(options: SumAppOptions = {}, comparison: object = {}) {
    super({ ...PLAIN, ...options });
    Object.assign(this.comparison, comparison);
  }

  override snapshot(): SnapshotSource {
    this.views++;
    return super.snapshot();
  }
}

/** Three nodes that have restarted after a write, so that a scan is due. The leader comes first. */
async function deployed(
  options: SumAppOptions = {},
  comparison = {},
): Promise<[SnapshotNode, SnapshotNode, SnapshotNode]> {
  const nodes = await three({ ...PLAIN, ...options });
  await write();
  for (const node of nodes) await restart(node, new App(options, comparison));
  const leader = await cluster.leader();
  await cluster.clock.advance(3000);
  return [leader, ...nodes.filter((node) => node !== leader)] as [SnapshotNode, SnapshotNode, SnapshotNode];
}

async function write(): Promise<void> {
  await cluster.write(await cluster.leader(), '1');
  await cluster.clock.advance(3000);
}

const views = (): number[] => [...cluster.nodes.values()].map((node) => appOf(node).views);

describe('the scan of snapshots', () => {
  afterEach(down);

  for (const repair of [false, true])
    for (const position of [0, 1] as const)
      it(`only warns of a ${position ? 'follower' : 'leader'} that differs, with repair ${repair}`, async () => {
        const nodes = await deployed({ repair });
        const odd = nodes[position];
        appOf(odd).sum = 50;
        await write();
        await write();
        expect(alarmed()).to.deep.equal([odd.id]);
        expect(alarms[0]?.message).to.include('unequal bytes').and.include('snapshots: false');
        expect([isHealthy(odd), repairs, appOf(odd).sum]).to.deep.equal([false, [], 52]);
        expect(await readLocally(odd)).to.equal(await readLocally(nodes[2]));
        expect(await cluster.leader()).to.equal(nodes[0]);
      });

  it('begins no dispute if all snapshots differ, so other results still stop a replica', async () => {
    const nodes = await deployed({ repair: true, respondsWithSum: true });
    for (const node of nodes) appOf(node).snapshot = () => appOf(node).source([String(appOf(node).sum), node.id]);
    await write();
    expect(alarmed()).to.deep.equal(['a', 'b', 'c']);
    appOf(nodes[1]).sum = 50;
    await write();
    expect(alarmed()).to.include(`${nodes[1].id} repairs`);
  });

  it('scans at the first write after a restart, then every ten minutes, and never while idle', async () => {
    await deployed();
    expect(views()).to.deep.equal([0, 0, 0]);
    await write();
    await write();
    expect(views()).to.deep.equal([1, 1, 1]);
    await cluster.clock.advance(600_000);
    expect(views()).to.deep.equal([1, 1, 1]);
    await write();
    expect(views()).to.deep.equal([2, 2, 2]);
    for (const node of cluster.nodes.values()) expect(appOf(node).released).to.equal(2);
    for (const node of cluster.nodes.values()) await restart(node, new App());
    await cluster.clock.advance(10_000);
    expect([views(), alarms]).to.deep.equal([[0, 0, 0], []]);
  });

  it('compares no builds of different versions, and finds the difference once they are equal', async () => {
    const [leader, odd, other] = await deployed();
    const deploy = async (node: SnapshotNode): Promise<void> => {
      await restart(node, Object.assign(new App(), { version: 2 }));
      await cluster.clock.advance(3000);
    };
    await deploy(odd);
    appOf(odd).sum = 50;
    await write();
    expect([alarms, appOf(odd).views]).to.deep.equal([[], 1]);
    for (const node of [other, leader]) await deploy(node);
    await write();
    expect(alarmed()).to.deep.equal([odd.id]);
  });

  it('ends its alarm when the snapshots agree again', async () => {
    const [leader, odd, other] = await deployed();
    appOf(odd).sum = 50;
    await write();
    appOf(odd).sum = appOf(leader).sum;
    await restart(other, new App());
    await write();
    expect([repairs, isHealthy(odd)]).to.deep.equal([[odd.id], true]);
  });

  it('lets keep repair the replica', async () => {
    const [{ id, handlers, group }, odd] = await deployed();
    appOf(odd).sum = 50;
    await write();
    const request = { type: 'transferLeadership', group: group.id, target: id, keep: true } as const;
    await end(handlers?.onCall(request, { signal: new AbortController().signal } as never));
    await cluster.until('the repair', () => repairs.includes(odd.id));
    expect(sums()).to.deep.equal([2, 2, 2]);
  });

  it('takes no view if it is switched off', async () => {
    const [, odd] = await deployed({}, { snapshots: false });
    appOf(odd).sum = 50;
    await write();
    expect([views(), alarms]).to.deep.equal([[0, 0, 0], []]);
  });

  it('does not repeat a snapshot that throws at each write', async () => {
    const [leader] = await deployed();
    const failures: unknown[] = [];
    leader.host?.events.on('digestFailed', ({ error }) => failures.push(error));
    appOf(leader).snapshot = () => {
      throw new Error('no view');
    };
    await write();
    await write();
    expect([failures.length, views().sort(), alarms, sums()]).to.deep.equal([1, [0, 1, 1], [], [3, 3, 3]]);
  });

  it('reports a view that has no bytes, instead of taking it for an empty state', async () => {
    const [leader] = await deployed();
    const failures: unknown[] = [];
    leader.host?.events.on('digestFailed', ({ error }) => failures.push(error));
    appOf(leader).snapshot = () => ({ read: () => [new ArrayBuffer(8) as never] });
    await write();
    expect(String(failures)).to.include('must be a Uint8Array, not ArrayBuffer');
    expect(alarms).to.deep.equal([]);
  });

  it('does not scan while a member lacks cluster version 11', async () => {
    await three(PLAIN);
    const older = new SnapshotCluster(['a', 'b', 'c']);
    await older.start('a', { app: new App(), build: { min: 1, max: 10 } });
    const [b] = [await older.start('b', { app: new App() }), await older.start('c', { app: new App() })];
    await older.write(await older.leader(), '1');
    await older.stop('c');
    await older.start('c', { app: new App() });
    await older.stop('a');
    await older.write(await older.leader(), '1');
    await older.clock.advance(3000);
    expect(appOf(b).views).to.equal(0);
    await older.close();
  });
});
