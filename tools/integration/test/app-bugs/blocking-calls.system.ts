import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { failure, startService } from './service.js';
import { runsOf, type Service, underWrites } from './under-writes.js';

const IDS = ['n1', 'n2', 'n3'];

/** Checks that a call blocks only one node. It blocks until `refusal` has resolved with the text of its error. */
async function expectOneNode(
  service: Service,
  name: string,
  refusal: (file: string) => Promise<string>,
): Promise<void> {
  const file = path.join(service.cluster.folder, name);
  await underWrites(service, async () => {
    expect(await refusal(file), name).to.match(/has blocked n\d/);
    writeFileSync(file, '');
  });
  expect(runsOf(service, file), name).to.equal(1);
  service.cluster.check();
}

describe('a call that blocks its node', function () {
  this.timeout(300_000);

  it('is refused by the others, as a command, query, timer and cron job, and shows in the status', async () => {
    await using service = await startService('blocking', IDS, { scheme: 'wss', role: 'write' });
    const { client } = service;
    await expectOneNode(service, 'command', (file) => failure(client.commands.block(file)));
    await expectOneNode(service, 'query', (file) => failure(client.queries.blockQuery(file)));
    await expectOneNode(service, 'timer', async (file) => {
      await client.commands.blockLater(file);
      const isRefused = async () => (await client.tasks()).tasks.some((task) => task.error === 'FUNCTION_SUSPENDED');
      await until(isRefused, 'the timer waits');
      return /the command block has blocked n\d/.exec(service.output())![0];
    });
    await expectOneNode(service, 'cron', async (file) => {
      writeFileSync(`${file}.due`, '');
      return until(() => /onError cron digest: .*/.exec(service.output())?.[0], service.output);
    });
    expect(await client.commands.block(process.execPath), 'another input').to.equal('released');
    await until(async () => (await client.status()).timers === 0, 'the timer has run');
    expect(await client.failures()).to.deep.equal([]);
    const { problems } = await client.client.status();
    expect(JSON.stringify(problems)).to.include('calls often block a node (command block)');
  });

  it('is refused by the others as a watch, which waits for the end of the refusal', async () => {
    await using service = await startService('blocking', IDS, { scheme: 'wss', role: 'write' });
    const { client } = service;
    const file = path.join(service.cluster.folder, 'watch');
    const watch = client.watch.blockQuery(file);
    const first = watch.next();
    const notices = () => [...service.output().matchAll(/blockQuery has blocked (n\d), so this/g)];
    await until(() => notices().length === 2, service.output);
    // The watch's own run would exceed its limit, and that error would end the watch if the client still awaited it.
    await service.cluster.kill(notices()[0]![1]!);
    expect(await failure(client.queries.blockQuery(file))).to.include('FUNCTION_SUSPENDED');
    expect(runsOf(service, file)).to.equal(1);
    writeFileSync(file, '');
    expect([(await first).value, runsOf(service, file)]).to.deep.equal(['released', 2]);
    await watch.return?.(undefined);
  });

  it('is refused by the others if the encoding of its rows or of its result blocks', async () => {
    await using service = await startService('blocking', IDS, { scheme: 'wss' });
    const { commands, queries } = service.client;
    await expectOneNode(service, 'row', (file) => failure(commands.blockInRow(file)));
    await expectOneNode(service, 'result', (file) => failure(queries.blockInResult(file)));
  });

  for (const options of [
    { scheme: 'grpcs', role: 'write' },
    { scheme: 'grpc', role: 'admin' },
    { role: 'admin' },
  ] as const)
    it(`is refused with ${JSON.stringify(options)}`, async () => {
      await using service = await startService('blocking', IDS, options);
      await expectOneNode(service, 'query', (file) => failure(service.client.queries.blockQuery(file)));
      expect(service.output()).not.to.include('may not notify');
    });

  it('cannot be announced without the role admin', async () => {
    await using service = await startService('blocking', ['n1', 'n2'], { role: 'write' });
    const file = path.join(service.cluster.folder, 'query');
    const result = service.client.queries.blockQuery(file);
    await until(() => service.output().includes('needs the role admin'), service.output);
    writeFileSync(file, '');
    await Promise.allSettled([result]);
    expect(service.output()).to.include('may not notify the members').and.not.to.include('so this node refuses');
  });

  it('is announced before its limit if it fills the heap', async () => {
    await using service = await startService('patient', IDS, { scheme: 'wss' });
    const file = path.join(service.cluster.folder, 'announced');
    const failed = failure(service.client.commands.allocateSlowly(file));
    await until(() => service.output().match(/so this node refuses its input/g)?.length === 2, service.output);
    writeFileSync(file, '');
    expect(await service.supervise(failed)).to.include('FUNCTION_SUSPENDED the command allocateSlowly');
    await service.supervise(until(() => service.restarts > 0, service.output));
    expect([service.restarts, await service.client.commands.add()]).to.deep.equal([1, 1]);
  });
});
