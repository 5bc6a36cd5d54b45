import { execFileSync } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { RaftClient } from '@lolraft/raft-client';
import { diagnose, type Problem } from '@lolraft/raft-client/internal';
import type { RaftStorage } from '@lolraft/raft-core';
import { MemoryStorage } from '@lolraft/storage-memory';
import { blockLoop, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { defineApp, start } from '../src/index.js';
import { freeMembers, testNodes } from './support/cluster.js';

const app = defineApp({ name: 'seats', state: () => ({ sold: 0 }), commands: { sell: (state) => ++state.sold } });
const CAUSES = /^(disk|eventLoop|threadPool|containerMemory)/;

describe("the problems of a node's process", function () {
  this.timeout(120_000);
  const nodes = testNodes();

  async function startNode(storage?: RaftStorage) {
    const members = await freeMembers(['n1']);
    const node = nodes.adopt(await start({ ...nodes.options('n1'), members, app, storage, timeout: 100_000 }));
    await node.commands.sell();
    return { node, endpoint: members['n1']! };
  }

  /** The problems of the disk and the process, as `raftctl status` finds them, once one of them is `awaited`. */
  async function causes(endpoint: string, awaited: (problem: Problem) => boolean): Promise<Problem[]> {
    await using client = new RaftClient({ endpoints: [endpoint], transport: new WsClientTransport() });
    return await until(async () => {
      const { problems } = diagnose([{ endpoint, status: await client.status(endpoint) }]);
      const found = problems.filter(({ kind }) => CAUSES.test(kind));
      return found.some(awaited) && found;
    }, 'the problem shows');
  }

  const isError = ({ severity }: Problem): boolean => severity === 'error';
  const errorsOf = (problems: Problem[]) => problems.filter(isError).map(({ kind, impairs }) => [kind, impairs]);

  /** Occupies all threads of the pool with jobs that only wait. */
  function fillPool(): AsyncDisposable {
    const fifo = nodes.path('fifo');
    execFileSync('mkfifo', [fifo]);
    const jobs = Array.from({ length: Number(process.env['UV_THREADPOOL_SIZE'] ?? 4) }, () => open(fifo, 'r'));
    return {
      async [Symbol.asyncDispose]() {
        const writer = openSync(fifo, 'r+');
        await Promise.all(jobs.map(async (job) => (await job).close()));
        closeSync(writer);
      },
    };
  }

  it('name a full thread pool, and not the disk', async () => {
    const { node, endpoint } = await startNode();
    let sale: Promise<unknown>;
    {
      await using _ = fillPool();
      sale = node.commands.sell();
      expect(errorsOf(await causes(endpoint, isError))).to.deep.equal([['threadPool', 'n1']]);
    }
    await sale;
  });

  it('name a blocked event loop, and then a disk that hangs, also once the pool is full', async () => {
    const storage = new MemoryStorage();
    const { node, endpoint } = await startNode(storage);
    blockLoop(2_200);
    const blocked = await causes(endpoint, () => true);
    expect(blocked.map(({ kind }) => kind)).to.deep.equal(['eventLoop']);

    await node.commands.sell();
    const write = storage.write.bind(storage);
    let release = (): void => undefined;
    const hang = new Promise<void>((resolve) => (release = resolve));
    storage.write = (...batch) => hang.then(() => write(...batch));
    const sale = node.commands.sell();
    try {
      await causes(endpoint, ({ kind }) => kind === 'diskHangs');
      await using _ = fillPool();
      const problems = await causes(endpoint, ({ kind }) => kind === 'threadPool');
      expect(errorsOf(problems)).to.deep.equal([['diskHangs', 'n1']]);
    } finally {
      release();
    }
    await sale;
  });

  it("warn near the container's limit, name both limits, and refuse no command", async () => {
    const { node, endpoint } = await startNode();
    const original = Object.getOwnPropertyDescriptors(process).constrainedMemory;
    process.constrainedMemory = () => 48 * 2 ** 20;
    try {
      const isMemory = ({ kind }: Problem): boolean => kind === 'containerMemory';
      const problem = (await causes(endpoint, isMemory)).find(isMemory);
      expect(problem?.severity).to.equal('warning');
      expect(problem?.text).to.match(/container's memory limit of 48.0 MiB.*heap's limit is [\d.]+ [MG]iB/);
      expect(await node.commands.sell()).to.equal(2);
    } finally {
      Object.defineProperty(process, 'constrainedMemory', original);
    }
  });
});
