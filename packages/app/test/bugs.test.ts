import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { UnaryMethod } from '@lolraft/raft-core';
import { expect } from 'chai';
import { encodeChanges } from '../src/changes/entry.js';
import { asReleased } from '../src/define-app.js';
import { errorHook, type FailedCall } from '../src/guard/error-hook.js';
import { type Incident, Incidents, type Notice } from '../src/guard/incidents.js';
import { AppError, type Context, defineApp, effect, Table, type Tracer } from '../src/index.js';
import { noticeService } from '../src/guard/notices.js';
import { decodeMessage, encodeMessage, type Entry } from '../src/machine/messages.js';
import { encode } from '../src/state/codec.js';
import { hashText } from '../src/state/digest.js';
import { AppCluster } from './support/cluster.js';
import { rejection, TestLog, thrown } from './support/log.js';
import { z } from 'zod';
import { BugReports } from '../src/guard/bug-reports.js';

const BUG = new Error('unexpected state');

function fail(): never {
  throw BUG;
}

function loop({ rows }: { rows: Table<number> }): void {
  for (let at = 0; at < 1; at += 0) rows.has(at);
}

class LowerCase extends AppError {
  override readonly appCode = 'not_found';
}

const bugs = defineApp({
  name: 'bugs',
  state: () => ({ rows: new Table<number>() }),
  effects: { mail: effect() },
  commands: {
    add: ({ rows }) => rows.set(rows.size, true).size,
    fail,
    refuse(_, isLowerCase: boolean) {
      throw new (isLowerCase ? LowerCase : AppError)('INVALID_VALUE', 'no');
    },
    storeFunction: ({ rows }) => void rows.set(0, fail),
    mail: (_, __: undefined, { emit }) => emit('mail'),
    loop,
    loopLater: (_, __: undefined, { after }) => after(0, 'loop'),
  },
  queries: { broken: fail, endless: loop, size: ({ rows }) => rows.size },
});
const changes = defineApp({ ...bugs, timeLimits: { command: 100, query: 100 } });
const calls = asReleased(bugs);

describe('an unexpected error', () => {
  it('is logged with its stack, but without most of a huge message', () => {
    const lines: string[] = [];
    const deps = { log: (line: string) => lines.push(line), onError: undefined, isOwn: () => true };
    const cause = new Error('\n    at '.repeat(1e6));
    new BugReports({ ...deps, appliedIndex: () => 1 }).ofCall('query', 'a', new Error('x'.repeat(1e7), { cause }));
    expect(lines.join().length).to.be.within(2_000, 25_000);
    expect(lines.join()).to.match(/xxx\.\.\.\n +at .*bugs\.test.*caused by/s);
  });

  for (const [mode, app] of Object.entries({ calls, changes }))
    it(`is reported once in a log of ${mode}, and not again by a replay`, async () => {
      const reported: (readonly [unknown, FailedCall])[] = [];
      await using cluster = new AppCluster(app, 3, (node) => node.handle('mail', fail, { attempts: 1 }));
      cluster.replicaOptions = { onError: (...report) => void reported.push(report) };
      await cluster.start();
      const { commands, queries } = cluster.client;
      await rejection(commands.fail());
      await rejection(commands.refuse(false));
      await rejection(commands.storeFunction());
      await rejection(queries.broken());
      await commands.mail();
      await cluster.until(() => reported.length >= 4, 'the handler fails');
      for (const { id } of cluster.running) await cluster.replace(id, app);
      await commands.add();
      expect(reported.map(([error, { kind, name }]) => [kind, name, error === BUG])).to.deep.equal([
        ['command', 'fail', true],
        ['command', 'storeFunction', false],
        ['query', 'broken', true],
        ['effect', 'mail', true],
      ]);
      const lines = cluster.lines.filter((line) => line.includes(`the command fail at index ${reported[0]![1].index}`));
      expect(lines).to.have.length(1);
      expect(lines[0]).to.include(BUG.stack);
    });

  it('is logged without its values, if it is a plain object', () => {
    const lines: string[] = [];
    const deps = { log: (line: string) => void lines.push(line), isOwn: () => true, appliedIndex: () => 1 };
    new BugReports({ ...deps, onError: undefined }).ofCall('query', 'find', { email: 'private' });
    expect(lines.join()).to.include('email').and.not.include('private');
  });

  it('of a schema or of a dropped promise reaches the hook', async () => {
    const errors: unknown[] = [];
    const commands = { checked: () => 0, drops: () => void Promise.reject(BUG) };
    const input = { checked: z.number().transform(fail) };
    await using cluster = new AppCluster(defineApp({ name: 'a', state: () => ({}), input, commands }), 3);
    cluster.replicaOptions = { onError: (error) => void errors.push(error) };
    await cluster.start();
    expect((await rejection(cluster.client.commands.checked(1))).appCode).to.equal('INVALID_INPUT');
    expect((await rejection(cluster.client.commands.drops())).appCode).to.equal('COMMAND_FAILED');
    await cluster.pass(1_000);
    expect(errors).to.deep.equal([BUG, BUG]);
  });

  it('is what an AppError with an invalid code becomes', () => {
    expect(thrown(() => new TestLog(bugs).call('refuse', true)).appCode).to.equal('COMMAND_FAILED');
  });

  it('of the hook itself is logged', async () => {
    const line = await new Promise((log) => errorHook(fail, log)!(0, { kind: 'query', name: 'a', index: 1 }));
    expect(line).to.include('onError has failed: Error: unexpected state');
  });
});

