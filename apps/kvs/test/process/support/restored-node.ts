import { execFile } from 'node:child_process';
import { renameSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { KvsClient } from '@lolraft/kvs-client';
import { listBackups } from '@lolraft/node/internal';
import { FsArchive } from '@lolraft/snapshot-fs';
import { isListening, until } from '@lolraft/tool-process-kit';
import { output } from '../../support/call.js';
import { Fleet } from './fleet.js';

const RAFTCTL = fileURLToPath(new URL('../../bin/raftctl.cjs', import.meta.resolve('@lolraft/raftctl')));

async function raftctl(...args: readonly string[]): Promise<string> {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [RAFTCTL, ...args]);
  return stdout + stderr;
}

/** A cluster of one node, which is lost and restored again and again. */
export class RestoredNode implements AsyncDisposable {
  readonly #fleet: Fleet;
  readonly archive: string;
  readonly backup: string;
  #recoveries = 0;

  private constructor(fleet: Fleet) {
    this.#fleet = fleet;
    this.archive = path.join(fleet.folder, 'archive');
    this.backup = path.join(fleet.folder, 'backup.kvs');
  }

  static async create(): Promise<RestoredNode> {
    return new RestoredNode(await new Fleet().add('n1'));
  }

  /** A free address for etcd's API. */
  get etcdEndpoint(): string {
    return `127.0.0.1:${this.#fleet.node('n1').httpPort}`;
  }

  /** The flags that a restart needs after a recovery. */
  get clusterFlags(): string[] {
    return this.#fleet.flags.filter((flag) => flag.startsWith('--cluster-id='));
  }

  /** Runs a client command. */
  kvs(args: readonly string[], input?: string): Promise<string> {
    return output([...args, '--endpoints', this.#fleet.node('n1').address, '--timeout', '60s'], input);
  }

  /** Returns the revision of a new write. */
  async write(): Promise<number> {
    const { transport, addresses: endpoints } = this.#fleet;
    await using client = new KvsClient({ transport, endpoints, timeout: 60_000 });
    return (await client.put('key', 'value')).revision;
  }

  /** Waits until the archive has a backup of the running cluster, and returns its history. */
  async archived(): Promise<string> {
    const { clusterId } = await this.#fleet.whenLed();
    const find = async (): Promise<string | undefined> =>
      (await listBackups(new FsArchive(this.archive))).find(({ history }) => history.startsWith(clusterId))?.history;
    await until(async () => (await find()) !== undefined, `a backup of ${clusterId}`, 60_000);
    return (await find()) ?? '';
  }

  /** Takes a checkpoint, which the next start loads. */
  async checkpoint(): Promise<void> {
    await this.#fleet.client('n1').takeSnapshot(this.#fleet.node('n1').address);
  }

  /** Restarts the node with its data, and returns the revision of a new write. */
  async restart(...flags: readonly string[]): Promise<number> {
    await this.#fleet.kill('n1');
    this.#fleet.flags = flags;
    await this.#fleet.start('n1');
    return this.write();
  }

  /** The same without its data. */
  async replace(...flags: readonly string[]): Promise<number> {
    await this.#fleet.kill('n1');
    this.#fleet.wipe('n1');
    return this.restart(...flags);
  }

  /** Replaces the node by one that gets `from` by `raftctl init`. Returns the output of that. */
  async initFrom(from: readonly string[], ...flags: readonly string[]): Promise<string> {
    const { address, port } = this.#fleet.node('n1');
    await this.#fleet.kill('n1');
    this.#fleet.wipe('n1');
    this.#fleet.flags = ['--bootstrap=manual', ...flags];
    await this.#fleet.launch('n1');
    await until(() => isListening(port), 'the node waits');
    return raftctl('init', '--endpoints', address, '--from', ...from);
  }

  /** Recovers the directory of the killed node, and returns the revision of a new write. */
  async recover(...flags: readonly string[]): Promise<number> {
    const { dataDir } = this.#fleet.node('n1');
    const old = `${dataDir}.${++this.#recoveries}`;
    await this.#fleet.kill('n1');
    renameSync(dataDir, old);
    const printed = await raftctl('recover', old, '--into', dataDir, '--yes-i-know', '--json');
    return this.restart(`--cluster-id=${/"cluster": ?"(\w+)"/.exec(printed)?.[1] ?? printed}`, ...flags);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#fleet[Symbol.asyncDispose]();
  }
}
