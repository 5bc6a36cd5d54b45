import { describeExit, findFreePorts, NodeProcess } from '@lolraft/node-kit/local';
import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { AnyClientTransport } from '@lolraft/cli-kit';
import { RaftClient } from '@lolraft/raft-client';
import { PROGRAM } from '../../support/program.js';
import { until } from './processes.js';

export interface Ended {
  readonly code: number | string | null;
  readonly stderr: string;
}

/** A cluster of one process in a temporary folder, for tests of the data directory. */
export class SingleNode implements AsyncDisposable {
  readonly folder: string;
  readonly address: string;
  readonly dataDir: string;
  readonly client: RaftClient;
  readonly #logFile: string;
  #process: NodeProcess | undefined;

  private constructor(folder: string, address: string) {
    this.folder = folder;
    this.address = address;
    this.dataDir = path.join(folder, 'n1');
    this.#logFile = path.join(folder, 'n1.log');
    this.client = new RaftClient({
      transport: new AnyClientTransport(undefined),
      endpoints: [this.address],
      timeout: 20_000,
    });
  }

  static async create(scheme = 'ws'): Promise<SingleNode> {
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-serve-'));
    return new SingleNode(folder, `${scheme}://127.0.0.1:${await findFreePorts(1)}`);
  }

  #args(id: string, token: string, dataDir: string, address = this.address): string[] {
    return ['--id', id, '--members', `${id}=${address}`, '--cluster-token', token, '--data-dir', dataDir];
  }

  /** Starts the node, and waits until it is ready. */
  async start(dataDir = this.dataDir, more: readonly string[] = []): Promise<void> {
    rmSync(this.#logFile, { force: true });
    const process = await NodeProcess.start(PROGRAM, [...this.#args('n1', 'blue', dataDir), ...more], this.#logFile);
    this.#process = process;
    await until(() => {
      if (process.exit !== undefined)
        throw new Error(`ended: ${describeExit(process.exit)}\n${process.logTail(5).join('\n')}`);
      return this.log.includes('"msg":"ready"');
    }, 'the node is ready');
  }

  get log(): string {
    return existsSync(this.#logFile) ? readFileSync(this.#logFile, 'utf8') : '';
  }

  async stop(): Promise<void> {
    await this.#process?.stop(10_000);
    this.#process = undefined;
  }

  /**
   * Starts the node in a way that must fail, and returns the failure. It uses another address, so ports do not clash.
   */
  async failToStart(
    options: {
      readonly id?: string;
      readonly token?: string;
      readonly dataDir?: string;
      readonly more?: readonly string[];
    } = {},
  ): Promise<Ended> {
    const address = `ws://127.0.0.1:${await findFreePorts(1)}`;
    const { id = 'n1', token = 'blue', dataDir = this.dataDir, more = [] } = options;
    const args = [...this.#args(id, token, dataDir, address), ...more];
    return new Promise((resolve) => {
      execFile(process.execPath, [PROGRAM, 'serve', ...args], { timeout: 120_000 }, (error, _stdout, stderr) => {
        resolve({ code: error === null ? 0 : (error.code ?? null), stderr });
      });
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.client.close();
    await this.stop();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
