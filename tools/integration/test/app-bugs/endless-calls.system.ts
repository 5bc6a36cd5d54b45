import { once } from 'node:events';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { WebSocket } from 'ws';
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
    service.cluster.check();
  });

  it('fails while the port of the inspector is open, and a call at a breakpoint does not', async () => {
    await using service = await startService('changes', ['n1'], { flags: ['--inspect=127.0.0.1:0'] });
    const { commands } = service.client;
    expect(await failure(commands.loop(0))).to.include('TIME_LIMIT_EXCEEDED the command loop');

    const debug = new WebSocket((await service.logged(/Debugger listening on (\S+)/))[1]!);
    const messages: string[] = [];
    debug.on('message', (data: Buffer) => messages.push(data.toString()));
    const send = (id: number, method: string) => debug.send(JSON.stringify({ id, method }));
    await once(debug, 'open');
    send(1, 'Debugger.enable');
    await until(() => messages.some((each) => each.startsWith('{"id":1')), 'the debugger is attached');
    const paused = commands.pause();
    await until(() => messages.some((each) => each.includes('"Debugger.paused"')), 'the command is paused');
    // Without a debugger, a tenth of a wait counts towards the time limit, so this pause would exceed the limit.
    const pausedAt = Date.now();
    await until(() => Date.now() - pausedAt > 1_500, 'the breakpoint has lasted');
    send(2, 'Debugger.resume');
    expect(await paused).to.equal(1);
    debug.terminate();
  });

  it('fails before it fills the heap, if it uses the state or has a large result', async () => {
    await using service = await startService('patient');
    const { commands } = service.client;
    expect(await failure(commands.allocateWithState())).to.include('TIME_LIMIT_EXCEEDED the command allocateWithState');
    await service.logged(/was about to fill the heap.*fillHeap/);
    expect(await failure(service.client.queries.huge())).to.include('INVALID_VALUE the result of huge takes at least');
    expect(await commands.add()).to.equal(1);
  });

  it('ends the process if it continues in callbacks of its promise', async () => {
    await using service = await startService('changes');
    expect(await service.supervise(failure(service.client.queries.retry()))).to.match(
      /FUNCTION_SUSPENDED|ASYNC_FUNCTION/,
    );
    await service.supervise(service.logged(/the query retry .* This process ends/));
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
    it('stops between two rows, also in the worker thread', async () => {
      await using service = await startService('database');
      const { queries } = service.client;
      expect(await failure(queries.rows())).to.include('TIME_LIMIT_EXCEEDED the query rows');
      expect(await failure(queries.rowsInWorker(0))).to.include('rowsInWorker has exceeded its time limit of 1000 ms');
      expect(await failure(queries.rowsInWorker(20_000))).to.include('TIME_LIMIT_EXCEEDED the query rowsInWorker');
      expect(await failure(queries.blobsInWorker())).to.include('TIME_LIMIT_EXCEEDED the query blobsInWorker');
      expect(await queries.inWorker(false)).to.deep.equal([{ one: 1 }]);
      service.cluster.check();
    });

    it('fails before the rows of all its statements in the worker thread fill the heap', async () => {
      await using service = await startService('reports');
      const { queries } = service.client;
      expect(await failure(queries.manyInWorker(900))).to.include('manyInWorker was about to fill the heap');
      expect(await queries.manyInWorker(10)).to.equal(10);
      service.cluster.check();
    });

    it('is not blamed for buffers that the program allocates while the worker thread reads', async () => {
      await using service = await startService('reports');
      expect(await service.client.queries.besideBuffers(1_000)).to.deep.equal({ rows: 1_000, buffers: 4 });
    });

    it('is undone, or ends the process once if it does not return', async () => {
      await using service = await startService('database');
      const { commands } = service.client;
      const [, ...endless] = await Promise.all([
        commands.add(),
        failure(commands.loop()),
        failure(commands.insertRows()),
        failure(commands.insertAll()),
      ]);
      for (const each of endless) expect(each).to.include('TIME_LIMIT_EXCEEDED');
      await service.logged(/onError command insertRows.*row-digest/);
      expect(await commands.add()).to.equal(2);
      expect(await service.supervise(failure(commands.select()))).to.include("select has ended this node's process");
      expect([service.restarts, await commands.add()]).to.deep.equal([1, 3]);
      await service.logged(/onError command select/);
    });
  });
});
