import { type Background, type DeclaredApp, DeclaredClient, hostApp } from '@lolraft/app';
import type { RaftNode } from '@lolraft/raft-core';
import { logOf, type NodeOptions } from '../node/options.js';
import { type RunningNode, startNode } from '../node/start-node.js';

export interface DeclaredStartOptions<A extends DeclaredApp> extends Omit<NodeOptions, 'cluster'> {
  /** The result of `defineApp`. */
  readonly app: A;
  /** The name of the cluster: 1 to 63 letters, digits, `-` or `_`. By default the name of the app. */
  readonly cluster?: string;
}

/** A running node of a declared app, and a client of its cluster. You can call any node. */
export class DeclaredNode<A extends DeclaredApp> extends DeclaredClient<A> implements Background<A> {
  /** The Raft node below, for its status, events and members. */
  readonly raft: RaftNode<Uint8Array, Uint8Array>;
  readonly handle: Background<A>['handle'];
  readonly cron: Background<A>['cron'];
  readonly lead: Background<A>['lead'];
  readonly #node: RunningNode<Uint8Array, Uint8Array>;

  /** @internal Use `start`. */
  constructor(node: RunningNode<Uint8Array, Uint8Array>, background: Background<A>, options: DeclaredStartOptions<A>) {
    super(options.app, node.client, { cluster: options.cluster });
    this.raft = node.raft;
    this.handle = background.handle.bind(background);
    this.cron = background.cron.bind(background);
    this.lead = background.lead.bind(background);
    this.#node = node;
  }

  get id(): string {
    return this.raft.id;
  }

  /** Hands leadership to another node if this one leads, then stops this node. */
  override async close(): Promise<void> {
    await this.#node.close();
    await super.close();
  }
}

/** `start` for a declared app. */
export async function startDeclaredApp<A extends DeclaredApp>(
  options: DeclaredStartOptions<A> & NodeOptions,
): Promise<DeclaredNode<A>> {
  const app = hostApp(options.app, { log: logOf(options) });
  return new DeclaredNode(await startNode(app, options), app, options);
}
