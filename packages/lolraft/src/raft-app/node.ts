import type { RaftNode } from '@lolraft/raft-core';
import { AppFolders } from '../node/app-folders.js';
import type { CheckedOptions, NodeOptions } from '../node/options.js';
import type { NodeHealth } from '../node/start-host.js';
import { type RunningNode, startNode } from '../node/start-node.js';
import { RaftAppClient } from './client.js';
import { type Instance, openInstance, type RaftAppFactory } from './factory.js';

export interface RaftAppStartOptions<C = Uint8Array, R = Uint8Array, Q = C, A = R> extends NodeOptions {
  /** Makes a `RaftApp`, such as `() => typedApp(new Counter(), codec)`. */
  readonly app: RaftAppFactory<C, R, Q, A>;
}

/** A running node of a `RaftApp`, and a client of its cluster. You can call any node. */
export class RaftAppNode<C = Uint8Array, R = Uint8Array, Q = C, A = R> extends RaftAppClient<C, R, Q, A> {
  /** The underlying Raft node, for its status, events and members. */
  readonly raft: RaftNode<C, R, Q, A>;
  readonly #node: RunningNode<C, R, Q, A>;

  /** @internal Use `start`. */
  constructor(node: RunningNode<C, R, Q, A>) {
    super(node.client, node.codec);
    this.raft = node.raft;
    this.#node = node;
  }

  get id(): string {
    return this.raft.id;
  }

  /** The URL of health and metrics, such as `http://127.0.0.1:9464`; undefined without the option `http`. */
  get httpUrl(): string | undefined {
    return this.#node.httpUrl;
  }

  /** The current results of `/livez` and `/readyz`. */
  health(): NodeHealth {
    return this.#node.health();
  }

  /** The metrics of this node, in the text format of Prometheus. */
  metrics(): string {
    return this.#node.metrics();
  }

  /** Hands leadership to another node if this one leads, and stops this node. */
  override close(): Promise<void> {
    return this.#node.close();
  }
}

/** `start` for the factory of a `RaftApp`. */
export async function startRaftApp<C, R, Q, A>(
  options: CheckedOptions & Pick<RaftAppStartOptions<C, R, Q, A>, 'app'>,
): Promise<RaftAppNode<C, R, Q, A>> {
  const folders = new AppFolders(options);
  const openApp = (folder: string): Promise<Instance<C, R, Q, A>> => openInstance(options.app, folder);
  let serving: Instance<C, R, Q, A> | undefined;
  const node = await startNode(async () => (serving = await openApp(folders.state)).app, options, {
    openApp,
    checkBackup: (backup) => folders.tryBackup(backup, openApp),
    async close() {
      await serving?.close();
      await folders.removeTemporary();
    },
  });
  return new RaftAppNode(node);
}
