import { RaftError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { put, readNode } from '@lolraft/tool-demo';
import { until } from '@lolraft/tool-process-kit';
import { LOAD } from '../support/load.js';
import { PROGRAM } from '../support/program.js';
import { Processes } from './support/processes.js';

const run = promisify(execFile);
const WORKERS = 8;
const KILLS = 3;
/** Writes that are acknowledged between two kills. */
const BETWEEN = 40;
/** Milliseconds between two writes of a worker. The pause leaves CPU time for a starting node. */
const PAUSE = 50 / LOAD;

describe('three processes', function () {
  this.timeout(300_000);
  let processes: Processes;
  before(async () => {
    processes = await Processes.start();
  });
  after(() => processes[Symbol.asyncDispose]());

  it('a put through one node is visible on every other', async () => {
    const endpoints = processes.cluster.addresses;
    const kvs = async (endpoint: string, ...args: string[]) =>
      (await run(process.execPath, [PROGRAM, ...args, '--endpoints', endpoint])).stdout;
    const [first = '', second = '', third = ''] = endpoints;

    expect(await kvs(first, 'put', 'greeting', 'hello')).to.match(/^revision \d+\n$/);
    expect(await kvs(second, 'get', 'greeting')).to.equal('hello\n');
    expect(await kvs(third, 'cas', 'greeting', 'hi', '--expect', 'hello')).to.match(/^revision \d+\n$/);
    expect(await kvs(first, 'range', '--prefix', 'greet')).to.equal('greeting\thi\n');

    // `kvs status` needs only one endpoint to show all nodes.
    let rows: string[] = [];
    const leaders = (): string[] => rows.filter((row) => row.includes(' leader '));
    // On a busy machine, the command may run during an election.
    for (let attempt = 0; attempt < 10 && leaders().length !== 1; attempt++) {
      await processes.cluster.whenLed();
      const lines = (await kvs(third, 'status')).trimEnd().split('\n');
      const membership = lines.findIndex((line) => /^membership of entry \d+.*: voters n1, n2, n3$/.test(line));
      rows = lines.slice(1, membership);
      expect(rows, lines.join('\n')).to.have.lengthOf(3);
    }
    expect(leaders(), rows.join('\n')).to.have.lengthOf(1);
    for (const endpoint of endpoints) expect(rows.some((row) => row.includes(endpoint))).to.equal(true);
  });

  it('the leader is killed under a stream of writes and comes back: every acknowledged write is everywhere, once, in order', async () => {
    const { cluster } = processes;
    processes.startStream();
    await processes.more(15);
    const first = await processes.leader();
    await cluster.kill(first.id);
    await processes.more(15);
    await cluster.whenLed();
    expect((await processes.leader()).id).not.to.equal(first.id);
    await cluster.launch(first.id);
    await processes.more(15);
    await processes.stopStream();
    await cluster.whenLed();
    await processes.check();

    // Acknowledged writes survive a kill of all nodes at once.
    await Promise.all(cluster.nodes.map(({ id }) => cluster.kill(id)));
    await Promise.all(cluster.nodes.map(({ id }) => cluster.launch(id)));
    await cluster.whenLed();
    await processes.writes.untilServed();
    await processes.check();
  });

  it('the leader is paused under a stream of writes: another takes over, and it comes back as a follower', async () => {
    const { cluster } = processes;
    processes.startStream();
    await processes.more(15);
    const first = await processes.leader();
    const others = cluster.nodes.filter((node) => node !== first);
    first.process?.kill('SIGSTOP');
    try {
      await cluster.whenLed(others);
      await processes.more(15);
    } finally {
      first.process?.kill('SIGCONT');
    }
    const { term } = await cluster.whenLed(others);
    await cluster.waitForStatus(first.id, 'follows', (status) => status.role === 'follower' && status.term >= term);
    await processes.more(15);
    await processes.stopStream();
    await processes.check();
    expect((await cluster.whenLed()).term, 'its return deposed nobody').to.equal(term);
  });

  it('C1: leaders are killed under pipelined writes of one key, which are sent again: each is applied once, and none is in doubt', async () => {
    const { cluster, client } = processes;
    let isOver = false;
    let acknowledged = 0;
    let lastIndex = 0;
    const failures: string[] = [];
    const worker = async (): Promise<void> => {
      while (!isOver) {
        try {
          // The store counts how often a key was written: that is the counter.
          lastIndex = Math.max(lastIndex, await put(client, 'counter', 'x'));
          acknowledged++;
        } catch (error) {
          failures.push(
            error instanceof RaftError ? `${error.code} ${error.outcome}: ${error.message}` : String(error),
          );
        }
        await sleep(PAUSE);
      }
    };
    const workers = Array.from({ length: WORKERS }, worker);
    try {
      for (let kill = 0; kill < KILLS; kill++) {
        const target = acknowledged + BETWEEN * LOAD;
        await until(
          () => acknowledged >= target || failures.length > 0,
          () => `${acknowledged} of ${target} writes`,
        );
        const { id } = await processes.leader();
        await cluster.kill(id);
        await cluster.whenLed();
        await cluster.launch(id);
      }
      const target = acknowledged + BETWEEN * LOAD;
      await until(
        () => acknowledged >= target || failures.length > 0,
        () => `${acknowledged} of ${target} writes`,
      );
    } finally {
      isOver = true;
      await Promise.all(workers);
    }
    expect(failures).to.deep.equal([]);
    await cluster.whenLed();
    for (const { address } of cluster.nodes) {
      const [held] = await readNode(cluster.transport, address, lastIndex);
      expect(held).to.include({ key: 'counter', version: acknowledged });
    }
  });

  // This test must be the last: it leaves the cluster with two nodes.
  it('a voter with a wiped directory is refused with advice if renewals are off, and the others continue', async () => {
    const { cluster, writes } = processes;
    const before = writes.acknowledged;
    await writes.many(20, 1);
    const victim = await processes.follower();
    await cluster.kill(victim.id);
    cluster.wipe(victim.id);
    const process = await cluster.launch(victim.id, [...cluster.node(victim.id).command!, '--auto-renew', 'false']);
    expect(await process.exited).to.deep.equal({ code: 1, signal: null });
    const lastLine = process.logTail(1)[0];
    expect(lastLine).to.match(/^kvs: the cluster knows another data directory under the id/);
    expect(lastLine).to.include('membership change');
    await writes.many(20, 1);
    expect(writes.acknowledged).to.equal(before + 40);
  });
});
