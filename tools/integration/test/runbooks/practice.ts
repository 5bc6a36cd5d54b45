import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { RaftClient } from '@lolraft/raft-client';
import { RaftError } from '@lolraft/raft-core';
import { ShardAdmin } from '@lolraft/sharding';
import { freePortRange, type Random } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { type Connection, type Kind, SHARDS } from './kinds.js';
import { Load } from './load.js';
import { OpenShell } from './open-shell.js';
import { blocksOf, type PracticeNode, type Roles, withNodes } from './pages.js';

/** The practice functions serve HTTP 20 ports above a node. */
const NUMBERS = 20;
const REPLICAS = 3;
/** Milliseconds after a day until the replicas must be complete, and between two checks. */
const COMPLETE = { within: 60_000, pause: 500 };
/** Characters of the transcript and of each log that a failure shows. */
const SHOWN = { transcript: 4_000, log: 1_000 };

const GONE = ['GROUP_NOT_FOUND', 'GROUP_REMOVED', 'REMOVED'];

const nameOf = ({ id }: PracticeNode): string => `n${id}`;

/** The practice cluster of the runbooks, with a client that writes all the time. */
export class Practice {
  nodes: PracticeNode[] = [];
  readonly load = new Load();
  readonly kind: Kind;
  readonly random: Random;
  readonly #folder = mkdtempSync(path.join(tmpdir(), 'lol-days-'));
  readonly #cluster = path.join(this.#folder, 'practice');
  readonly #shell: OpenShell;
  readonly #port: number;
  readonly #hasTls: boolean;
  #lastNumber = 0;

  private constructor(kind: Kind, random: Random, hasTls: boolean, port: number) {
    this.kind = kind;
    this.random = random;
    this.#hasTls = hasTls;
    this.#port = port;
    this.#shell = new OpenShell(this.#folder, { ...kind.env, CLUSTER: this.#cluster, PORT: String(port) });
  }

  static async create(kind: Kind, random: Random, hasTls: boolean): Promise<Practice> {
    await kind.prepare?.();
    return new Practice(kind, random, hasTls, (await freePortRange(2 * NUMBERS)) - 1);
  }

  async start(): Promise<void> {
    const [functions = '', ...bootstrap] = this.blocks('README.md');
    const tls = this.#hasTls ? this.blocks('rotating-certificates.md', 'A cluster with TLS') : [];
    const shards = this.kind.hasShards ? [`export KVS_SHARDS=${SHARDS}`] : [];
    const [a, b, c] = [this.newNode(), this.newNode(), this.newNode()];
    this.nodes = [a, b, c];
    await this.run([functions, ...tls, ...shards, ...bootstrap], { 1: a, 2: b, 3: c });
    this.startClient();
    await this.load.reachAllShards();
    await this.#untilComplete();
  }

  newNode(): PracticeNode {
    if (++this.#lastNumber > NUMBERS) throw new Error(`the practice cluster has ports for ${NUMBERS} nodes`);
    return { id: this.#lastNumber, number: this.#lastNumber };
  }

  blocks(page: string, section?: string): string[] {
    return blocksOf(page, { hasShards: this.kind.hasShards, section });
  }

  /** Runs blocks of a page. In a page's loops, `n1 n2 n3` stands for all nodes. */
  async run(blocks: readonly string[], roles: Roles = {}): Promise<void> {
    const all = this.nodes.map(nameOf).join(' ');
    for (const block of blocks) {
      const parts = block.split('n1 n2 n3').map((part) => withNodes(part, roles));
      await this.#shell.run(this.kind.translate(parts.join(all)));
    }
  }

  address({ number }: PracticeNode): string {
    return `${this.#hasTls ? 'wss' : 'ws'}://127.0.0.1:${this.#port + number}`;
  }

  connection(): Connection {
    const tls = this.#hasTls ? { tls: { ca: readFileSync(path.join(this.#cluster, 'ca.pem'), 'utf8') } } : {};
    return { transport: new WsClientTransport(tls), endpoints: this.nodes.map((node) => this.address(node)) };
  }

  startClient(connection = this.connection()): void {
    this.load.start(this.kind.open(connection));
  }

  /** What must hold after each day. */
  async check(): Promise<void> {
    const endpoints = this.connection().endpoints.join(',');
    await this.#shell.run(this.kind.translate(`export KVS_ENDPOINTS=${endpoints} RAFTCTL_ENDPOINTS=${endpoints}`));
    await this.#untilComplete();
    const victim = { 1: this.random.pick(this.nodes) };
    await this.#takeSnapshots(victim[1]);
    await this.run(['kill -KILL "$(cat "$CLUSTER/n1/pid")"; wait "$(cat "$CLUSTER/n1/pid")" || true'], victim);
    await this.load.reachAllShards();
    await this.verify();
    await this.run(['start n1; ready n1'], victim);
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

  /** So that the node starts again from what the day has left in its state, and not only from its logs. */
  async #takeSnapshots(node: PracticeNode): Promise<void> {
    const address = this.address(node);
    for (const group of await this.#groupsOf(node)) {
      await using client = new RaftClient({ ...this.connection(), endpoints: [address], ...(group && { group }) });
      await client.takeSnapshot(address, { timeout: COMPLETE.within }).catch((error: unknown) => {
        // The service moves replicas by itself.
        if (!(error instanceof RaftError) || !GONE.includes(error.code) || group === undefined) throw error;
      });
    }
  }

  async #groupsOf(node: PracticeNode): Promise<(string | undefined)[]> {
    if (!this.kind.hasShards) return [undefined];
    await using admin = new ShardAdmin(this.connection());
    return (await admin.health()).groups.filter(({ live }) => live.includes(nameOf(node))).map(({ id }) => id);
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
    return this.nodes.map((node) => `${nameOf(node)} ${this.address(node)}`);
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
