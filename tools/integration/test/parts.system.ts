import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  DEFAULT_GROUP,
  type NodeStatus,
  RaftError,
  type ServiceRequest,
  type ServiceResponse,
} from '@lolraft/raft-core';
import { openResource } from '@lolraft/raft-core/internal';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import ts from 'typescript';
import { type Condition, changedProgram, freePortRange, until } from '@lolraft/tool-process-kit';

const SOURCE = fileURLToPath(new URL('../../../../examples/parts.ts', import.meta.url));
/** The compiled example is beside this test, so that it finds the packages. */
const PROGRAM = new URL('./parts-counter.mjs', import.meta.url);

/** The counter that is composed from its parts, as a reader would copy it. */
const counterSource = (): string => readFileSync(SOURCE, 'utf8');

class Counter {
  readonly #child: ChildProcess;
  output = '';

  constructor(program: string, id: string, cwd: string) {
    this.#child = spawn(process.execPath, [program, id], { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream?.setEncoding('utf8').on('data', (text: string) => {
        this.output += text;
      });
    }
  }

  /** The last value that this node has printed as leader. */
  get value(): number {
    return Number([...this.output.matchAll(/the counter is (\d+)/g)].at(-1)?.[1] ?? 0);
  }

  /** The counter value at each log index that this node printed as leader. */
  get written(): [index: number, value: number][] {
    const lines = this.output.matchAll(/the counter is (\d+), written at index (\d+)$/gm);
    return [...lines].map(([, value, index]) => [Number(index), Number(value)]);
  }

  async kill(): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    const closed = once(this.#child, 'close');
    this.#child.kill('SIGKILL');
    await closed;
  }
}

