import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { nodeId } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { type DeclaredApp, type DeclaredNode, start } from '../../../src/index.js';
import { freeMembers } from '../../support/cluster.js';

/** Nodes of one app in this process, with real sockets and disks. */
export class Service<A extends DeclaredApp> implements AsyncDisposable {
  readonly nodes = new Map<string, DeclaredNode<A>>();
  /** What the nodes have logged. */
  readonly lines: string[] = [];
  readonly folder = mkdtempSync(path.join(os.tmpdir(), 'lol-declared-'));
  members: Record<string, string> = {};
  /** Called for each node that starts. */
  register: (node: DeclaredNode<A>) => void = () => undefined;

  static async of<A extends DeclaredApp>(app: A, count: number, register?: (node: DeclaredNode<A>) => void) {
    const service = new Service<A>();
    service.members = await freeMembers(Array.from({ length: count }, (_, i) => `n${i + 1}`));
    if (register !== undefined) service.register = register;
    await service.deploy(app);
    return service;
  }

  get ids(): string[] {
    return Object.keys(this.members);
  }

  get addresses(): string[] {
    return Object.values(this.members);
  }

  /** Some node that runs. */
  get node(): DeclaredNode<A> {
    return [...this.nodes.values()][0]!;
  }

  /** Starts these nodes with the code `app`, one after the other. A node that runs is closed first. */
  async deploy(app: DeclaredApp, ids = this.ids): Promise<void> {
    for (const id of ids) {
      await this.stop(id);
      const log = (line: string) => void this.lines.push(`${id}: ${line}`);
      const { members } = this;
      const folder = path.join(this.folder, id);
      const node = await start({ id, members, folder, log, app: app as A, endOnSignals: false });
      this.nodes.set(id, node);
      this.register(node);
    }
  }

  async stop(id: string): Promise<void> {
    const node = this.nodes.get(id);
    this.nodes.delete(id);
    await node?.close();
  }

  async leader(): Promise<string> {
    const find = () => [...this.nodes.values()].find((node) => node.raft.status().role === 'leader')?.id;
    let id: string | undefined;
    await until(() => (id = find()) !== undefined, 'a leader');
    return id!;
  }

  /** A transfer fails while the target catches up, and also if it leads already. */
  makeLeader(id: string): Promise<void> {
    return until(async () => {
      const { raft, client } = this.nodes.get(id)!;
      if (raft.status().role !== 'leader') await Promise.allSettled([client.transferLeadership(nodeId(id))]);
      return raft.status().role === 'leader';
    }, `${id} leads`);
  }

  logged(text: string): Promise<void> {
    return until(() => this.lines.some((line) => line.includes(text)), `a log line with "${text}"`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.ids.map((id) => this.stop(id)));
    rmSync(this.folder, { recursive: true, force: true });
  }
}

export function rejection(promise: Promise<unknown>): Promise<any> {
  return promise.then(
    () => Promise.reject(new Error('the promise was not rejected')),
    (error: unknown) => error,
  );
}
