import { execFileSync } from 'node:child_process';
import { cpSync, statSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { bytesFromJson } from '@lolraft/cli/internal';
import { RaftClient } from '@lolraft/raft-client';
import { nodeId, type NodeStatus } from '@lolraft/raft-core';
import { type Command, makeLeader, ProcessCluster, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { decodeCommand } from '../../../src/machine/codec/command-codec.js';
import { PROGRAM } from '../../support/program.js';

const RAFTCTL = fileURLToPath(new URL('../../bin/raftctl.cjs', import.meta.resolve('@lolraft/raftctl')));

const NODES = [0, 1, 2] as const;

/** The value of a metric without labels, or the sum over its labels. */
function valueOf(page: string, name: string): number {
  const values = [...page.matchAll(new RegExp(`^${name}(?:\\{.*\\})? (\\S+)$`, 'gm'))].map(([, value]) =>
    Number(value),
  );
  if (values.length === 0) throw new Error(`there is no metric ${name}`);
  return values.reduce((sum, value) => sum + value, 0);
}

/** Fetches a page with retries, because a busy node may respond late, or with a temporary error. */
async function textOf(page: string): Promise<string> {
  let text: string | undefined;
  let body = '';
  await until(async () => {
    const response = await fetch(page).catch((error: unknown) => String(error));
    body = typeof response === 'string' ? response : await response.text();
    if (typeof response !== 'string' && response.ok) text = body;
    return text !== undefined;
  }, `${page} responds`).catch((error: unknown) => {
    throw new Error(`${page} returned ${body.slice(0, 200)}`, { cause: error });
  });
  return text ?? '';
}

/** A lock service of three processes on this machine. */
export class ThreeProcesses extends ProcessCluster {
  #opened: RaftClient | undefined;

  static async start(): Promise<ThreeProcesses> {
    const cluster = await new ThreeProcesses().add('n0', 'n1', 'n2');
    return cluster.startAll(
      ({ id }) => cluster.#commandOf(id),
      () => cluster.whenLed(),
    );
  }

  get #client(): RaftClient {
    this.#opened ??= new RaftClient({ transport: new WsClientTransport(), endpoints: this.addresses, session: false });
    return this.#opened;
  }

  #commandOf(id: string): Command {
    return this.serveCommand(PROGRAM, id, '--http-listen', `127.0.0.1:${this.node(id).httpPort}`);
  }

  /** Waits until the running nodes agree on a leader, and returns its id. */
  async whenLed(): Promise<string> {
    let leader: number | undefined;
    await until(async () => (leader = await this.led()) !== undefined, 'all nodes follow one leader');
    return `n${String(leader)}`;
  }

  /** The index of the leader, or undefined if the running nodes disagree. */
  async led(): Promise<number | undefined> {
    this.check();
    const running = NODES.filter((n) => this.node(`n${n}`).process?.isRunning);
    const statuses = await Promise.all(running.map((n) => this.status(n).catch(() => undefined)));
    const [first] = statuses;
    const agreed = statuses.every((one) => one?.leader !== undefined && one.leader === first?.leader);
    return agreed ? running.find((n) => `n${n}` === first?.leader) : undefined;
  }

  status(n: number): Promise<NodeStatus> {
    return this.#client.status(this.addresses[n]);
  }

  /** Hands leadership to another node. */
  async handOver(to: number): Promise<void> {
    await makeLeader(this.#client, nodeId(`n${to}`));
  }

  /** The types of the commands in a node's log. It reads a copy, because the node has locked its directory. */
  commandsAfter(node: number, index: number): string[] {
    const copy = path.join(this.folder, 'copy');
    cpSync(this.node(`n${node}`).dataDir, copy, { recursive: true, filter: (file) => !statSync(file).isSocket() });
    const args = [RAFTCTL, 'log', 'dump', copy, '--from', String(index + 1), '--payload', '--json'];
    const lines = execFileSync(process.execPath, args, { encoding: 'utf8', maxBuffer: Infinity }).trim().split('\n');
    return lines
      .map((line) => JSON.parse(line))
      .filter(({ kind }) => kind === 'command')
      .map(({ payload }) => decodeCommand(bytesFromJson(payload)!).type);
  }

  /** Each node's values of these metrics. */
  async metrics<N extends string>(...names: readonly N[]): Promise<Record<N, number>[]> {
    return Promise.all(
      this.nodes.map(async ({ httpPort }) => {
        const text = await textOf(`http://127.0.0.1:${httpPort}/metrics`);
        return Object.fromEntries(names.map((name) => [name, valueOf(text, name)])) as Record<N, number>;
      }),
    );
  }

  override async [Symbol.asyncDispose](): Promise<void> {
    await this.#opened?.close();
    await super[Symbol.asyncDispose]();
  }
}
