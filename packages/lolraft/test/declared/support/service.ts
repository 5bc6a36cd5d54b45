import { nodeId } from '@lolraft/raft-core';
import { LocalCluster, until } from '@lolraft/tool-process-kit';
import { type DeclaredApp, type DeclaredNode, start } from '../../../src/index.js';
import { freeMembers } from '../../support/cluster.js';

/** Nodes of one app in this process, with real sockets and disks. */
export class Service<A extends DeclaredApp> extends LocalCluster<DeclaredNode<A>> {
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
      this.register(this.adopt(await start({ ...this.options(id, `${id}: `), app: app as A })));
    }
  }

  leader(): Promise<string> {
    const find = () => [...this.nodes.values()].find((node) => node.raft.status().role === 'leader')?.id;
    return until(find, 'a leader');
  }

  /** A transfer fails while the target catches up. */
  makeLeader(id: string): Promise<void> {
    return until(async () => {
      const { raft, client } = this.nodes.get(id)!;
      if (raft.status().role !== 'leader') await Promise.allSettled([client.transferLeadership(nodeId(id))]);
      return raft.status().role === 'leader';
    }, `${id} leads`);
  }
}

export function rejection(promise: Promise<unknown>): Promise<any> {
  return promise.then(
    () => Promise.reject(new Error('the promise was not rejected')),
    (error: unknown) => error,
  );
}