describe('a time limit', () => {
  it('fails only its call, and commits the failure of a timer at once', async () => {
    await using cluster = new AppCluster(changes, 1);
    cluster.replicaOptions = { incidents: new Incidents(undefined) };
    await cluster.start();
    const { commands, queries } = cluster.client;
    const [first, error, second] = await Promise.all([commands.add(), rejection(commands.loop()), commands.add()]);
    expect([first, error.appCode, second]).to.deep.equal([1, 'TIME_LIMIT_EXCEEDED', 2]);
    const [endless, size] = await Promise.all([rejection(queries.endless()), queries.size()]);
    expect([endless.appCode, size]).to.deep.equal(['TIME_LIMIT_EXCEEDED', 2]);
    await commands.loopLater();
    await cluster.pass(1_000);
    expect((await cluster.client.failures())[0]).to.include({ name: 'loop', error: 'TIME_LIMIT_EXCEEDED' });
    expect(cluster.lines.filter((line) => line.includes('has changed nothing'))).to.have.length(3);
  });

  it('throws at each use of a table, a field and the context, and fails a call that catches that', async () => {
    type Use = (state: { rows: Table<number>; count: number }, context: Context) => unknown;
    const uses: Use[] = [({ rows }) => rows.size, (state) => state.count++, (_, { random }) => random()];
    const caught: string[] = [];
    const catches = (state: Parameters<Use>[0], position: number, context: Context) => {
      state.rows.set(0, true);
      try {
        for (;;) uses[position]!(state, context);
      } catch (error) {
        caught.push((error as AppError).appCode);
      }
      return 'done';
    };
    const state = () => ({ rows: new Table<number>(), count: 0 });
    await using cluster = new AppCluster(defineApp({ ...changes, state, commands: { catches } }), 1);
    cluster.replicaOptions = { incidents: new Incidents(undefined) };
    await cluster.start();
    for (const position of uses.keys())
      expect((await rejection(cluster.client.commands.catches(position))).message).to.include('time limit of 100 ms');
    expect(caught).to.deep.equal(uses.map(() => 'TIME_LIMIT_EXCEEDED'));
    expect(await cluster.client.queries.size()).to.equal(0);
  });

  it('covers the fields of a state without tables', async () => {
    const count = (state: { count: number }) => {
      for (;;) state.count += 0;
    };
    const app = defineApp({
      name: 'bugs',
      state: () => ({ count: 0 }),
      commands: { add: () => 0, loop: count },
      queries: { count },
      timeLimits: { query: '0.1s' },
    });
    for (const each of [app, asReleased(app)]) {
      await using cluster = new AppCluster(each, 1);
      cluster.replicaOptions = { incidents: new Incidents(undefined) };
      await cluster.start();
      await cluster.client.commands.add();
      const { commands, queries } = cluster.client;
      for (const call of each === app ? [queries.count, commands.loop] : [queries.count])
        expect((await rejection(call())).appCode).to.equal('TIME_LIMIT_EXCEEDED');
    }
  });

  it('ends the span of its command', async () => {
    const events: string[] = [];
    const tracer: Tracer = {
      current: () => ({ traceparent: `00-${'1'.repeat(32)}-${'1'.repeat(16)}-01` }),
      span(_, run) {
        events.push('start');
        run((error) => void events.push((error as AppError).appCode, (error as AppError).message));
      },
    };
    await using cluster = new AppCluster(defineApp({ ...changes, tracer }), 1);
    cluster.replicaOptions = { incidents: new Incidents(undefined) };
    await cluster.start();
    const error = await rejection(cluster.client.commands.loop());
    expect(events).to.deep.equal(['start', 'TIME_LIMIT_EXCEEDED', error.message]);
  });

  it('keeps its message in the response that the session stores for a retry', async () => {
    await using cluster = new AppCluster(changes, 1);
    cluster.replicaOptions = { incidents: new Incidents(undefined) };
    await cluster.start();
    await rejection(cluster.client.commands.loop());
    let snapshot = '';
    for await (const piece of (await cluster.save())()) snapshot += Buffer.from(piece).toString('latin1');
    expect(snapshot).to.include('the command loop has exceeded its time limit');
  });

  it('keeps a timer that is refused for the inputs of others', async () => {
    const incidents = new Incidents(undefined);
    const code = `command loop ${hashText(String(loop))}`;
    for (const input of [1, 2]) incidents.add({ ...INCIDENT, code, input, date: Date.now() });
    await using cluster = new AppCluster(changes, 1);
    cluster.replicaOptions = { incidents };
    await cluster.start();
    expect((await rejection(cluster.client.commands.loop())).appCode).to.equal('FUNCTION_SUSPENDED');
    await cluster.client.commands.loopLater();
    await cluster.pass(1_000);
    expect(await cluster.client.status()).to.include({ timers: 1, failures: 0 });
  });

  it("knows a call by its client's input, whose hash stays out of the log", async () => {
    let ids = 0;
    const put = (_: unknown, value: string): string => value;
    const input = { put: z.string().transform((text) => `${text} ${++ids}`) };
    const incidents = new Incidents(undefined);
    await using cluster = new AppCluster(defineApp({ ...changes, input, commands: { put } }), 1);
    cluster.replicaOptions = { incidents };
    await cluster.start();
    await cluster.client.commands.put('a');
    incidents.receive({
      ...NOTICE,
      code: `command put ${hashText(String(put))}`,
      input: hashText(encode('a', () => '')),
    });
    expect((await rejection(cluster.client.commands.put('a'))).appCode).to.equal('FUNCTION_SUSPENDED');
    expect(await cluster.client.commands.put('b')).to.match(/^b /);
    const entry: Entry = { type: 'command', name: 'put', version: 1, now: 0, seed: '', inputHash: 7 };
    expect(decodeMessage(encodeChanges(entry, {})).header).not.to.have.property('inputHash');
  });

  it('keeps a timer whose schema is refused', async () => {
    const incidents = new Incidents(undefined);
    const code = `schema loop ${hashText('undefined')}`;
    for (const input of [1, 2]) incidents.add({ ...INCIDENT, code, input, date: Date.now() });
    await using cluster = new AppCluster(defineApp({ ...changes, input: { loop: z.any() } }), 1);
    cluster.replicaOptions = { incidents };
    await cluster.start();
    await cluster.client.commands.loopLater();
    await cluster.pass(1_000);
    expect(await cluster.client.status()).to.include({ timers: 1, failures: 0 });
  });

  it('never refuses a logged command', async () => {
    const incidents = new Incidents(undefined);
    const code = `loggedCommand add ${hashText(String(calls.commands.add))}`;
    for (const input of [0, 1]) incidents.add({ ...INCIDENT, code, input, date: Date.now() });
    await using cluster = new AppCluster(calls, 1);
    cluster.replicaOptions = { incidents };
    await cluster.start();
    expect(await cluster.client.commands.add()).to.equal(1);
  });

  it('gives a retry its first result, although a notice has arrived since', async () => {
    const schema = z.number();
    const app = defineApp({ ...changes, input: { put: schema }, commands: { put: (_, value: number) => value } });
    const incidents = new Incidents(undefined);
    await using cluster = new AppCluster(app, 1);
    cluster.replicaOptions = { incidents };
    await cluster.start();
    expect(await cluster.client.commands.put(7)).to.equal(7);
    const { requests } = (await cluster.leader()).replica;
    const code = `schema put ${hashText('undefined')}`;
    incidents.receive({ ...NOTICE, code, input: hashText(encode(7, () => '')) });
    expect((await rejection(cluster.client.commands.put(7))).appCode).to.equal('FUNCTION_SUSPENDED');
    // Only an entry reaches the table of sessions, which has the first result.
    const request = encodeMessage({ type: 'call', app: 'bugs', cluster: 'bugs', version: 1, name: 'put' }, '7');
    expect(decodeMessage<Entry>(requests.prepare(request)).header).to.nested.include({
      'refusal.appCode': 'FUNCTION_SUSPENDED',
    });
  });

  it('restarts the election timer of a follower for a query that still runs at its leader', async () => {
    await using cluster = new AppCluster(changes, 3);
    await cluster.start();
    await cluster.client.commands.add();
    const leader = await cluster.leader();
    const [follower, other] = cluster.running.filter((node) => node !== leader);
    const method = follower!.replica.app.servicesToMount!.at(-1)!.methods['Blocked'] as UnaryMethod;
    const restarts = (node: string, cause: Notice['cause']): boolean => {
      const before = follower!.group.consensusState.electionAt;
      void method.handle(Buffer.from(JSON.stringify({ ...NOTICE, node, cause })), {} as never);
      const { electionAt } = follower!.group.consensusState;
      return electionAt !== before && electionAt >= cluster.clock.now() + 1_000;
    };
    const results = [restarts(leader.id, 'running'), restarts(leader.id, 'slow'), restarts(other!.id, 'running')];
    expect(results).to.deep.equal([true, false, false]);
    const state = follower!.group.consensusState as { leaderContact: number };
    state.leaderContact -= 1_000;
    expect(restarts(leader.id, 'running'), 'without a recent heartbeat').to.equal(false);
  });

  it('is checked by defineApp', () => {
    for (const timeLimits of [
      5,
      null,
      { query: 0 },
      { query: 'soon' },
      { query: '1ms' },
      { query: NaN },
      { other: 100 },
    ])
      expect(() => defineApp({ ...changes, timeLimits: timeLimits as never })).to.throw('timeLimits');
  });
});

