import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import {
  AppError,
  connect,
  type DeclaredNode,
  type DeclaredStartOptions,
  defineApp,
  start,
  Table,
} from '../src/index.js';
import { freeMembers } from './support/cluster.js';

const bank = defineApp({
  name: 'bank',
  state: () => ({ accounts: new Table<string, number>() }),
  commands: {
    add({ accounts }, { to, amount }: { to: string; amount: number }): number {
      const sum = (accounts.get(to) ?? 0) + amount;
      if (sum < 0) throw new AppError('TOO_POOR', `${to} has ${sum - amount}`);
      accounts.set(to, sum);
      return sum;
    },
  },
  queries: { balance: ({ accounts }, name: string) => accounts.get(name) },
});

describe('a service of three nodes', function () {
  this.timeout(300_000);
  let folder = '';
  let members: Record<string, string> = {};
  let nodes: DeclaredNode<typeof bank>[] = [];

  const options = (id: string): DeclaredStartOptions<typeof bank> => ({
    ...{ id, members, cluster: 'bank', app: bank, folder: path.join(folder, id) },
    ...{ endOnSignals: false, log: () => undefined },
  });
  const startAll = async (): Promise<void> => {
    nodes = await Promise.all(Object.keys(members).map((id) => start(options(id))));
  };

  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'lolraft-'));
    members = await freeMembers(['n1', 'n2', 'n3']);
    await startAll();
  });

  afterEach(async () => {
    await Promise.all(nodes.map((node) => node.close()));
    rmSync(folder, { recursive: true, force: true });
  });

  it('takes writes and reads at every node, and from a client elsewhere, in the types of the app', async () => {
    for (const node of nodes) await node.commands.add({ to: 'ann', amount: 10 });
    for (const node of nodes) expect(await node.queries.balance('ann')).to.equal(30);
    await using client = connect(bank, Object.values(members));
    const sum: number = await client.commands.add({ to: 'ann', amount: 5 });
    const read: number | undefined = await client.queries.balance('bob');
    expect([sum, read]).to.deep.equal([35, undefined]);
    // @ts-expect-error a command of another app
    expect(() => client.commands.add({ add: 1 })).to.be.a('function');
  });

  it('reports an error of a command to the writer, and keeps serving', async () => {
    const [node] = nodes;
    if (node === undefined) throw new Error('no node');
    const refusal = async (to: string, amount: number): Promise<string> => {
      const error: unknown = await node.commands.add({ to, amount }).catch((reason: unknown) => reason);
      return error instanceof AppError ? `${error.appCode}: ${error.message}` : String(error);
    };
    expect(await refusal('ann', -1)).to.equal('TOO_POOR: ann has 0');
    expect(await node.commands.add({ to: 'ann', amount: 1 })).to.equal(1);
  });

  it('restarts from its snapshots and the log after them', async () => {
    const [first] = nodes;
    await first?.commands.add({ to: 'ann', amount: 7 });
    const { appliedIndex: index = 0 } = (await first?.client.status()) ?? {};
    for (const { raft, queries } of nodes) {
      expect(await queries.balance('ann', { level: { type: 'local', minIndex: index } })).to.equal(7);
      await raft.takeSnapshot();
    }
    await first?.commands.add({ to: 'ann', amount: 1 });
    await Promise.all(nodes.map((node) => node.close()));
    await startAll();
    expect(nodes.every(({ raft }) => raft.status().snapshotIndex > 0)).to.equal(true);
    expect(await nodes[1]?.queries.balance('ann')).to.equal(8);
  });

  it('keeps serving when the leader is closed', async () => {
    const [first] = nodes;
    await first?.commands.add({ to: 'ann', amount: 7 });
    const leader = nodes.find(({ raft }) => raft.status().role === 'leader');
    await leader?.close();
    nodes = nodes.filter((node) => node !== leader);
    expect(await nodes[0]?.commands.add({ to: 'ann', amount: 1 })).to.equal(8);
  });
});

describe('a start with a mistake', () => {
  const validOptions = {
    id: 'n1',
    cluster: 'c',
    members: { n1: 'ws://127.0.0.1:7001' },
    app: bank,
  };
  const refusal = (change: object): Promise<string> =>
    start({ ...validOptions, ...change }).then(
      () => 'started',
      (error: unknown) => String(error),
    );

  it('is rejected with a suggested correction', async () => {
    expect(await refusal({ member: {} })).to.include('start has no option "member"');
    expect(await refusal({ members: undefined })).to.include('start needs members');
    expect(await refusal({ members: { n1: '127.0.0.1:7001' } })).to.include('did you mean "ws://127.0.0.1:7001"');
    expect(await refusal({ members: { n2: 'ws://127.0.0.1:7001' } })).to.include('members has no n1');
    expect(await refusal({ app: { state: 0 } })).to.include('app must be the result of defineApp');
    expect(() => connect(bank, '127.0.0.1:7001')).to.throw('did you mean "ws://127.0.0.1:7001"');
    expect(() => connect(bank, {} as never)).to.throw('connect needs the address of a node');
    expect(() => connect(bank, 'ws://127.0.0.1:7001', { timout: 1 } as object)).to.throw('did you mean timeout?');
  });

  it('warns if a client has the option tls and an unencrypted address', async () => {
    const lines: string[] = [];
    const options = { tls: {}, log: (line: string) => lines.push(line) };
    await connect(bank, 'wss://127.0.0.1:7001', options).close();
    expect(lines).to.deep.equal([]);
    await connect(bank, 'ws://127.0.0.1:7001', options).close();
    expect(lines.join()).to.include('write wss:');
  });
});
