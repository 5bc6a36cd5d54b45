import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { makeDataFolder } from './data-folder.js';
import { freePortRange } from './ports.js';
import { type Exit, ServerProcess } from './server-process.js';
import { until } from './wait.js';

const TAIL_CHARACTERS = 2_000;

/** A program and its arguments. */
export type Command = readonly [program: string, ...args: string[]];

/** One node of a cluster, whether it runs or not. */
export interface ProcessNode {
  readonly id: string;
  readonly port: number;
  /** The URL of `port`. */
  readonly address: string;
  /** A second free port, for HTTP or etcd's API. */
  readonly httpPort: number;
  readonly logFile: string;
  dataDir: string;
  /** The latest command, which a restart repeats. */
  command?: Command;
  /** The latest process, whether it still runs or not. */
  process?: ServerProcess;
}

interface ProcessClusterOptions {
  /** The scheme of the nodes' addresses. Default: `ws`. */
  readonly scheme?: string | undefined;
  /** Whether a node serves. By default, its output since the launch must have the line "ready" of `serve`. */
  readonly isReady?: ((node: ProcessNode, output: string) => boolean | Promise<boolean>) | undefined;
}

/** Server processes on free ports, with their data and logs in a temporary folder. */
export class ProcessCluster implements AsyncDisposable {
  readonly #folder = makeDataFolder(undefined, 'cluster');
  readonly folder = this.#folder.path;
  readonly #nodes = new Map<string, ProcessNode>();
  readonly #processes: ServerProcess[] = [];
  readonly #options: ProcessClusterOptions;

  constructor(options: ProcessClusterOptions = {}) {
    this.#options = options;
  }

  /** Gives each node new ports and a new directory, even if its id is in use. Starts nothing. */
  async add(...ids: readonly string[]): Promise<this> {
    for (const id of ids) {
      const port = await freePortRange(2);
      this.#nodes.set(id, {
        id,
        port,
        address: `${this.#options.scheme ?? 'ws'}://127.0.0.1:${port}`,
        httpPort: port + 1,
        logFile: path.join(this.folder, `${id}.log`),
        dataDir: path.join(this.folder, this.#nodes.has(id) ? `${id}-${port}` : id),
      });
    }
    return this;
  }

  get nodes(): ProcessNode[] {
    return [...this.#nodes.values()];
  }

  get addresses(): string[] {
    return this.nodes.map(({ address }) => address);
  }

  /** All nodes, as the value of `--members`. */
  get members(): string {
    return this.nodes.map(({ id, address }) => `${id}=${address}`).join();
  }

  node(id: string): ProcessNode {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new Error(`there is no node ${id}`);
    return node;
  }

  /** The command `serve` of a script such as `kvs`, with all nodes as the initial members. */
  serveCommand(script: string, id: string, ...flags: readonly string[]): Command {
    const own = ['--id', id, '--members', this.members, '--data-dir', this.node(id).dataDir];
    return [process.execPath, script, 'serve', ...own, ...flags];
  }

  /** The command `serve` of a node that asks the members at `via` for its cluster. */
  joinCommand(script: string, id: string, via: readonly string[], ...flags: readonly string[]): Command {
    const { port, dataDir } = this.node(id);
    const own = ['--id', id, '--listen', `127.0.0.1:${port}`, '--join', via.join(), '--data-dir', dataDir];
    return [process.execPath, script, 'serve', ...own, ...flags];
  }

  /** Writes a private file into the folder, and returns its path. */
  file(name: string, content: string): string {
    const file = path.join(this.folder, name);
    writeFileSync(file, content, { mode: 0o600 });
    return file;
  }

  /** Starts a node's process, and does not wait until it serves. */
  async launch(id: string, command = this.node(id).command): Promise<ServerProcess> {
    if (command === undefined) throw new Error(`${id} has no command`);
    const node = this.node(id);
    const [program, ...args] = command;
    node.command = command;
    node.process = await ServerProcess.start(id, program, args, node.logFile);
    this.#processes.push(node.process);
    return node.process;
  }

  /** Starts a node, and waits until it serves. @throws with the end of its log if it ends first. */
  async start(id: string, command?: Command): Promise<void> {
    const { isReady = (_: ProcessNode, output: string) => output.includes('"msg":"ready"') } = this.#options;
    const from = this.log(id).length;
    const started = await this.launch(id, command);
    await until(
      () => {
        started.check();
        if (!started.isRunning) throw new Error(`${id} was stopped before it was ready`);
        return isReady(this.node(id), this.log(id).slice(from));
      },
      () => `${id} is ready:\n${this.#logTail(id)}`,
    );
  }

  /**
   * Starts all nodes at once, and then awaits `settle`, such as an election. Disposes of the cluster if either fails,
   * because the caller may not hold it yet.
   */
  async startAll(commandOf?: (node: ProcessNode) => Command, settle?: () => Promise<unknown>): Promise<this> {
    try {
      await Promise.all(this.nodes.map((node) => this.start(node.id, commandOf?.(node))));
      await settle?.();
      return this;
    } catch (error) {
      await this[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** The output of all processes that a node has had. */
  log(id: string): string {
    const { logFile } = this.node(id);
    return existsSync(logFile) ? readFileSync(logFile, 'utf8') : '';
  }

  #logTail(id: string): string {
    return this.log(id).slice(-TAIL_CHARACTERS);
  }

  /** The end of each node's output, for the message of a failure. */
  get logTails(): string {
    return this.nodes.map(({ id }) => `the output of ${id}:\n${this.#logTail(id)}`).join('\n');
  }

  /** @throws if a node has ended by itself. */
  check(): void {
    for (const node of this.nodes) node.process?.check();
  }

  /** Shuts a node down, and returns how it ended. */
  async terminate(id: string): Promise<Exit | undefined> {
    const { process } = this.node(id);
    await process?.stop();
    return process?.exit;
  }

  async kill(id: string): Promise<void> {
    await this.node(id).process?.stop('SIGKILL');
  }

  /** Shuts a node down if it runs, starts it again, and waits until it serves. */
  async restart(id: string, command?: Command): Promise<void> {
    await this.terminate(id);
    await this.start(id, command);
  }

  /** Deletes the data of a stopped node. */
  wipe(id: string): void {
    rmSync(this.node(id).dataDir, { recursive: true, force: true });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // A killed process writes no coverage.
    const signal = process.env['NODE_V8_COVERAGE'] === undefined ? 'SIGKILL' : 'SIGTERM';
    await Promise.all(this.#processes.map((each) => each.stop(signal)));
    this.#folder.remove();
  }
}
