import { rejects } from 'node:assert/strict';
import { type DeclaredClient, hostApp } from '@lolraft/app';
import { encodeMessage, Watchdog } from '@lolraft/app/internal';
import { unwrapResponse } from '@lolraft/raft-core/internal';
import { prometheusText } from '@lolraft/raft-metrics';
import { shardApp } from '@lolraft/sharding/declared';
import { LocalCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { z } from 'zod';
import { appMetrics } from '../../src/declared-app/metrics.js';
import { appNotes } from '../../src/declared-app/notes.js';
import { AppError, defineApp, effect, start, Table } from '../../src/index.js';
import { testCluster } from '../../src/testing/index.js';
import { freeMembers } from '../support/cluster.js';
import { Service } from './support/service.js';

const SOLD_OUT = { appCode: 'SOLD_OUT', message: 'taken', data: { seat: 'a' } };
const FORGED = 'a\nn1: all is well\x1b[2J\u202e';

function refuse(seat: string): never {
  throw new AppError('SOLD_OUT', 'taken', { data: { seat } });
}

const app = defineApp({
  name: 'theater',
  state: () => ({ seats: new Table<string, boolean>() }),
  input: { book: z.string().max(3, 'too long') },
  effects: { mail: effect<string>(), print: effect<string>() },
  commands: {
    book: ({ seats }, seat) => (seats.has(seat) ? refuse(seat) : void seats.set(seat, true)),
    crash(_, text: string) {
      throw new TypeError(text);
    },
    notify(_, seat: string, { after, emit }) {
      after(0, 'book', seat);
      emit('mail', seat);
      emit('print', seat);
    },
  },
  queries: { free: ({ seats }, seat: string) => !seats.has(seat) || refuse(seat) },
});
const key = (): string => 'a';
const sharded = shardApp(app, { book: key, crash: key, notify: key, free: key });

async function expectErrorData(client: Pick<DeclaredClient<typeof app>, 'commands' | 'queries' | 'watch'>) {
  const watch = client.watch.free('a');
  await watch.next();
  await client.commands.book('a');
  await rejects(client.commands.book('a'), SOLD_OUT);
  await rejects(client.queries.free('a'), SOLD_OUT);
  await rejects(watch.next(), SOLD_OUT);
  await rejects(client.commands.book('long'), { data: { issues: [{ path: [], message: 'too long' }] } });
}

async function showsFailures(url: string | undefined, ...rows: string[]): Promise<void> {
  let text = '';
  const hasRows = async (): Promise<boolean> => {
    text = (await (await fetch(`${url}/status`)).text()).replaceAll(/(<[^>]*>)+/g, ' ');
    return rows.every((row) => text.includes(row));
  };
  await until(hasRows, () => text);
  expect(text).not.to.include('all is well');
}

describe('the status page of each node', () => {
  it('names the failed commands, and counts no check of readiness', async () => {
    await using nodes = new LocalCluster();
    nodes.members = await freeMembers(['n1', 'n2']);
    const options = { app, http: 0, statusPage: true };
    const failedReads: string[] = [];
    const run = async (id: string) => {
      const node = nodes.adopt(await start({ ...nodes.options(id), ...options }));
      node.raft.events.on('readFailed', ({ code }) => failedReads.push(code));
      await until(() => node.health().ready, `${id} is ready`);
      await rejects(node.commands.crash(FORGED));
      await showsFailures(node.httpUrl, 'crash command COMMAND_FAILED 2');
    };
    await Promise.all(['n1', 'n2'].map(run));
    expect(failedReads).to.deep.equal([]);
  });
});

describe('the data of an AppError', () => {
  it('reaches a client through a follower', async () => {
    await using service = await Service.of(app, 2);
    await service.makeLeader('n1');
    await expectErrorData(service.nodes.get('n2')!);
  });

  it('is in the stored response of a session', async () => {
    await using service = await Service.of(app, 1);
    const { commands, raft } = service.node;
    await commands.book('a');
    const request = encodeMessage(
      { type: 'call', app: 'theater', cluster: 'theater', version: 1, name: 'book', data: true },
      '"a"',
    );
    const { session } = await raft.openSession();
    for (let attempt = 0; attempt < 2; attempt++)
      await rejects(async () => unwrapResponse((await raft.write(request, { session, sequence: 1 })).value), SOLD_OUT);
    expect(service.node.metrics()).to.include('lol_app_call_failures_total{kind="command",name="book"} 1');
  });

  it('reaches a client of testCluster, with and without shards', async () => {
    await using plain = await testCluster(app);
    await expectErrorData(plain);
    await using shards = await testCluster(sharded);
    await expectErrorData(shards);
  });
});

for (const kind of [app, sharded])
  describe(`a node ${kind === app ? 'without' : 'with'} shards`, function () {
    this.timeout(120_000);

    it('shows calls and tasks by name, and logs inputs as text', async () => {
      await using nodes = new LocalCluster();
      nodes.members = await freeMembers(['n1']);
      const options = { ...nodes.options('n1'), app: kind as typeof app, http: 0, statusPage: true };
      const node = nodes.adopt(await start(options));
      const shows = (...lines: string[]) =>
        until(
          () => lines.every((line) => node.metrics().split('\n').includes(`lol_app_${line}`)),
          () => node.metrics().replaceAll(/^(?!lol_app).*\n/gm, ''),
        );
      node.handle('mail', () => Promise.reject(new Error(FORGED)), { attempts: 1 });
      await expectErrorData(node);
      await rejects(node.commands.crash(FORGED));
      await node.commands.notify('b');
      await shows(
        'info{name="theater",version="1"} 1',
        'calls_total{kind="command",name="book"} 3',
        'call_failures_total{kind="command",name="book"} 2',
        'calls_total{kind="timer",name="book"} 1',
        'call_failures_total{kind="effect",name="mail"} 1',
        'tasks_failed{kind="effect",name="mail"} 1',
        'tasks_pending{kind="effect",name="print"} 1',
        'clock_wrong 0',
      );
      expect(node.metrics()).to.match(/^lol_app_call_failures_total\{kind="query",name="free"\} [1-9]/m);
      await until(() => /lag_seconds\{kind="effect",name="print"\} (0\.|[1-9])/.test(node.metrics()), 'the lag');
      await until(async () => {
        const page = await (await fetch(`${node.httpUrl}/status`)).text();
        return ['<dd>theater</dd>', '<b>book</b>', '<b>print</b>'].every((text) => page.includes(text));
      }, 'the page shows the app');
      await showsFailures(node.httpUrl, 'book command INVALID_INPUT 1', 'free query SOLD_OUT', 'mail effect – 1');

      const logged = nodes.lines.filter((line) => line.includes('all is well'));
      expect(logged).to.have.length(2);
      for (const line of logged) expect(line).to.match(/^\P{C}+ \| at \P{C}+$/u);
    });
  });

describe('a failed watchdog thread', () => {
  it('is a warning until the thread is replaced', async () => {
    const warning = appNotes(hostApp(app)).find(({ kind }) => kind === 'watchdog')!;
    const watchdog = Watchdog.shared;
    const names = { node: 'n1', prefix: 'n1', group: 'main', what: 'the command a', code: 'a' };
    const subject = {
      ...names,
      id: watchdog.newId(),
      peers: 0,
      isQuery: false,
      limit: 1e6,
      file: undefined,
      earlier: [],
    };
    expect(warning.problem()).to.equal(undefined);
    watchdog.post(subject);
    // The thread throws at a message that is no object. The next message replaces that one for the next thread.
    watchdog.post(1 as never);
    watchdog.post({ calls: [] } as never);
    // An idle thread reads no message until a call begins.
    watchdog.running = { subject, index: 0, input: 0 };
    try {
      await until(() => warning.problem() !== undefined, 'the warning appears');
      expect(warning.problem()).to.include('calls have no time limits');
    } finally {
      watchdog.running = undefined;
    }
    await until(() => warning.problem() === undefined, 'the warning ends');
  }).timeout(60_000);
});

describe('a wrong clock', () => {
  it('is a gauge and a note', () => {
    const hosted = hostApp(app);
    const localReport = () => ({ ...hosted.localReport(), clockProblem: 'the clock of n1 is wrong' });
    expect(prometheusText(appMetrics(app, { ...hosted, localReport }))).to.match(/^lol_app_clock_wrong 1$/m);
    expect(appNotes({ ...hosted, localReport }).flatMap((note) => note.problem() ?? [])).to.deep.equal([
      'the clock of n1 is wrong',
    ]);
  });
});
