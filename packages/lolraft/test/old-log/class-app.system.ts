import { deepStrictEqual } from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { encodeMessage } from '@lolraft/app/internal';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import {
  AppError,
  classApp,
  connect,
  type DeclaredApp,
  defineApp,
  type NodeOptions,
  RaftError,
  start,
} from '../../src/index.js';
import { hostClass } from '../../src/old-log/hosted.js';
import { failure, freeMembers, testNodes } from '../support/cluster.js';

class Bank {
  state = { balance: 0, seen: [] as unknown[] };
  apply(amount: number): number {
    // The changes before a throw stay, and a date needs the second format of snapshots.
    this.state.seen.push(amount === 7 ? new Date(7) : amount);
    if (amount < 0) throw new AppError('NEGATIVE', 'no');
    if (amount === 13) throw new Error('nobody takes 13');
    return (this.state.balance += amount);
  }
}

const bank = defineApp({
  name: 'bank',
  previous: classApp(() => new Bank()),
  migrate: (old) => old,
  state: () => new Bank().state,
  commands: { add: (state, amount: number) => (state.balance += amount) },
  queries: { all: (state) => state },
});

describe('a class app', () => {
  const refusalOf = async (app: unknown): Promise<RaftError> =>
    await failure(start({ id: 'n1', cluster: 'c', members: { n1: 'ws://127.0.0.1:0' }, app: app as never }));

  it('is refused by start, with the declaration to write', async () => {
    for (const app of [new Bank(), Bank]) {
      const { code, message } = await refusalOf(app);
      expect(code).to.equal('INVALID_ARGUMENT');
      expect(message).to.include('previous: classApp(() => new Bank()),').and.include('migrate:');
    }
    const parts = { state: 0, apply: () => 0 };
    for (const app of [parts, Object.assign(() => undefined, parts)])
      expect((await refusalOf(app)).message).to.include('classApp(() => createApp())');
    // @ts-expect-error a class app
    await failure(start({ id: 'n1', cluster: 'c', members: {}, app: new Bank() }));
  });

  it('is refused by connect', () => {
    // @ts-expect-error the client of a class app
    expect(() => connect<Bank>(['ws://127.0.0.1:1'])).to.throw(RaftError, 'previous: classApp(');
    // @ts-expect-error a class app
    expect(() => connect(new Bank(), 'ws://127.0.0.1:1')).to.throw(RaftError, 'classApp(() => new Bank())');
  });
});

