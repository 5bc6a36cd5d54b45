import { rmSync } from 'node:fs';
import { DISGUISED_LOOPBACK, freePort, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { type DeclaredNode, defineApp, type NodeOptions, start, WsClientTransport, WsTransport } from '../src/index.js';
import { failure, freeMembers, init, testNodes } from './support/cluster.js';

const app = defineApp({
  name: 'counter',
  state: () => ({ count: 0 }),
  commands: { add: (state, amount: number) => (state.count += amount) },
});
type Counter = DeclaredNode<typeof app>;

const WAITS_FOR_MEMBERS = 'waits until all members have started';
const WAITS_FOR_INIT = 'raftctl init --endpoints';

describe('a node without the option bootstrap', function () {
  this.timeout(120_000);
  let stop = new AbortController();
  let starts: Promise<unknown>[] = [];
  beforeEach(() => {
    stop = new AbortController();
    starts = [];
  });
  afterEach(async () => {
    stop.abort();
    await Promise.allSettled(starts);
  });
  const nodes = testNodes();

  function run(id: string, options: Partial<NodeOptions> = {}): Promise<Counter> {
    const started = start({ ...nodes.options(id, `${id}: `), app, signal: stop.signal, ...options });
    const adopted = started.then((node) => nodes.adopt(node));
    starts.push(adopted);
    return adopted;
  }
  async function loseDisk(id: string): Promise<void> {
    await nodes.stop(id);
    rmSync(nodes.path(id), { recursive: true });
  }
  /** The options of a node whose port counts as one beyond loopback. */
  const exposed = (id: string) => ({
    listen: `${DISGUISED_LOOPBACK}:${new URL(nodes.members[id]!).port}`,
    insecure: true,
  });
  const exposedTransport = (id: string) => ({
    transport: new WsTransport({ ...exposed(id), advertise: nodes.members[id] }),
    clientTransport: new WsClientTransport(),
  });

  it('says once that it waits for a silent member, and begins when that starts', async () => {
    nodes.members = await freeMembers(['n1', 'n2', 'n3']);
    const [n1] = await Promise.all([run('n1'), run('n2')]);
    await nodes.logged(new RegExp(`n1: .*${WAITS_FOR_MEMBERS}: not connected with n3`));
    expect(n1.raft.status()).to.include({ leader: undefined, term: 0 });
    // A problem that lasts this long would be logged.
    expect((await failure(n1.commands.add(0, { timeout: 6_000 }))).code).to.equal('DEADLINE_EXCEEDED');
    await run('n3');
    expect(await n1.commands.add(1)).to.equal(1);
    expect(nodes.lines.filter((line) => line.startsWith('n1: '))).to.have.length(1);
  });

  it('is taken back after it has lost its disk', async () => {
    nodes.members = await freeMembers(['n1', 'n2', 'n3']);
    const [n1] = await Promise.all([run('n1'), run('n2'), run('n3')]);
    await n1.commands.add(100);
    await loseDisk('n2');
    const n2 = await run('n2');
    await until(() => n2.health().ready, 'n2 is renewed');
    expect(await n2.commands.add(1)).to.equal(101);
  });

  it('keeps its data if the members are edited, and the new ones join it', async () => {
    nodes.members = await freeMembers(['n1']);
    await (await run('n1')).commands.add(41);
    await nodes.stop('n1');
    nodes.members = await freeMembers(['n1', 'n2', 'n3']);
    const n1 = await run('n1');
    expect(await n1.commands.add(1)).to.equal(42);
    const n2 = await run('n2');
    expect(n2.raft.clusterId).to.equal(n1.raft.clusterId);
    await nodes.logged('raftctl add n2');
  });

  it('refuses a folder that still waits for other members', async () => {
    nodes.members = await freeMembers(['n1', 'n2']);
    await run('n1');
    await nodes.stop('n1');
    const { message } = await failure(run('n1', { members: { n1: nodes.members['n1']! } }));
    expect(message).to.include('other members').and.include('delete it');
  });

  it('waits for init if its port is beyond loopback, also after the loss of all disks', async () => {
    nodes.members = await freeMembers(['n1']);
    const first = run('n1', exposed('n1'));
    await nodes.logged(WAITS_FOR_INIT);
    await init(nodes.members['n1']);
    await (await first).commands.add(100);
    await loseDisk('n1');
    nodes.lines = [];
    const second = failure(run('n1', exposed('n1')));
    await nodes.logged(WAITS_FOR_INIT);
    stop.abort();
    expect((await second).code).to.equal('ABORTED');
  });

  it('causes no warning of Node while it looks for its cluster at eleven members', async () => {
    const warnings: Error[] = [];
    const onWarning = (warning: Error): void => void warnings.push(warning);
    nodes.members = await freeMembers(Array.from({ length: 12 }, (_, i) => `n${i + 1}`));
    process.on('warning', onWarning);
    void run('n1', exposed('n1')).catch(() => undefined);
    await nodes.logged(WAITS_FOR_INIT).finally(() => process.off('warning', onWarning));
    expect(warnings).to.deep.equal([]);
  });

  it('waits for init if it is advertised beyond loopback', async () => {
    const port = await freePort();
    const members = { n1: `ws://n1.invalid:${port}` };
    const ended = failure(run('n1', { members, listen: `127.0.0.1:${port}`, insecure: true }));
    await nodes.logged(WAITS_FOR_INIT);
    stop.abort();
    expect((await ended).code).to.equal('ABORTED');
  });

  it('opens a folder of either bootstrap, wherever it listens, also with a transport object', async () => {
    for (const bootstrap of ['auto', 'manual'] as const) {
      nodes.members = await freeMembers(['n1']);
      const first = run('n1', { bootstrap });
      if (bootstrap === 'manual') await nodes.logged(WAITS_FOR_INIT).then(() => init(nodes.members['n1']));
      let count = await (await first).commands.add(1);
      for (const options of [() => ({}), () => exposed('n1'), () => exposedTransport('n1')]) {
        await nodes.stop('n1');
        expect(await (await run('n1', options())).commands.add(1)).to.equal(++count);
      }
      await loseDisk('n1');
    }
  });

  it('says what to change if it must wait for init, and has a transport object', async () => {
    nodes.members = await freeMembers(['n1']);
    expect((await failure(run('n1', exposedTransport('n1')))).message).to.include('transport must be a function');
    const joining = await run('n1', { ...exposedTransport('n1'), join: true });
    expect(joining.raft.status().membership.members).to.deep.equal([]);
  });
});
