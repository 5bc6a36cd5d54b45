import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { RaftClient } from '@lolraft/raft-client';
import { RaftError } from '@lolraft/raft-core';
import { ShardAdmin } from '@lolraft/sharding';
import { freePortRange } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import type { Block } from '../support/pages/pages.js';
import { type Connection, type Kind, SHARDS } from './kinds.js';
import { Load } from './load.js';
import { OpenShell } from './open-shell.js';
import { MACHINES, type PracticeNode, type Roles, scriptOf } from './scripts.js';

/** A node serves HTTP this many ports above its first one. */
const NUMBERS = 20;
const REPLICAS = 3;
/** Milliseconds after a day until the replicas must be complete, and between two checks. */
const COMPLETE = { within: 60_000, pause: 500 };
/** Characters of the transcript and of each log that a failure shows. */
const SHOWN = { transcript: 4_000, log: 1_000 };

const GONE = ['GROUP_NOT_FOUND', 'GROUP_REMOVED', 'REMOVED'];

/** The cluster of the runbooks on one machine, with certificates, tokens, and a client that writes all the time. */
export class Practice {
  nodes: readonly PracticeNode[] = [];
  readonly load = new Load();
  readonly kind: Kind;
  /** The folder that stands for the operator's computer. */
  readonly #folder = mkdtempSync(path.join(tmpdir(), 'lol-days-'));
  readonly #cluster = path.join(this.#folder, 'machines');
  readonly #followed = new Set<string>();
  readonly #shell: OpenShell;
  readonly #port: number;
  #lastNumber = 0;

  private constructor(kind: Kind, port: number) {
    this.kind = kind;
    this.#port = port;
    this.#shell = new OpenShell(this.#folder, { ...kind.env, CLUSTER: this.#cluster });
  }

  static async create(kind: Kind): Promise<Practice> {
    return new Practice(kind, (await freePortRange(2 * NUMBERS)) - 1);
  }

  async start(): Promise<void> {
    await this.run(MACHINES);
    await this.run(`
      umask 077
      raftctl cert create-ca
      raftctl token create ops --role admin --expires 90d --append access > ops.token
      export {RAFTCTL_,KVS_}TLS_CA=ca.pem {RAFTCTL_,KVS_}TOKEN_FILE=ops.token`);
    const nodes = [this.newNode(), this.newNode(), this.newNode()];
    for (const node of nodes) await this.install(node, { withCertificate: true });
    await this.setNodes(nodes);
    await this.run(`${nodes.map(({ id }) => `start ${id}; `).join('')}raftctl init --timeout 100s`);
    await this.restartClient();
    await this.check();
  }

