import path from 'node:path';
import { makeDataFolder } from './data-folder.js';
import { until } from './wait.js';

interface LocalNode {
  readonly id: string;
  close(): Promise<void>;
}

/** Nodes of lolraft's `start` in this process, with real sockets and files. It can be used again after its disposal. */
export class LocalCluster<N extends LocalNode = LocalNode> implements AsyncDisposable {
  /** The latest node of each id, until `stop`. */
  readonly nodes = new Map<string, N>();
  members: Record<string, string> = { n1: 'ws://127.0.0.1:0' };
  /** All that the nodes have logged. */
  lines: string[] = [];
  readonly #started: N[] = [];
  #folder: ReturnType<typeof makeDataFolder> | undefined;

  get folder(): string {
    return (this.#folder ??= makeDataFolder(undefined, 'local')).path;
  }

  get output(): string {
    return this.lines.join('\n');
  }

  path(...names: string[]): string {
    return path.join(this.folder, ...names);
  }

  /** A node's options for `start`, without the app. */
  options(id: string, logPrefix = '') {
    const log = (line: string): void => void this.lines.push(logPrefix + line);
    return { id, members: this.members, folder: this.path(id), log, endOnSignals: false };
  }

  /** Closes the node at `stop`, or with the cluster. */
  adopt<T extends N>(node: T): T {
    this.nodes.set(node.id, node);
    this.#started.push(node);
    return node;
  }

  async stop(id: string): Promise<void> {
    const node = this.nodes.get(id);
    this.nodes.delete(id);
    await node?.close();
  }

  hasLogged(text: string | RegExp): boolean {
    return typeof text === 'string' ? this.output.includes(text) : text.test(this.output);
  }

  async logged(text: string | RegExp): Promise<void> {
    const what = (): string => `${String(text)} is in: ${this.output}`;
    await until(() => this.hasLogged(text), what);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#started.splice(0).map((node) => node.close()));
    this.#folder?.remove();
    this.#folder = undefined;
    this.nodes.clear();
    this.lines = [];
  }
}