describe('the data of a class app', function () {
  this.timeout(120_000);
  const nodes = testNodes();

  /** A node that stores what the node of a class app has stored. */
  async function startClass(instance: object, options: Partial<NodeOptions> = {}) {
    const app = () => hostClass(instance, () => undefined).app;
    return nodes.adopt(await start({ ...nodes.options(options.id ?? 'n1'), cluster: 'test', app, ...options }));
  }
  const logsChanges = (node: { status(): Promise<{ migrations?: unknown }> }): Promise<unknown> =>
    until(async () => (await node.status()).migrations !== undefined, 'a log of changes');

  for (const [format, first, stored] of [
    [1, 5, 5],
    [2, 7, new Date(7)],
  ] as const)
    it(`is migrated from a snapshot of format ${format} and the log after it`, async () => {
      const old = await startClass(new Bank());
      await old.write(first);
      await old.raft.takeSnapshot();
      expect(await failure(old.write(-1))).to.include({ appCode: 'NEGATIVE', outcome: 'not_applied' });
      expect(await failure(old.write(13))).to.include({ appCode: 'APPLY_FAILED', outcome: 'unknown' });
      await old.close();
      const node = await nodes.start(bank);
      await node.commands.add(1);
      await logsChanges(node);
      deepStrictEqual(await node.queries.all(), { balance: first + 1, seen: [stored, -1, 13] });
    });

  it('is migrated from the snapshots that the class has made itself', async () => {
    class Text {
      #text = '';
      get state(): string {
        return this.#text;
      }
      apply = (more: string): string => (this.#text += more);
      query = (): string => this.#text;
      snapshot() {
        const bytes = Buffer.from(this.#text);
        return { read: () => [bytes] };
      }
      async install(snapshot?: { read(): AsyncIterable<Uint8Array> }): Promise<void> {
        this.#text = '';
        for await (const piece of snapshot?.read() ?? []) this.#text += Buffer.from(piece).toString();
      }
    }
    const old = await startClass(new Text());
    await old.write('a');
    await old.raft.takeSnapshot();
    await old.write('b');
    await old.close();
    const node = await nodes.start(
      defineApp({
        name: 'text',
        previous: classApp(() => new Text()),
        migrate: (text) => ({ text }),
        state: () => ({ text: '' }),
        commands: { add: (state, more: string) => (state.text += more) },
      }),
    );
    expect(await node.commands.add('c')).to.equal('abc');
  });

  it('is served beside an older member, which can come back until the last one is upgraded', async () => {
    const members = await freeMembers(['n1', 'n2']);
    const first = await startClass(new Bank(), { members });
    const second = await startClass(new Bank(), { id: 'n2', members });
    await second.write(1);
    await first.close();
    const upgraded = await nodes.start(bank, { members });
    await second.write(2);
    await upgraded.raft.takeSnapshot();
    await upgraded.close();
    const back = await startClass(new Bank(), { members });
    expect((await back.write(3)).value).to.equal(6);
    await Promise.all([back.close(), second.close()]);
    const node = await nodes.start(bank, { members });
    await nodes.start(bank, { id: 'n2', members });
    expect(await node.commands.add(4)).to.equal(10);
    await logsChanges(node);
    expect(await failure(node.client.write(Buffer.from('1')))).to.include({ appCode: 'WRONG_APP' });
  });

  it('stays with the class if migrate fails, or would lack what a reference has written', async () => {
    class Aliased extends Bank {
      readonly seen = this.state.seen;
      override apply(amount: number): number {
        return this.seen.push(amount);
      }
    }
    const cases: [() => Bank, (old: Bank['state']) => Bank['state'], string][] = [
      [() => new Bank(), () => ({ balance: 0 }) as never, 'returned a state without seen'],
      [() => new Aliased(), (old) => old, 'through a reference'],
    ];
    for (const [i, [create, migrate, message]] of cases.entries()) {
      const options = { folder: nodes.path(`case-${i}`) };
      const old = await startClass(create(), options);
      await old.write(1);
      await old.close();
      const app: DeclaredApp = defineApp({ ...bank, previous: classApp(create), migrate });
      const node = await nodes.start(app, options);
      await nodes.logged(message);
      await node.close();
      const back = await startClass(create(), options);
      expect((await back.write(1)).value).to.equal(2);
    }
  });

  it('is not needed by a new cluster, whose first command is logged as changes', async () => {
    const ranOn = new Set<string>();
    const appOf = (id: string) =>
      defineApp({
        ...bank,
        previous: classApp(() => new Bank()),
        migrate: (old) => old,
        commands: { run: () => void ranOn.add(id) },
      });
    const members = await freeMembers(['n1', 'n2', 'n3']);
    const started = await Promise.all(Object.keys(members).map((id) => nodes.start(appOf(id), { id, members })));
    // A client pauses between its attempts, and would miss a short time in which the cluster logs calls.
    const call = encodeMessage({ type: 'call', app: 'bank', cluster: 'test', version: 1, name: 'run' }, 'null');
    for (let isApplied = false; !isApplied; ) {
      await setImmediate();
      const leader = started.find(({ raft }) => raft.status().role === 'leader');
      const [result] = await Promise.allSettled([leader?.raft.write(call)]);
      isApplied = leader !== undefined && result.status === 'fulfilled';
    }
    for (const node of started) await logsChanges(node);
    await Promise.all(started.map((node) => node.queries.all()));
    // In a log of calls, each node runs the command.
    expect(ranOn.size).to.be.within(1, 2);
  });
});
