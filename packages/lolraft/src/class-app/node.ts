import type { RaftNode } from '@lolraft/raft-core';
import { logOf, type NodeOptions } from '../node/options.js';
import { startNode, type RunningNode } from '../node/start-node.js';
import { AppClient } from './client.js';
import { hosted } from './hosted.js';
import type { App } from './types.js';

export interface StartOptions<A extends App> extends NodeOptions {
  readonly app: A;
}

/** A running node of a class app, and a client of its cluster. You can call any node. */
export class AppNode<A extends App> extends AppClient<A> {
  /** The Raft node below, for its status, events and members. */
  readonly raft: RaftNode<unknown, unknown>;

  readonly #node: RunningNode<unknown, unknown>;

  constructor(node: RunningNode<unknown, unknown>) {
    super(node.client);
    this.raft = node.raft;
    this.#node = node;
  }

  get id(): string {
    return this.raft.id;
  }

  /** Hands leadership to another node if this one leads, then stops this node. */
  override close(): Promise<void> {
    return this.#node.close();
  }
}

/** `start` for a class app. */
export async function startClassApp<A extends App>(options: StartOptions<A>): Promise<AppNode<A>> {
  return new AppNode(await startNode(hosted(options.app, logOf(options)), options));
}
