import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { failure, startService } from './service.js';

describe('a call that does not return', function () {
  this.timeout(600_000);

  it('ends one node, from a watch and from a timer', async () => {
    await using service = await startService('database', ['n1', 'n2', 'n3']);
    const { client } = service;
    await client.commands.add();
    expect(await service.supervise(failure(client.watch.endless().next()))).to.include(
      'FUNCTION_SUSPENDED the query endless',
    );
    expect(await service.supervise(client.commands.add())).to.equal(2);
    await service.supervise(client.commands.selectLater());
    const timer = await service.supervise(until(async () => (await client.failures())[0], 'the timer fails'));
    expect(timer).to.include({ name: 'select', error: 'TIME_LIMIT_EXCEEDED' });
    expect(await service.supervise(client.commands.add())).to.equal(3);
    await service.supervise(until(() => service.restarts >= 2, 'both nodes have ended'));
    expect(service.restarts).to.equal(2);
  });

  it('may be a callback of a query, or the schema of a timer', async () => {
    await using service = await startService('database');
    const { commands, queries } = service.client;
    expect(await service.supervise(failure(queries.afterWorker()))).to.include('afterWorker has ended');
    await service.supervise(commands.checkLater());
    await service.supervise(service.logged(/the schema of checked has ended this node's process/));
    expect([await commands.add(), service.restarts]).to.deep.equal([1, 2]);
  });

  it('does not keep the worker thread', async () => {
    await using service = await startService('database');
    const { queries } = service.client;
    expect(await failure(queries.inWorker(true))).to.include('TIME_LIMIT_EXCEEDED the query inWorker');
    expect(await service.supervise(queries.inWorker(false))).to.deep.equal([{ one: 1 }]);
    expect(await failure(queries.inWorker(true))).to.include("has ended this node's process");
  });
});
