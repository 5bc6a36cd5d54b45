import { spawnSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { AppFailedError, jsonCodec, RaftError, RaftNode } from '@lolraft/raft-core';
import { MemoryNetwork, refusal } from '@lolraft/raft-testkit';
import { FsSnapshots } from '@lolraft/snapshot-fs';
import { RocksStorage } from '@lolraft/storage-rocksdb';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, afterEach, before, describe, it } from 'mocha';
import { AppBridge, keepNode, type BridgedApp, type KeptNode } from '../src/index.js';
import { collect, command, ofClass, pieces, stored, text } from './support/bridge.js';

const COUNTER = fileURLToPath(new URL('../../examples/python/counter.py', import.meta.url));
const PROGRAM = { file: 'python3', args: [COUNTER] };
/** Small, so that snapshots take many rounds of credit. */
const LIMITS = { maxFrameBytes: 64 * 1024, windowBytes: 16 * 1024 };

interface Add {
  readonly name: string;
  readonly add: number;
}
interface CounterRequest {
  readonly name: string;
}
const codec = jsonCodec<Add, number, CounterRequest, number>();
type Counters = RaftNode<Add, number, CounterRequest, number>;

/** The interval for retrying unapplied calls, in milliseconds. */
const PAUSE = 10;

/** A node, its bridge and its app. */
class Member {
  readonly id: string;
  readonly bridge: AppBridge;
  pid = 0;
  app: BridgedApp<Add, number, CounterRequest, number> | undefined;
  kept: KeptNode<Counters, Add, number, CounterRequest, number> | undefined;
  /** The member's events, for failure messages. */
  readonly history: string[] = [];

  constructor(id: string, bridge: AppBridge) {
    this.id = id;
    this.bridge = bridge;
    bridge.events.on('connected', ({ pid }) => (this.pid = pid!));
    bridge.events.on('lost', ({ error }) => {
      this.record(error.message);
    });
  }

  get node(): Counters | undefined {
    return this.kept?.node;
  }

  keep(kept: KeptNode<Counters, Add, number, CounterRequest, number>): void {
    this.kept = kept;
    kept.events.on('restarting', () => {
      this.record('restarting');
    });
    kept.events.on('startFailed', ({ error, delay }) => {
      this.record(`${String(error)}, again in ${delay} ms`);
    });
    kept.events.on('restarted', () => {
      this.record('restarted');
    });
  }

  record(what: string): void {
    this.history.push(`${Math.round(performance.now())} ${what}`);
  }

  describe(): string {
    const status = this.node?.status();
    const now =
      status === undefined ? 'no node' : `${status.role} in term ${status.term}, failure ${String(status.failure)}`;
    return [`${this.id}: ${now}`, ...this.history].join('\n  ');
  }
}

