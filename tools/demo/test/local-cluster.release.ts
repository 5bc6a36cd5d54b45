import { findFreePorts } from '@lolraft/cli/local/internal';
import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { RaftClient } from '@lolraft/raft-client';
import { quickProgram, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { get, put } from '../src/store-calls.js';

const PROGRAM = await quickProgram(new URL('../src/main.js', import.meta.url));

/** `npm start` while it runs, without npm. */
class Start {
  output = '';
  readonly exited: Promise<number | null>;
  readonly #child: ChildProcess;

  constructor(...args: string[]) {
    const child = spawn(process.execPath, [PROGRAM, ...args], { stdio: ['ignore', 'pipe', 'pipe'] });
    this.#child = child;
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8').on('data', (text: string) => (this.output += text));
    }
    this.exited = new Promise((resolve) => child.once('close', resolve));
  }

  get pid(): number {
    return this.#child.pid ?? 0;
  }

  get over(): boolean {
    return this.#child.exitCode !== null || this.#child.signalCode !== null;
  }

  /** Waits for this text in the output, after the first `from` characters. */
  async prints(text: string | RegExp, from = 0): Promise<void> {
    const found = (): boolean => {
      const printed = this.output.slice(from);
      return typeof text === 'string' ? printed.includes(text) : text.test(printed);
    };
    await until(
      () => found() || this.over,
      () => `it prints ${String(text)}, but:\n${this.output}`,
      40_000,
    );
    if (!found()) throw new Error(`it ended without printing ${String(text)}:\n${this.output}`);
  }

  /** Waits until each status page that it has printed has this markup. */
  async servesPagesWith(markup: string): Promise<void> {
    const urls = this.output.match(/http:\S+\/status/g) ?? [];
    expect(urls, this.output).to.have.length(3);
    expect(this.over, this.output).to.equal(false);
    for (const url of urls)
      await until(async () => (await (await fetch(url)).text()).includes(markup), `${url} has ${markup}`);
  }

  /** The last leader that the output has named. */
  get leader(): string | undefined {
    const last = [...this.output.matchAll(/ (n\d) leads, in term/g)].at(-1)?.[1];
    return last ?? this.nodes.find(({ role }) => role === 'leader')?.id;
  }

  kill(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  /** Process and address of each node, as the table says. */
  get nodes(): { id: string; pid: number; address: string; role: string }[] {
    return [...this.output.matchAll(/^ +(n\d) +(\d+) +(ws:\S+) +(\w+) +\d+$/gm)].map(([, id, pid, address, role]) => ({
      id: id ?? '',
      pid: Number(pid),
      address: address ?? '',
      role: role ?? '',
    }));
  }
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

describe('the local cluster', function () {
  this.timeout(300_000);
  let folder = '';
  const started: Start[] = [];
  const start = (...args: string[]): Start => {
    const one = new Start(...args);
    started.push(one);
    return one;
  };

  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-local-'));
  });

  afterEach(async () => {
    for (const one of started.splice(0)) {
      one.kill('SIGTERM');
      await one.exited;
    }
    rmSync(folder, { recursive: true, force: true });
  });

  it('the demo runs, and every check passes', async () => {
    const demo = start('--demo', '--writes', '50');
    expect(await demo.exited, demo.output).to.equal(0);
    expect(demo.output).to.include('everything held');
    expect(demo.nodes.map(({ pid }) => isAlive(pid))).to.deep.equal([false, false, false]);
  });

  it('a failed demo keeps the folder of its logs', async () => {
    const port = await findFreePorts(3);
    const other = createServer();
    await new Promise<void>((resolve) => other.listen(port, '127.0.0.1', resolve));
    const demo = start('--demo', '--base-port', String(port));
    expect(await demo.exited.finally(() => other.close()), demo.output).to.equal(1);
    const kept = /the data and logs stay in (.+)/.exec(demo.output)?.[1] ?? '';
    expect(existsSync(kept), demo.output).to.equal(true);
    rmSync(kept, { recursive: true });
  });

  it('the demo of shards gives a new node its share', async () => {
    const demo = start('--shards', '--stay');
    await until(() => demo.over || demo.output.includes('Ctrl-C ends all'), 'the demo has run', 280_000);
    await demo.servesPagesWith('<b>n4</b>');
    demo.kill('SIGINT');
    expect(await demo.exited, demo.output).to.equal(0);
    expect(demo.output)
      .to.include('everything held')
      .and.to.match(/^ {2}n4 +[1-9]\d* +\d+$/m);
  });

  it('Ctrl-C stops all nodes with exit code 0, and a restart keeps the data', async () => {
    const first = start('--data', folder);
    await first.prints('Ctrl-C ends all');
    await first.servesPagesWith('<h1>Healthy</h1>');
    const { nodes } = first;
    expect(nodes.map(({ id }) => id)).to.deep.equal(['n1', 'n2', 'n3']);
    const endpoints = nodes.map(({ address }) => address);
    const client = new RaftClient({ transport: new WsClientTransport(), endpoints, timeout: 30_000 });
    try {
      await put(client, 'hello', 'world', { idempotent: true });

      // A killed leader is reported, and restarts on request. If another node took over before the kill, or before the
      // exit was noticed, there is no gap to report. The restarted node may also lead again.
      const victim = nodes.find(({ id }) => id === first.leader) ?? nodes[0];
      const id = victim?.id ?? '';
      const killed = first.output.length;
      process.kill(victim?.pid ?? 0, 'SIGKILL');
      await first.prints(`${id} (process ${victim?.pid ?? 0}) is gone: SIGKILL`, killed);
      await first.prints(
        new RegExp(
          `is gone[^]*n\\d leads, in term \\d+, .* after ${id} was gone|n\\d leads, in term \\d+\n[^]*is gone`,
        ),
        killed,
      );
      const restarted = first.output.length;
      first.kill('SIGUSR2');
      await first.prints(`${id} starts again`, restarted);
      await first.prints(new RegExp(`starts again[^]*${id} (is a follower of n\\d|leads), in term`), restarted);

      // A hanging node does not delay the shutdown.
      const paused = nodes.find((node) => node !== victim)?.pid ?? 0;
      process.kill(paused, 'SIGSTOP');
      first.kill('SIGINT');
      expect(await first.exited, first.output).to.equal(0);
      expect(nodes.filter(({ pid }) => isAlive(pid))).to.deep.equal([]);

      const second = start('--data', folder);
      await second.prints('Ctrl-C ends all');
      expect(second.nodes.map(({ address }) => address)).to.deep.equal(endpoints);
      expect(await get(client, 'hello')).to.equal('world');

      const third = start('--data', folder);
      expect(await third.exited).to.equal(1);
      expect(third.output).to.include(`in use by another running cluster (process ${second.pid})`);

      const four = start('--data', folder, '--nodes', '5');
      expect(await four.exited).to.equal(1);

      // Even SIGKILL leaves no node behind.
      second.kill('SIGKILL');
      await second.exited;
      await until(() => second.nodes.every(({ pid }) => !isAlive(pid)), 'the nodes end with it');
    } finally {
      await client.close();
    }
  });

  it('says which port is taken', async () => {
    const base = await findFreePorts(3);
    const other = createServer();
    await new Promise<void>((resolve) => other.listen(base + 1, '127.0.0.1', resolve));
    const one = start('--data', folder, '--base-port', String(base));
    expect(await one.exited).to.equal(1);
    expect(one.output)
      .to.match(new RegExp(`port ${base + 1} of node n2 is taken`))
      .and.include('--base-port');
    await new Promise((resolve) => other.close(resolve));
  });

  it('shows the last output of a node that cannot start', async () => {
    writeFileSync(path.join(folder, 'n2'), 'a file where a directory should be');
    const one = start('--data', folder);
    expect(await one.exited).to.equal(1);
    expect(one.output).to.include('node n2 has ended').and.include(`kvs: `);
    expect(readFileSync(path.join(folder, 'n2.log'), 'utf8')).to.include('kvs: ');
  });

  it('prints its help', async () => {
    const help = start('--help');
    expect(await help.exited).to.equal(0);
    for (const option of ['--data', '--nodes', '--base-port', '--storage', '--demo', '--shards'])
      expect(help.output).to.include(option);
    const wrong = start('--nodes', 'many');
    expect(await wrong.exited).to.equal(2);
    expect(wrong.output).to.include('must be an integer');
  });
});
