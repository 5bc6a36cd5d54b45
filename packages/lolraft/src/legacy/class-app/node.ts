import type { RaftNode } from '@lolraft/raft-core';
import type { NodeHealth } from '../../node/start-host.js';
import type { CheckedOptions, NodeOptions } from '../../node/options.js';
import { startNode, type RunningNode } from '../../node/start-node.js';
import { AppClient } from './client.js';
import { hosted } from './hosted.js';
import type { App } from './types.js';

type ClassNode = Omit<RunningNode<unknown, unknown>, 'codec'>;

/** @legacy Use `defineApp` and `DeclaredStartOptions`. */
export interface StartOptions<A extends App> extends NodeOptions {
  readonly app: A;
}

/**
 * A running node of a class app, and a client of its cluster. You can call any node.
 * @legacy Use `defineApp` and `DeclaredNode`.
 */
export class AppNode<A extends App> extends AppClient<A> {
  /** The underlying Raft node, for its status, events and members. */
  readonly raft: RaftNode<unknown, unknown>;

  readonly #node: ClassNode;

  constructor(node: ClassNode, log: (line: string) => void) {
    super(node.client, log);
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

/** `start` for a class app. */
export async function startClassApp<A extends App>(options: CheckedOptions & { readonly app: A }): Promise<AppNode<A>> {
  const { log } = options;
  const app = hosted(options.app, log);
  const node = await startNode(() => app, options, {
    // A class app has only one instance. The restore installs its state again.
    openApp: () => ({ app, close: () => undefined }),
    checkBackup: app.checkBackup ?? ((backup) => app.install(backup)),
  });
  return new AppNode(node, log);
}