describe('an app in Python', function () {
  let folder: string;
  let members: Member[] = [];

  before(async function () {
    if (spawnSync('python3', ['--version']).status !== 0) {
      console.log('      skipped: needs python3');
      this.skip();
    }
    folder = await mkdtemp(path.join(tmpdir(), 'lol-python-'));
  });
  afterEach(async () => {
    await Promise.all(members.map(async ({ kept }) => kept?.close()));
    await Promise.all(members.map(({ bridge }) => bridge.close()));
    members = [];
  });
  after(async () => {
    if (folder !== undefined) await rm(folder, { recursive: true, force: true });
  });

  const withHistory = (what: string) => () => [what, ...members.map((member) => member.describe())].join('\n');
  const add = (index: number, name: string, by = 1) => command(index, JSON.stringify({ name, add: by }));
  const query = (app: BridgedApp, name: string) =>
    Promise.resolve(app.query(Buffer.from(JSON.stringify({ name })))).then(text);

  it('implements the app interface', async () => {
    await using bridge = await AppBridge.open({ command: PROGRAM, limits: LIMITS });
    const app = await bridge.attach();
    await app.install(undefined);
    const batch = Array.from({ length: 3000 }, (_, i) => add(i + 1, `name ${i % 700} ${'x'.repeat(50)}`));
    expect((await app.apply(batch)).map(text).slice(-2)).to.deep.equal(['5', '5']);
    expect(await query(app, `name 1 ${'x'.repeat(50)}`)).to.equal('5');
    await refusal(app.query(Buffer.from('no JSON')) as Promise<unknown>, 'APP_FAILED');

    // A point-in-time view excludes later commands. `snapshot` and `fold` produce the same bytes.
    const view = app.snapshot!();
    await app.apply([add(3001, 'later')]);
    const copied = await collect(view.read());
    expect(copied.split('\n').length).to.equal(701);
    const folded = app.fold!(
      undefined,
      (async function* () {
        for (let at = 0; at < batch.length; at += 100) yield batch.slice(at, at + 100);
      })(),
    );
    expect(await collect(folded.read())).to.equal(copied);
    const next = app.fold!(
      stored(() => pieces(copied)),
      (async function* () {
        yield [add(3001, 'later')];
      })(),
    );
    const digest = await app.digest!();
    const last = await collect(next.read());
    expect(last).to.include('["later", 1]');

    // Abandoning each of them halfway does no harm.
    for (const source of [
      app.snapshot!(),
      app.fold!(
        stored(() => pieces(copied)),
        pieces() as never,
      ),
    ]) {
      for await (const _ of source.read()) break;
      source.release!();
    }
    await refusal(
      app.install(
        stored(async function* () {
          yield Buffer.from(copied);
          throw new RaftError('CORRUPTION', 'a bad block');
        }),
      ) as Promise<void>,
      'CORRUPTION',
    );
    await app.install(stored(() => pieces(...(last.match(/[^]{1,777}/g) ?? []))));
    expect(await app.digest!()).to.deep.equal(digest);

    await refusal(app.install(stored(() => pieces('no JSON'))) as Promise<void>, 'APP_FAILED');
    await app.install(undefined);
    expect(await query(app, 'later')).to.equal('0');
    await app.install(stored(() => pieces('["damaged", null]')));
    const failed = app.apply([add(1, 'a'), add(2, 'a'), add(3, 'damaged'), add(4, 'a')]) as Promise<unknown>;
    expect(ofClass(await refusal(failed, 'APP_FAILED'), AppFailedError).index).to.equal(3);
    expect(app.lost).to.equal(undefined);
  });

  it('rejects invalid commands with a response, and continues', async () => {
    await using bridge = await AppBridge.open({ command: PROGRAM });
    const app = await bridge.attach();
    await app.install(undefined);
    const invalid = ['no JSON', '[]', '{}', '{"name":1,"add":1}', '{"name":"a","add":"1"}', '['.repeat(20_000)];
    const batch = [...invalid.map((payload, i) => command(i + 1, payload)), add(invalid.length + 1, 'a')];
    expect((await app.apply(batch)).map(text)).to.deep.equal([...invalid.map(() => 'null'), '1']);
  });

  it('serves TCP too', async () => {
    await using bridge = await AppBridge.open({ command: PROGRAM, listen: { type: 'tcp' } });
    const app = await bridge.attach();
    await app.install(undefined);
    expect((await app.apply([add(1, 'a', 5)])).map(text)).to.deep.equal(['5']);
  });

  it('runs on three nodes through kill -9 and SIGSTOP, without lost or duplicate writes', async () => {
    const network = new MemoryNetwork();
    const ids = ['n1', 'n2', 'n3'];
    for (const id of ids) {
      const bridge = await AppBridge.open({ command: PROGRAM, limits: LIMITS, timings: { responseTimeout: 3000 } });
      members.push(new Member(id, bridge));
    }
    await Promise.all(
      members.map(async (member) => {
        const { id, bridge } = member;
        const kept = await keepNode({
          bridge,
          codec,
          start: async (app) => {
            member.app = app;
            return RaftNode.start({
              id,
              cluster: { name: 'counters', token: 'python' },
              initial: 'new',
              members: ids.map((each) => ({ id: each, address: `mem:${each}` })),
              app,
              transport: network.transport(`mem:${id}`),
              storage: await RocksStorage.open(path.join(folder, id), {
                reserveBytes: 0,
                writeBufferBytes: 4 * 1024 * 1024,
              }),
              snapshots: new FsSnapshots(path.join(folder, id, 'snapshots'), { reserveBytes: 0 }),
              // An election needs two synced writes, so it never finishes if the disk is slower than the timeout.
              consensus: { heartbeatInterval: 100, electionTimeoutMin: 2000, electionTimeoutMax: 6000 },
              compaction: { method: id === 'n3' ? 'fold' : 'copy' },
            });
          },
        });
        member.keep(kept);
      }),
    );

    const leader = (): Member | undefined => members.find(({ node }) => node?.status().role === 'leader');
    let acknowledged = 0;
    let unknown = 0;
    let lastIndex = 0;
    async function write(name: string): Promise<void> {
      for (;;) {
        await until(() => leader() !== undefined, withHistory('there is a leader'));
        try {
          const { index } = await leader()!.node!.write({ name, add: 1 }, { timeout: 20_000 });
          acknowledged++;
          lastIndex = Math.max(lastIndex, index);
          return;
        } catch (error) {
          if (!(error instanceof RaftError)) throw error;
          if (error.outcome === 'unknown') {
            unknown++;
            return;
          }
          await setTimeout(PAUSE);
        }
      }
    }
    const names = Array.from({ length: 400 }, (_, i) => `${i} ${'n'.repeat(100)}`);
    const writeAll = (): Promise<unknown> => Promise.all(names.map(write));
    async function agree(): Promise<void> {
      await write('last');
      const digests = [];
      for (const member of members) {
        await member.kept!.running();
        // Waits until this node has applied the index, and reads from its own Python process.
        await member.node!.read({ name: 'last' }, { level: { type: 'local', minIndex: lastIndex }, timeout: 30_000 });
        digests.push(Buffer.from(await member.app!.digest!()).toString('hex'));
      }
      expect(new Set(digests).size, digests.join()).to.equal(1);
    }

    await writeAll();
    await agree();
    for (const { node } of members) expect((await node!.takeSnapshot()).size).to.be.above(40_000);
    await writeAll();

    // The leader's app is killed under load, and recovers from a snapshot and the log.
    const first = leader()!;
    const starts = first.kept!.starts;
    const writing = writeAll();
    process.kill(first.pid, 'SIGKILL');
    await first.app!.ended;
    await writing;
    await until(
      () => first.kept!.starts > starts && first.node !== undefined,
      withHistory('the node is started again'),
    );
    await agree();

    // A hung app is detected, killed and replaced.
    const second = members.find((member) => member !== leader())!;
    const before = second.kept!.starts;
    process.kill(second.pid, 'SIGSTOP');
    await writeAll();
    await until(
      () => second.kept!.starts > before && second.node !== undefined,
      withHistory('the node is started again'),
    );
    await agree();

    // Every acknowledged write is applied exactly once, and one with an unknown outcome at most once.
    for (const { node } of members) {
      let total = 0;
      for (const name of [...names, 'last']) total += await node!.read({ name }, { timeout: 30_000 });
      expect(total).to.be.within(acknowledged, acknowledged + unknown);
    }
  });
});