  newNode(): PracticeNode {
    if (++this.#lastNumber > NUMBERS) throw new Error(`the practice cluster has ports for ${NUMBERS} nodes`);
    return { id: `n${this.#lastNumber}`, port: this.#port + this.#lastNumber };
  }

  /** Prepares a machine as docs/first-cluster.md and the unit do, except for the list of members. */
  async install({ id, port }: PracticeNode, { withCertificate = false } = {}): Promise<void> {
    const machine = `"$CLUSTER"/${id}`;
    const files = {
      DATA_DIR: 'data',
      TLS_CA: 'ca.pem',
      TLS_CERT: 'node.pem',
      TLS_KEY: 'node.key',
      ACCESS_FILE: 'access',
    };
    const settings = [
      `ID=${id}`,
      'BOOTSTRAP=manual',
      `HTTP_LISTEN=127.0.0.1:${port + NUMBERS}`,
      ...Object.entries(files).map(([name, file]) => `${name}=${machine}/${file}`),
      ...(this.kind.hasShards ? [`SHARDS=${SHARDS}`, 'SHARD_TOKEN_FILE=ops.token'] : []),
    ];
    await this.run(`mkdir -p ${machine}; cp ca.pem access ${machine}`);
    await this.run(`printf 'KVS_%s\\n' ${settings.join(' ')} > ${machine}/kvs.env`);
    if (!withCertificate) return;
    await this.run(`raftctl cert create-node ${id} --host 127.0.0.1`);
    await this.run(`cp ${id}.pem ${machine}/node.pem; cp ${id}.key ${machine}/node.key`);
  }

  /** Updates the members in each node's settings, and the operator's endpoints, as the pages say in words. */
  async setNodes(nodes: readonly PracticeNode[]): Promise<void> {
    this.nodes = nodes;
    const members = nodes.map((node) => `${node.id}=${this.address(node)}`).join(',');
    for (const { id } of nodes) await this.run(`echo KVS_MEMBERS=${members} >> "$CLUSTER"/${id}/kvs.env`);
    await this.run(`export {RAFTCTL_,KVS_}ENDPOINTS=${nodes.map((node) => this.address(node)).join(',')}`);
  }

  /** Runs commands of the test, and returns their output. */
  run(commands: string): Promise<string> {
    return this.#shell.run(this.kind.translate(commands));
  }

  /** Runs blocks of a page, and returns their output. */
  async follow(steps: readonly Block[], roles: Roles = {}): Promise<string> {
    let output = '';
    for (const step of steps) {
      output += await this.run(scriptOf(step, roles, this.nodes));
      this.#followed.add(`${step.page}:${step.line}`);
    }
    return output;
  }

  hasFollowed({ page, line }: Block): boolean {
    return this.#followed.has(`${page}:${line}`);
  }

  /** Reads a file of the operator. */
  read(file: string): string {
    return readFileSync(path.join(this.#folder, file), 'utf8');
  }

  address({ port }: PracticeNode): string {
    return `wss://127.0.0.1:${port}`;
  }

  connection(): Connection {
    return {
      transport: new WsClientTransport({ tls: { ca: this.read('ca.pem') } }),
      endpoints: this.nodes.map((node) => this.address(node)),
      credential: this.read('ops.token').trim(),
    };
  }

  async restartClient(connection = this.connection()): Promise<void> {
    await this.load.stop();
    this.load.start(this.kind.open(connection));
  }

  /** What must hold after each day. */
  async check(): Promise<void> {
    await this.#untilComplete();
    await this.load.reachAllShards();
    await this.verify();
  }

  /** Checks that the other nodes serve all data after this node crashes, and that it comes back. */
  async checkCrashOf(node: PracticeNode): Promise<void> {
    await this.#takeSnapshots(node);
    await this.run(`crash ${node.id}`);
    await this.load.reachAllShards();
    await this.verify();
    await this.run(`start ${node.id}; ready ${node.id}`);
    await this.#untilComplete();
  }

  /** Looks for every acknowledged write, with a new client. */
  async verify(connection = this.connection()): Promise<void> {
    const store = this.kind.open(connection);
    try {
      await this.load.verify(store);
    } finally {
      await store.close();
    }
  }

  /** The last commands and the ends of the logs, for a failure. */
  report(): string {
    const logs = (existsSync(this.#cluster) ? readdirSync(this.#cluster) : [])
      .map((name) => path.join(this.#cluster, name, 'log'))
      .filter((file) => existsSync(file))
      .map((file) => `--- ${file}\n${readFileSync(file, 'utf8').slice(-SHOWN.log)}`);
    return [this.#shell.transcript.slice(-SHOWN.transcript), ...logs].join('\n');
  }

  async close(): Promise<void> {
    await this.#shell.close();
    await this.load.stop();
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 3 });
  }

  /** Takes snapshots, so that the node restarts from the state that the day has left, and not only from its logs. */
  async #takeSnapshots(node: PracticeNode): Promise<void> {
    const address = this.address(node);
    for (const group of await this.#groupsOf(node)) {
      await using client = new RaftClient({ ...this.connection(), endpoints: [address], ...(group && { group }) });
      await client.takeSnapshot(address, { timeout: COMPLETE.within }).catch((error: unknown) => {
        // A replica may be gone, because the service moves replicas by itself.
        if (!(error instanceof RaftError) || !GONE.includes(error.code) || group === undefined) throw error;
      });
    }
  }

  async #groupsOf(node: PracticeNode): Promise<(string | undefined)[]> {
    if (!this.kind.hasShards) return [undefined];
    await using admin = new ShardAdmin(this.connection());
    return (await admin.health()).groups.filter(({ live }) => live.includes(node.id)).map(({ id }) => id);
  }

  async #untilComplete(): Promise<void> {
    for (const deadline = performance.now() + COMPLETE.within; ; )
      try {
        await (this.kind.hasShards ? this.#expectCompleteShards() : this.#expectCompleteGroup());
        return;
      } catch (error) {
        if (performance.now() >= deadline) throw error;
        await sleep(COMPLETE.pause);
      }
  }

  #members(): string[] {
    return this.nodes.map((node) => `${node.id} ${this.address(node)}`);
  }

  async #expectCompleteGroup(): Promise<void> {
    const { endpoints } = this.connection();
    let committed: number | undefined;
    for (const endpoint of endpoints) {
      await using client = new RaftClient({ ...this.connection(), endpoints: [endpoint] });
      const { membership, failure, divergence, commitIndex, lastIndex, snapshot } = await client.status(endpoint);
      const voters = membership?.members.filter(({ role }) => role === 'voter');
      expect(voters?.map(({ id, address }) => `${id} ${address}`)).to.have.members(this.#members());
      expect(failure ?? divergence, endpoint).to.equal(undefined);
      expect(snapshot.activity, endpoint).to.be.oneOf(['idle', 'taking']);
      expect(lastIndex, endpoint).to.be.at.least((committed ??= commitIndex));
    }
  }

  async #expectCompleteShards(): Promise<void> {
    await using admin = new ShardAdmin(this.connection());
    const { map, hosts, groups, unserved } = await admin.health();
    const mapped = Object.entries(map.hosts).map(([id, { address }]) => `${id} ${address}`);
    expect(mapped, `hosts of the map: ${mapped.join(', ')}`).to.have.members(this.#members());
    const down = hosts.filter(({ problem }) => problem !== undefined);
    const incomplete = groups.filter(({ state, live }) => state !== 'healthy' || live.length < REPLICAS);
    const faults = [...down, ...incomplete, ...unserved, ...map.moves];
    expect(faults, JSON.stringify(faults)).to.have.length(0);
    expect(map.shards).to.have.length(SHARDS);
  }
}