describe('the counter from its parts', () => {
  let folder = '';
  let base = 0;
  let program = '';
  let counters: Counter[] = [];
  /** Killed nodes, whose output still counts. */
  const killed: Counter[] = [];
  const transport = new WsClientTransport();

  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-readme-'));
    const { outputText, diagnostics } = ts.transpileModule(counterSource(), {
      compilerOptions: { target: ts.ScriptTarget.ES2023, module: ts.ModuleKind.ESNext },
      reportDiagnostics: true,
    });
    expect(diagnostics).to.deep.equal([]);
    expect(outputText.match(/7000/g), 'its ports').to.have.length(2);
    base = (await freePortRange(3)) - 1;
    writeFileSync(PROGRAM, outputText.replaceAll('7000', String(base)));
    // tools/packaging runs the example unchanged.
    program = await changedProgram(PROGRAM, (_, text) => text);
    killed.length = 0;
    start();
  });

  afterEach(async () => {
    await Promise.all(counters.map((counter) => counter.kill()));
    rmSync(folder, { recursive: true, force: true });
    rmSync(PROGRAM, { force: true });
  });

  function start(): void {
    counters = ['n1', 'n2', 'n3'].map((id) => new Counter(program, id, folder));
  }

  const waitFor = <T>(what: string, condition: Condition<T>): Promise<T> =>
    until(condition, () => `${what}:\n${counters.map((c) => c.output).join('\n')}`, 60_000);

  /** Calls one specific node, retrying until it responds. */
  async function callNode<T extends ServiceResponse['type']>(
    id: number,
    request: ServiceRequest & { readonly type: T },
  ): Promise<ServiceResponse & { readonly type: T }> {
    const connection = await transport.connect(`ws://127.0.0.1:${base + id}`);
    try {
      return (await connection.call(request, { timeout: 20_000 })) as ServiceResponse & { readonly type: T };
    } finally {
      await connection.close();
    }
  }

  const takeSnapshot = async (id: number): Promise<number> =>
    (await callNode(id, { type: 'takeSnapshot', group: DEFAULT_GROUP })).index;

  /** Index and total of a node's newest snapshot, as it is stored. */
  async function stored(id: number): Promise<{ index: number; total: number }> {
    const connection = await transport.connect(`ws://127.0.0.1:${base + id}`);
    try {
      const request = { type: 'readSnapshot', group: DEFAULT_GROUP } as const;
      async function* bytes(): AsyncGenerator<Uint8Array, void, undefined> {
        for await (const item of connection.stream(request)) if (item.type === 'snapshotPart') yield item.bytes;
      }
      const { header, state } = await openResource(bytes());
      let text = '';
      for await (const piece of state) text += new TextDecoder().decode(piece);
      return { index: header.index, total: Number(text) };
    } finally {
      await connection.close();
    }
  }

  /** The counter value at `index`, from the leaders' output. Known once a later write is printed. */
  function printedAt(index: number): Promise<number> {
    return waitFor(`a write after ${index} is printed`, () => {
      const all = [...killed, ...counters].flatMap(({ written }) => written).sort(([a], [b]) => a - b);
      if (!all.some(([at]) => at > index)) return undefined;
      return all.findLast(([at]) => at <= index)?.[1] ?? 0;
    });
  }

  const lastPrinted = (): number => Math.max(0, ...counters.flatMap(({ written }) => written.map(([index]) => index)));
  /** The status of a node, once it responds and has applied `least`. */
  const applied = (id: number, least: number): Promise<NodeStatus> =>
    waitFor(`n${id} has applied ${least}`, async () => {
      try {
        const { status } = await callNode(id, { type: 'status', group: DEFAULT_GROUP });
        return status.appliedIndex >= least ? status : undefined;
      } catch (error) {
        if (error instanceof RaftError && error.code === 'UNAVAILABLE') return undefined;
        throw error;
      }
    });

  it('fits in 40 lines', () => {
    const lines = counterSource()
      .split('\n')
      .filter((line) => line.trim() !== '' && !line.startsWith('//'));
    expect(lines.length).to.be.below(40);
  });

  it('counts on three nodes, and goes on from there when the leader is killed', async function () {
    this.timeout(300_000);
    const first = await waitFor('one leads', () => counters.find((c) => c.value >= 2));
    await first.kill();
    const { value } = first;
    const next = await waitFor('another leads', () => counters.find((c) => c !== first && c.value > value));
    expect(next.output).to.not.include('Error');
  });

  it('folds a first snapshot, folds the next onto it, and restarts from that', async function () {
    this.timeout(300_000);
    const nodes = [1, 2, 3];
    await waitFor('one leads', () => counters.find((c) => c.value >= 2));
    const first = new Map<number, number>();
    for (const id of nodes) {
      await applied(id, lastPrinted());
      first.set(id, await takeSnapshot(id));
      const { index, total } = await stored(id);
      expect(index).to.equal(first.get(id));
      expect(total, `n${id}, folded from nothing`)
        .to.equal(await printedAt(index))
        .and.be.above(0);
    }
    const second = new Map<number, number>();
    for (const id of nodes) {
      await waitFor('it counts on', () => (lastPrinted() > Math.max(...first.values()) ? true : undefined));
      await applied(id, lastPrinted());
      second.set(id, await takeSnapshot(id));
      const { index, total } = await stored(id);
      expect(index)
        .to.equal(second.get(id))
        .and.be.above(first.get(id) ?? 0);
      expect(total, `n${id}, folded from the one before`).to.equal(await printedAt(index));
    }

    await Promise.all(counters.map((counter) => counter.kill()));
    killed.push(...counters);
    start();
    await waitFor('one leads again', () => counters.find((c) => c.value > 0));
    for (const id of nodes) {
      const { snapshotIndex } = await applied(id, lastPrinted());
      expect(snapshotIndex, `n${id} has started from its second snapshot`).to.equal(second.get(id));
      const level = { type: 'local', minIndex: lastPrinted() } as const;
      const payload = new TextEncoder().encode('"total"');
      const { index, value } = await callNode(id, { type: 'query', group: DEFAULT_GROUP, level, payload });
      expect(Number(new TextDecoder().decode(value)), `the counter of n${id}`).to.equal(await printedAt(index));
    }
  });
});
