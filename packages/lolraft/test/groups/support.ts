import { createWriteStream, rmSync } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import { until } from '@lolraft/tool-process-kit';
import { beforeEach } from 'mocha';
import { type RaftAppNode, type RaftAppStartOptions, start } from '../../src/index.js';
import { freeMembers, type testNodes } from '../support/cluster.js';
import { Journal, textOf } from '../raft-app/support.js';

export type Options = Partial<RaftAppStartOptions>;
export type Trio = [RaftAppNode, RaftAppNode, RaftAppNode];

export const IDS = ['n1', 'n2', 'n3'] as const;

/** The calls on nodes with groups that the tests share. Construct it inside of `describe`. */
export class GroupNodes {
  readonly #nodes: ReturnType<typeof testNodes>;

  constructor(nodes: ReturnType<typeof testNodes>) {
    this.#nodes = nodes;
    beforeEach(() => void (nodes.members = { n1: 'ws://127.0.0.1:0' }));
  }

  async start(id: string, options: Options = {}): Promise<RaftAppNode> {
    const base = { ...this.#nodes.options(id, `${id}: `), cluster: 'journals', timeout: 60_000, autoRenew: true };
    return this.#nodes.adopt(await start({ ...base, app: () => new Journal(), groups: [], ...options }));
  }

  /** Starts the nodes one after another, because no start may wait for the others. */
  async startThree(options: Options = {}): Promise<Trio> {
    this.#nodes.members = await freeMembers(IDS);
    return [await this.start('n1', options), await this.start('n2', options), await this.start('n3', options)];
  }

  async restart(id: string, options: Options = {}): Promise<RaftAppNode> {
    await this.#nodes.stop(id);
    return await this.start(id, options);
  }

  async deleteDisk(id: string): Promise<void> {
    await this.#nodes.stop(id);
    rmSync(this.#nodes.path(id), { recursive: true });
  }

  /** Resolves once the node votes in `main` again. */
  async loseDisk(id: string, options: Options = {}): Promise<RaftAppNode> {
    await this.deleteDisk(id);
    const node = await this.start(id, options);
    await votes(node, 'main');
    return node;
  }

  /** What `raftctl snapshot save --group ID` does. */
  async save(node: RaftAppNode, group: string): Promise<string> {
    const file = this.#nodes.path(`${group}.backup`);
    const client = node.client.group(group);
    const address = await client.upToDateNode();
    await client.takeSnapshot(address);
    await pipeline(async function* () {
      for await (const part of client.readSnapshot(address)) yield part.bytes;
    }, createWriteStream(file));
    return file;
  }
}

export const namesOf = (node: RaftAppNode): string[] =>
  node
    .listGroups()
    .map(({ id }) => id)
    .sort();

export async function append(node: RaftAppNode, group: string, text: string): Promise<string> {
  return textOf((await node.group(group).write(Buffer.from(text))).value);
}

export async function votersOf(node: RaftAppNode, group: string): Promise<string[]> {
  const { members } = (await node.client.group(group).status()).membership;
  return members.flatMap(({ id, role }) => (role === 'voter' ? hostOfReplica(id) : [])).sort();
}

/** Waits until the node's own replica votes. */
export function votes(node: RaftAppNode, group: string): Promise<void> {
  const { host } = node.raft;
  return until(() => {
    const { membership, leader } = host.status().find((status) => status.group === group) ?? {};
    const isOwn = membership?.members.some(({ role, store }) => role === 'voter' && store === host.storeId);
    return isOwn === true && membership?.committed === true && !membership.joint && leader !== undefined;
  }, `${node.id} votes in ${group}`);
}

/** Waits until the node's own replica has this state. */
export async function holds(node: RaftAppNode, group: string, text: string): Promise<void> {
  await votes(node, group);
  const read = () => node.raft.host.group(group).read(new Uint8Array(), { level: { type: 'local', minIndex: 0 } });
  await until(async () => textOf((await read()).value) === text, `${node.id} has "${text}" in ${group}`);
}
