import { prepareSqlite, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { before, describe, it } from 'mocha';
import { failure, startService } from './service.js';

describe('an endless call', function () {
  this.timeout(300_000);

  it('fails by its name on three nodes, and changes nothing', async () => {
    await using service = await startService('changes', ['n1', 'n2', 'n3']);
    const { commands, queries, watch } = service.client;
    await commands.move(['b', 'a']);
    const [first, loop, second] = await Promise.all([commands.add(), failure(commands.loop(0)), commands.add()]);
    expect(loop).to.include('TIME_LIMIT_EXCEEDED the command loop');
    expect([first, second]).to.have.members([1, 2]);
    expect(service.output())
      .to.match(/the command loop at index \d+ has failed.*countTo/)
      .and.match(/onError command loop.*countTo/);

    await commands.loopLater();
    const timer = await until(async () => (await service.client.failures())[0], 'the timer fails');
    expect(timer).to.include({ name: 'loop', error: 'TIME_LIMIT_EXCEEDED' });

    const depths = watch.depth('b');
    expect((await depths.next()).value).to.equal(1);
    await commands.move(['a', 'b']);
    expect(await failure(depths.next())).to.include('TIME_LIMIT_EXCEEDED the query depth');
    const [depth, count] = await Promise.all([failure(queries.depth('a')), queries.count()]);
    expect(depth).to.include('TIME_LIMIT_EXCEEDED the query depth');
    expect(count).to.equal(2);

    expect(await failure(commands.print(0))).to.include('TIME_LIMIT_EXCEEDED');
    await commands.print(480);
    await until(() => service.output().includes('still printing'), 'standard output still works');
    service.cluster.check();
  });

  it('is interrupted only once, even if the node is slow to continue', async () => {
    await using service = await startService('changes');
    const { commands } = service.client;
    await commands.delayInspector();
    expect(await service.supervise(failure(commands.loop(0)))).to.include('TIME_LIMIT_EXCEEDED the command loop');
    expect(service.restarts, service.output()).to.equal(0);
    expect(await commands.add()).to.equal(1);
  });

  it('fails before it fills the heap, and calls continue if Node shuts its inspector down', async () => {
    await using service = await startService('patient');
    expect(await failure(service.client.commands.allocate())).to.include('TIME_LIMIT_EXCEEDED the command allocate');
    await service.logged(/was about to fill the heap.*fillHeap/);
    await service.client.commands.signalLater();
    expect(await service.client.commands.add()).to.equal(1);
    await service.logged(/NO_WATCHDOG/);
  });

  it('fails in a log of calls if it is a query with a limit, and a late callback is named', async () => {
    await using service = await startService('limitedQueries');
    const { commands, queries } = service.client;
    await commands.move(['a', 'a']);
    expect(await failure(queries.depth('a', { level: 'local' }))).to.include('TIME_LIMIT_EXCEEDED the query depth');
    await commands.useLater();
    await service.logged(/LATE_CALLBACK/);
    expect(await commands.add()).to.equal(1);
    void failure(commands.throwLater());
    await service.logged(/the command throwLater at index \d+ has left a callback behind/);
  });

  describe('on SQLite', () => {
    before(prepareSqlite);

    it('is undone, or ends the process once if it cannot be interrupted', async () => {
      await using service = await startService('database');
      const { commands } = service.client;
      const [, ...endless] = await Promise.all([
        commands.add(),
        failure(commands.loop()),
        failure(commands.insertAll()),
      ]);
      for (const each of endless) expect(each).to.include('TIME_LIMIT_EXCEEDED');
      expect(await commands.add()).to.equal(2);
      expect(await service.supervise(failure(commands.select()))).to.include("select has ended this node's process");
      expect([service.restarts, await commands.add()]).to.deep.equal([1, 3]);
      await service.logged(/onError command select/);
    });
  });
});
