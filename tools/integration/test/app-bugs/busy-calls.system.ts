// Calls that block their node by computing. They block only one node if that has a whole processor: otherwise the retry
// comes before the notice. So no other tests run beside these.
import { createRequire } from 'node:module';
import { SQLITE_BINDING, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { failure, startService } from './service.js';
import { slowSum } from './statements.js';
import { runsOf, underWrites } from './under-writes.js';

const IDS = ['n1', 'n2', 'n3'];

/** The rows whose sum takes that much processor time, which does not depend on the load of the machine. */
function rowsFor(milliseconds: number): number {
  type Open = new (file: string) => { exec(sql: string): void; close(): void };
  const binding = createRequire(import.meta.url)(SQLITE_BINDING) as Open & { DatabaseSync?: Open };
  const database = new (binding.DatabaseSync ?? binding)(':memory:');
  try {
    for (let rows = 100_000; ; rows *= 2) {
      const start = process.cpuUsage();
      database.exec(slowSum(rows));
      const { user, system } = process.cpuUsage(start);
      const used = (user + system) / 1_000;
      if (used >= milliseconds / 10) return Math.round((rows * milliseconds) / used);
    }
  } finally {
    database.close();
  }
}

describe('a call that keeps its node busy', function () {
  this.timeout(300_000);

  describe('in a statement that cannot be stopped', () => {
    for (const kind of ['command', 'query'])
      it(`blocks one node and ends no process, as a ${kind} that a follower forwards`, async () => {
        // The sum takes well over each limit and the election timeout, and well under the grace period.
        const rows = rowsFor(2_500);
        await using service = await startService('reports', IDS, { scheme: 'wss' });
        const { cluster, client } = service;
        await underWrites(service, async () => {
          const leader = await until(async () => (await client.client.status()).leader, 'a leader');
          const follower = IDS.find((id) => id !== leader)!;
          cluster.file(`${follower}.call`, JSON.stringify({ kind, rows }));
          cluster.node(follower).process!.kill('SIGUSR2');
          const [outcome] = await service.logged(/own call of .*/, follower);
          expect(outcome).to.match(new RegExp(`(TIME_LIMIT_EXCEEDED|FUNCTION_SUSPENDED) the ${kind} sum`));
          // The blocked node responds only once its statement has ended.
          for (const address of cluster.addresses) await client.client.status(address);
        });
        expect(runsOf(service, `the sum of ${rows}`), service.output()).to.equal(1);
        cluster.check();
      });
  });

  it('ends only that process if it never returns, and is logged with its stack', async () => {
    await using service = await startService('blocking', IDS, { scheme: 'wss' });
    await underWrites(service, async () => {
      expect(await failure(service.client.commands.spin())).to.include('FUNCTION_SUSPENDED the command spin');
      await service.supervise(until(() => service.restarts > 0, service.output));
    });
    expect([runsOf(service, 'spin'), service.restarts]).to.deep.equal([1, 1]);
    expect(service.output()).to.match(/the command spin at index \d+ .* This process ends.*\n +at countTo/);
  });
});
