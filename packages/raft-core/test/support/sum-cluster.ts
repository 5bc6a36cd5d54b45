// The cluster of the running test, whose replicas are compared.
import { expect } from 'chai';
import type { HostEvents } from '../../src/node/events.js';
import { SnapshotCluster, type SnapshotNode, watch } from './snapshot-cluster.js';
import { bytes, SumApp, type SumAppOptions } from './sum-app.js';

export let cluster: SnapshotCluster;
export let alarms: ({ readonly node: string } & HostEvents['diverged'])[];
export let repairs: string[];

export const appOf = ({ app }: SnapshotNode): SumApp => app as SumApp;
export const sums = (): number[] => [...cluster.nodes.values()].map((node) => appOf(node).sum);
export const alarmed = (): string[] =>
  alarms.map(({ node, repairing }) => `${node}${repairing ? ' repairs' : ''}`).sort();
export const isHealthy = (node: SnapshotNode): boolean => node.group.status().divergence === undefined;

export async function start(id: string, options: SumAppOptions | SumApp = {}): Promise<SnapshotNode> {
  const node = await cluster.start(id, { app: options instanceof SumApp ? options : new SumApp(options) });
  node.host?.events.on('diverged', (event) => alarms.push({ node: id, ...event }));
  node.host?.events.on('repaired', () => repairs.push(id));
  return node;
}

export async function up(ids: string, options: SumAppOptions = {}): Promise<[SnapshotNode, ...SnapshotNode[]]> {
  cluster = new SnapshotCluster(Array.from(ids));
  [alarms, repairs] = [[], []];
  for (const id of ids) await start(id, options);
  const leader = await cluster.leader();
  return [leader, ...[...cluster.nodes.values()].filter((node) => node !== leader)];
}

export async function three(options: SumAppOptions = {}): Promise<[SnapshotNode, SnapshotNode, SnapshotNode]> {
  return (await up('abc', options)) as [SnapshotNode, SnapshotNode, SnapshotNode];
}

export async function end<T>(call: Promise<T> | undefined): Promise<string> {
  const watched = watch(call ?? Promise.reject(new Error('the node is down')));
  await cluster.until('the call ends', () => watched.ending !== 'open', 10);
  return watched.ending;
}

export async function restart(node: SnapshotNode, options: SumAppOptions | SumApp): Promise<void> {
  await end(node.host?.shutdown());
  await cluster.stop(node.id);
  await start(node.id, options);
}

export const readLocally = (node: SnapshotNode): Promise<string> => end(node.group.read(bytes(''), { level: 'local' }));

/** Keeps a repair from ending. */
export function loseOffers(): void {
  cluster.lose = (_from, _to, { type }) => type === 'snapshotOffer';
}

export async function down(): Promise<void> {
  await cluster.close();
  for (const node of cluster.nodes.values()) expect(node.violations).to.deep.equal([]);
}
