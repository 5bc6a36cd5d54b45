import { execFile } from 'node:child_process';
import { AnyClientTransport } from '@lolraft/cli/internal';
import { RaftClient } from '@lolraft/raft-client';
import { freePort, ProcessCluster } from '@lolraft/tool-process-kit';
import { PROGRAM } from '../../support/program.js';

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
  readonly #cluster: ProcessCluster;

  private constructor(cluster: ProcessCluster) {
    this.#cluster = cluster;
    this.folder = cluster.folder;
    ({ address: this.address, dataDir: this.dataDir } = cluster.node('n1'));
    const transport = new AnyClientTransport(undefined);
    this.client = new RaftClient({ transport, endpoints: [this.address], timeout: 20_000 });
  }

  static async create(scheme?: string): Promise<SingleNode> {
    return new SingleNode(await new ProcessCluster({ scheme }).add('n1'));
  }

  #args(id: string, token: string, dataDir: string, address = this.address): string[] {
    return ['--id', id, '--members', `${id}=${address}`, '--cluster-token', token, '--data-dir', dataDir];
  }

  start(dataDir = this.dataDir, more: readonly string[] = []): Promise<void> {
    return this.#cluster.start('n1', [
      process.execPath,
      PROGRAM,
      'serve',
      ...this.#args('n1', 'blue', dataDir),
      ...more,
    ]);
  }

  get log(): string {
    return this.#cluster.log('n1');
  }

  async stop(): Promise<void> {
    await this.#cluster.terminate('n1');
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
    const address = `ws://127.0.0.1:${await freePort()}`;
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
    await this.#cluster[Symbol.asyncDispose]();
  }
}