const NOTICE: Notice = { cause: 'slow', node: 'n2', code: 'query a 1', input: 1, id: 1, sentAt: 1 };
const INCIDENT: Incident = { cause: 'stuck', what: 'the query a', code: 'a', input: 1, index: 0, date: 0 };

describe('the incidents of a node', () => {
  function refused(...list: Partial<Incident>[]): boolean[] {
    const incidents = new Incidents(undefined);
    for (const each of list) incidents.add({ ...INCIDENT, date: Date.now(), ...each });
    return [1, 9].map((input) => incidents.refusal('a', input, 1_000) !== undefined);
  }

  it('refuse one input first, then all, and expire', () => {
    expect(refused({})).to.deep.equal([true, false]);
    expect(refused({}, { input: 2 })).to.deep.equal([true, true]);
    expect(refused({ code: 'corrected' }, { date: Date.now() - 700_000 })).to.deep.equal([false, false]);
  });

  it('fail a timer only for its own runs, and for two if one may be the fault of the node', () => {
    const fails = (...list: Partial<Incident>[]): boolean | undefined => {
      const incidents = new Incidents(undefined);
      for (const each of list) incidents.add({ ...INCIDENT, date: Date.now(), ...each });
      return incidents.refusal('a', 1, 1_000)?.hasExceeded;
    };
    const slow = { cause: 'slow' } as const;
    expect([fails(slow), fails({ input: 2 }, { input: 3 })]).to.deep.equal([false, false]);
    expect([fails(slow, slow), fails({ cause: 'overrun' }), fails({})]).to.deep.equal([true, true, true]);
  });

  it('never refuse a call because others have exceeded their limit', () => {
    const others = Array.from({ length: 8 }, (_, input) => ({ cause: 'exceeded' as const, input }));
    expect(refused(...others)).to.deep.equal([true, false]);
  });

  it('follow the latest notice of each call, and refuse neither other inputs nor calls without a limit', () => {
    const after = (limit: number, ...notices: Partial<Notice>[]): unknown[] => {
      const incidents = new Incidents(undefined);
      for (const each of notices) incidents.receive({ ...NOTICE, ...each });
      return [
        ...[1, 9].map((input) => incidents.refusal(NOTICE.code, input, limit)?.seconds),
        incidents.oftenBlocking(),
      ];
    };
    const passed = { cause: 'passed', sentAt: 2 } as const;
    expect(after(1_000, {})).to.deep.equal([20, undefined, []]);
    expect(after(1_000, {}, { cause: 'overrun', sentAt: 2 }, {})).to.deep.equal([610, undefined, []]);
    expect(after(1_000, passed, {})).to.deep.equal([undefined, undefined, []]);
    expect(after(1_000, {}, { ...passed, id: 2 })).to.deep.equal([20, undefined, []]);
    expect(after(Infinity, {})).to.deep.equal([undefined, undefined, []]);
    const others = [2, 3, 4].map((id) => ({ cause: 'overrun', id, input: id }) as const);
    expect(after(1_000, ...others)).to.deep.equal([undefined, undefined, ['query a']]);
  });

  it('get no damaged notice', async () => {
    const method = noticeService(new Incidents(undefined), () => []).methods['Blocked'] as UnaryMethod;
    const damaged = [null, {}, { ...NOTICE, cause: 'stuck' }, { ...NOTICE, code: 'a'.repeat(2_000) }];
    for (const text of ['', ...damaged.map((each) => JSON.stringify(each))])
      expect((await rejection(method.handle(Buffer.from(text), {} as never))).code).to.equal('INVALID_ARGUMENT');
  });

  it('keep a call that has ended the process, however many others exceed their limit', () => {
    const others = Array.from({ length: 200 }, (_, input) => ({ cause: 'exceeded' as const, code: 'b', input }));
    expect(refused({}, ...others)).to.deep.equal([true, false]);
  });

  it('do not blame a call for one kill from outside', () => {
    expect(refused({ cause: 'crashed' })).to.deep.equal([false, false]);
    expect(refused({ cause: 'crashed' }, { cause: 'crashed' })).to.deep.equal([true, false]);
  });

  it('last for one restart, and a damaged file is only logged', () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-incidents-'));
    const lines: string[] = [];
    const load = () => new Incidents(folder, (line) => lines.push(line)).load()?.what;
    try {
      const loaded = [JSON.stringify([INCIDENT]), '', '{}', '[null]'].map((text) => {
        writeFileSync(new Incidents(folder).file!, text);
        return [load(), load()].join();
      });
      expect([loaded, lines.length]).to.deep.equal([['the query a,', ',', ',', ','], 4]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
