import cluster, { type Worker } from 'node:cluster';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { ends, freePort } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import type { WorkerOptions, WorkerResult } from './support/cluster-worker.js';
import { freeMembers, testNodes } from './support/cluster.js';

describe('workers of node:cluster', function () {
  this.timeout(120_000);
  const workers: Worker[] = [];
  const killAll = () =>
    Promise.all(workers.splice(0).map(async (each) => each.process.kill('SIGKILL') && (await once(each, 'exit'))));
  afterEach(killAll);
  const nodes = testNodes();

  async function fork(folder: string, options: Omit<WorkerOptions, 'id'>): Promise<WorkerResult> {
    const exec = fileURLToPath(new URL('support/cluster-worker.js', import.meta.url));
    cluster.setupPrimary({ exec, execArgv: [], args: [], silent: true });
    const worker = cluster.fork({ OPTIONS: JSON.stringify({ id: 'n1', folder: nodes.path(folder), ...options }) });
    workers.push(worker);
    const [result] = (await ends(once(worker, 'message'), 'the result of a worker', 60_000)) as [WorkerResult];
    return result;
  }

  function expectRefusal({ code, message }: WorkerResult, expected: string): void {
    expect(code, message).to.equal(expected);
    expect(message).to.include('Start the node in one process').and.not.to.include('directory of its own');
  }

  it('share neither the folder of a node nor its port', async () => {
    const [members, http] = [await freeMembers(['n1']), await freePort()];
    expect(await fork('a', { members, http })).to.deep.equal({ code: 'SERVES' });
    expectRefusal(await fork('a', { members }), 'STORAGE_LOCKED');
    expectRefusal(await fork('b', { members }), 'UNAVAILABLE');
  });

  it("do not mount one node twice on the program's server, until the first one has ended", async () => {
    const mountAt = await freePort();
    const options = { members: { n1: `ws://127.0.0.1:${mountAt}` }, mountAt };
    expect(await fork('a', options)).to.deep.equal({ code: 'SERVES' });
    expectRefusal(await fork('b', options), 'UNAVAILABLE');
    await killAll();
    expect(await fork('a', options)).to.deep.equal({ code: 'SERVES' });
  });
});
