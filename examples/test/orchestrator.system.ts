// Takes the orchestrator through failures and a deploy. The tests share one cluster, and each continues the one before.
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { isListening, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type FeedItem, RaftAppClient, RaftClient, WsClientTransport } from 'lolraft';
import { after, afterEach, before, describe, it } from 'mocha';
import { type Command, codec, type State } from '../orchestrator/app.js';
import { Example } from './support/example.js';

const SOURCES = fileURLToPath(new URL('../../', import.meta.url));
const NODES = ['n1', 'n2', 'n3'];
/** A duration that outlasts the test. */
const ENDLESS = 3_600_000;
/** The number of jobs that the test submits at once. */
const BATCH = 4;

describe('the orchestrator', function () {
  this.timeout(120_000);
  this.bail(true);
  const processes = new Map<string, ChildProcess>();
  /** The indexes of the commands that the cluster has acknowledged to the test. */
  const acknowledged: number[] = [];
  let folder: string;
  let trailFile: string;
  let example: Example;
  let cluster: RaftAppClient<Command, unknown, null, State>;

  const portOf = (id: string): number => example.port(7001 + NODES.indexOf(id));
  const addressOf = (id: string): string => `ws://127.0.0.1:${portOf(id)}`;
  const startNode = (id: string, version: number) => processes.set(id, example.start('node', id, String(version)));
  const startAudit = () => processes.set('audit', example.start('audit'));

  async function kill(name: string, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const child = processes.get(name) ?? expect.fail(`${name} was not started`);
    expect(child.exitCode, `${name} has ended by itself`).to.equal(null);
    child.kill(signal);
    await once(child, 'exit');
  }

  async function write(command: Command): Promise<number> {
    const { index } = await cluster.write(command);
    acknowledged.push(index);
    return index;
  }
  const submit = (duration: number): Promise<number> => write({ type: 'submit', duration });
  const submitMany = (): Promise<number[]> => Promise.all(Array.from({ length: BATCH }, () => submit(10)));

  async function stateWhere(isReached: (state: State) => boolean): Promise<State> {
    for await (const { value } of cluster.watch(null, { signal: AbortSignal.timeout(60_000) }))
      if (isReached(value)) return value;
    return expect.fail('the watch has ended');
  }

  /** Resolves when the node has applied all that the test has written. */
  const caughtUp = (id: string) =>
    until(async () => {
      if (!(await isListening(portOf(id)))) return false;
      const { appliedIndex } = await cluster.client.status(addressOf(id));
      return appliedIndex >= Math.max(...acknowledged);
    }, `${id} has caught up`);

  function readTrail(): (FeedItem<Command> & { value?: State })[] {
    const lines = existsSync(trailFile) ? readFileSync(trailFile, 'utf8').split('\n').slice(0, -1) : [];
    return lines.map((line) => JSON.parse(line) as FeedItem<Command>);
  }
  const trailReaches = (last: number) =>
    until(() => readTrail().some(({ index }) => index === last), `the trail has index ${last}`);

  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-example-'));
    trailFile = path.join(folder, 'data/orchestrator/audit.jsonl');
    example = await Example.prepare('orchestrator', folder);
    const endpoints = NODES.map(addressOf);
    cluster = new RaftAppClient(
      new RaftClient({ transport: new WsClientTransport(), endpoints, timeout: 60_000 }),
      codec,
    );
    for (const id of NODES) startNode(id, 1);
    for (const id of ['w1', 'w2']) processes.set(id, example.start('worker', id));
    startAudit();
  });
  afterEach(function () {
    if (this.currentTest?.isFailed()) console.log(example.output);
  });
  after(async () => {
    await cluster.close();
    await example[Symbol.asyncDispose]();
    rmSync(folder, { recursive: true, force: true });
  });

  it('has at most 200 lines', () => {
    const parts = readdirSync(path.join(SOURCES, 'orchestrator')).map((name) => `orchestrator/${name}`);
    const text = ['orchestrator.ts', ...parts].map((name) => readFileSync(path.join(SOURCES, name), 'utf8')).join('');
    expect(text.trimEnd().split('\n').length).to.be.at.most(200);
  });

  it('finishes its jobs while leaders and the consumer are killed', async () => {
    await stateWhere(({ workers }) => workers.length === 2);
    for (let round = 0; round < 2; round++) {
      await trailReaches(await submit(10));
      await submitMany();
      const leader = await until(async () => (await cluster.client.status()).leader, 'a leader is known');
      await Promise.all([submitMany(), kill(leader), kill('audit')]);
      appendFileSync(trailFile, '{"position":"a torn line');
      startAudit();
      startNode(leader, 1);
      await stateWhere(({ jobs }) => jobs.length === 0);
      await caughtUp(leader);
    }
  });

  it('takes version 2 node by node, and the new command only after the raise', async () => {
    for (const id of NODES) {
      const early = await cluster.raiseAppVersion(2).catch((error: unknown) => error);
      expect(early).to.include({ code: 'APP_VERSION' });
      await Promise.all([submitMany(), kill(id, 'SIGTERM')]);
      startNode(id, 2);
      await caughtUp(id);
    }
    const cancel = () => cluster.write({ type: 'cancel', job: 0 }).catch((error: unknown) => error);
    expect(await cancel()).to.include({ appCode: 'TOO_EARLY' });
    await example.stdoutOf('raise');
    expect(await cancel()).to.include({ appCode: 'CONFLICT' });
    await stateWhere(({ jobs }) => jobs.length === 0);
  });

  it('assigns the job of a dead worker to the other one, and cancels a job that waits', async () => {
    const job = await submit(ENDLESS);
    const { jobs } = await stateWhere((state) => state.jobs[0]?.worker !== undefined);
    const dead = jobs[0]?.worker ?? expect.fail('the job has no worker');
    const other = dead === 'w1' ? 'w2' : 'w1';
    await kill(dead);
    await example.prints(new RegExp(`${other} runs job ${job}\n`));
    await write({ type: 'cancel', job: await submit(10) });
    const state = await cluster.read(null);
    expect(state.workers.map(({ id }) => id)).to.deep.equal([other]);
    expect(state.jobs).to.deep.equal([{ id: job, duration: ENDLESS, worker: other }]);
  });

  it('has no gap or repeat in its trail', async () => {
    const last = Math.max(...acknowledged);
    await trailReaches(last);
    const trail = readTrail().filter(({ index }) => index <= last);
    const indexes = trail.map(({ index }) => index);
    expect(indexes).to.deep.equal([...new Set(indexes)].toSorted((a, b) => a - b));

    // The test's own record checks the trail without the feed: each job begins once and ends once.
    const accepted = trail.filter(({ refusal }) => refusal === undefined);
    const written = accepted.filter(({ command }) => command.type === 'submit' || command.type === 'cancel');
    expect(written.map(({ index }) => index)).to.have.members(acknowledged);
    const submitted = written.filter(({ command }) => command.type === 'submit').map(({ index }) => index);
    const ended = accepted.flatMap(({ command }) =>
      command.type === 'finish' || command.type === 'cancel' ? command.job : [],
    );
    const running = (await cluster.read(null)).jobs.map(({ id }) => id);
    expect([...ended, ...running]).to.have.members(submitted);
    const refused = trail.filter(({ command, refusal }) => command.type === 'cancel' && refusal !== undefined);
    expect(refused.map(({ refusal }) => refusal?.appCode)).to.deep.equal(['CONFLICT']);

    const uninterrupted: FeedItem<Command>[] = [];
    for await (const item of cluster.follow()) {
      uninterrupted.push(item);
      if (item.index === last) break;
    }
    expect(JSON.stringify(trail)).to.equal(JSON.stringify(uninterrupted));
  });

  it('begins the trail again from the state if its position is compacted', async () => {
    await kill('audit');
    const known = readTrail().length;
    await submitMany();
    for (const id of NODES) {
      await caughtUp(id);
      await cluster.client.compactLog(addressOf(id));
    }
    startAudit();
    const { value } = await until(() => readTrail()[known], 'the trail continues');
    expect(value?.jobs).to.have.length(1 + BATCH);
    await trailReaches(await submit(10));
  });
});
