import { expect } from 'chai';
import { groupId, type GroupId, type NodeId } from '../../src/model/ids.js';
import type { MemberChange } from '../../src/model/membership.js';
import type { PeerMessage } from '../../src/model/messages.js';
import { memberId, replicaId } from '../../src/model/replica-ids.js';
import type { RaftGroup } from '../../src/node/group/group.js';
import type { RaftHost } from '../../src/node/host/host.js';
import { ListApp, type NodeSettings, SnapshotCluster, watch } from './snapshot-cluster.js';

export const X = groupId('x');
const encoder = new TextEncoder();
export const id = (text: string): NodeId => memberId(text);
export const add = (member: string, role: 'voter' | 'learner' = 'voter'): MemberChange => ({
  type: 'add',
  id: id(member),
  address: `mem:${member.charAt(0)}`,
  role,
});

/** The hosts a, b and c, with a group x that leaves them and returns. */
export class Hosts extends SnapshotCluster {
  readonly apps = new Map<string, ListApp>();

  /** Waits for a call while time passes. */
  async end<T>(call: Promise<T>): Promise<T> {
    const watched = watch(call);
    await this.clock.settle();
    await this.until('the call ends', () => watched.ending !== 'open');
    return call;
  }

  /** Waits for a call, and returns `done` or the code of its error. */
  outcome(call: Promise<unknown>): Promise<string> {
    return this.end(call).then(
      () => 'done',
      (error: unknown) => (error as { code: string }).code,
    );
  }

  host(name: string): RaftHost {
    const { host } = this.node(name);
    if (host === undefined) throw new Error(`${name} is down`);
    return host;
  }

  x(name: string): RaftGroup {
    return this.host(name).group(X);
  }

  newApp(name: string): ListApp {
    const app = new ListApp();
    this.apps.set(name, app);
    return app;
  }

  create(name: string, replica: number): Promise<string> {
    return this.outcome(this.host(name).createGroup(X, { initial: 'existing', app: this.newApp(name), replica }));
  }

  async restart(name: string): Promise<void> {
    await this.stop(name);
    await this.start(name, { storedGroups: (group) => (group === X ? { app: this.newApp(name) } : undefined) });
  }

  async leaderOfX(): Promise<RaftGroup> {
    const find = (): RaftGroup | undefined =>
      [...this.nodes.values()]
        .map(({ host }) => host?.groups.get(X))
        .find((group) => group?.status().role === 'leader' && group.status().commitIndex === group.status().lastIndex);
    await this.until('x has a leader', () => find() !== undefined);
    return find() as RaftGroup;
  }

  async change(...changes: MemberChange[]): Promise<string> {
    return this.outcome((await this.leaderOfX()).changeMembership(changes));
  }

  async lead(name: string): Promise<void> {
    if ((await this.leaderOfX()) !== this.x(name))
      await this.end((await this.leaderOfX()).transferLeadership(id(name)));
    await this.leaderOfX();
  }

  /** Writes, and waits until these hosts have applied it. */
  async writeText(text: string, on = 'abc'): Promise<void> {
    await this.end((await this.leaderOfX()).write(encoder.encode(text)));
    for (const name of on)
      await this.until(`${name} has ${text}`, () => this.apps.get(name)?.state.at(-1)?.endsWith(text) === true);
  }

  /** Removes the group from a host that does not lead it, and adds it there again with the given replica number. */
  async comeBack(name: string, replica: number): Promise<void> {
    expect(await this.change({ type: 'remove', id: id(name) })).to.equal('done');
    await this.end(this.host(name).removeGroup(X));
    expect(await this.create(name, replica)).to.equal('done');
    expect(await this.change(add(replicaId(name, replica)))).to.equal('done');
  }

  deliver(from: string, to: string, group: string, message: PeerMessage): void {
    const { identity } = this.node(from);
    if (identity !== undefined) this.node(to).handlers?.onMessages(identity, [{ group: group as GroupId, message }]);
  }
}

export async function hosts(settings: NodeSettings & { isShared?: boolean } = {}): Promise<Hosts> {
  const cluster = new Hosts(['a', 'b', 'c'], settings);
  if (settings.isShared === true) cluster.share();
  await cluster.up();
  const members = Array.from('abc', (name) => ({ id: name, address: `mem:${name}` }));
  for (const name of 'abc')
    await cluster.end(cluster.host(name).createGroup(X, { initial: 'new', members, app: cluster.newApp(name) }));
  await cluster.writeText('first');
  await cluster.lead('a');
  return cluster;
}

export const membersOfX = (cluster: Hosts, on: string): string[] =>
  cluster
    .x(on)
    .status()
    .membership.members.map((member) => member.id)
    .sort();
