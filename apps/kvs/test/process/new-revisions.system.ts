import { expect } from 'chai';
import { describe, it } from 'mocha';
import { RestoredNode } from './support/restored-node.js';

function expectShort(revision: number, lost: number): void {
  expect(revision).to.be.within(Math.max(lost, 4e12) + 1, 1e14 - 1);
}

/** A revision that is only raised by the gap for wrong clocks would be days ahead of the time. */
function expectMicroseconds(revision: number, lost: number): void {
  expect(revision).to.be.within(Math.max(lost, 1e15) + 1, Date.now() * 1_000);
}

/** The first response of etcd's API to a watch, after the one that confirms it. */
async function firstWatched(endpoint: string, revision: number): Promise<unknown> {
  const body = JSON.stringify({ create_request: { key: btoa('key'), start_revision: revision } });
  const response = await fetch(`http://${endpoint}/v3/watch`, { method: 'POST', body });
  let text = '';
  for await (const piece of response.body ?? []) {
    text += Buffer.from(piece).toString();
    const [, second = '', rest] = text.split('\n');
    if (rest !== undefined) return JSON.parse(second);
  }
  throw new Error(`the watch has ended: ${text}`);
}

describe('new revisions', () => {
  it('can be watched from the first one, also by a node that has loaded a checkpoint', async () => {
    await using node = await RestoredNode.create();
    const listen = `--etcd-listen=${node.etcdEndpoint}`;
    await node.replace();
    await node.kvs(['snapshot', 'save', node.backup]);
    for (const begin of [() => node.replace(`--restore=${node.backup}`), () => node.recover()]) {
      const written = await begin();
      // The second checkpoint is of a later term than the command.
      for (let restarts = 0; restarts < 2; restarts++) {
        await node.checkpoint();
        await node.restart(listen, ...node.clusterFlags);
        expect(await firstWatched(node.etcdEndpoint, written - 1)).to.nested.include({
          'result.events[0].kv.mod_revision': String(written),
        });
      }
    }
  });

  it('are short after a restore, stay long once they are, and get short by a dump', async () => {
    await using node = await RestoredNode.create();
    const restore = `--restore=${node.backup}`;
    await node.replace();
    await node.kvs(['snapshot', 'save', node.backup]);
    const lost = await node.write();
    const short = await node.replace(restore);
    expectShort(short, lost);
    const long = await node.replace(restore, '--long-revisions');
    expectMicroseconds(long, short);
    expect(await node.restart(restore)).to.equal(long + 1);
    await node.kvs(['snapshot', 'save', `${node.backup}.long`]);
    expectMicroseconds(await node.replace(`${restore}.long`), long + 1);

    await node.kvs(['put', 'kept', 'too']);
    const dump = await node.kvs(['dump']);
    await node.replace();
    await node.kvs(['load'], dump);
    expect([await node.kvs(['dump']), await node.write()]).to.deep.equal([dump, 4]);
  });

  it('are short after a recovery, and long if only the log shows long ones', async () => {
    await using node = await RestoredNode.create();
    const lost = await node.replace();
    const short = await node.recover();
    expectShort(short, lost);
    const long = await node.recover('--long-revisions');
    expectMicroseconds(long, short);
    expectMicroseconds(await node.recover(), long);
  });

  it('are long if a later history in the archive has long ones, unless that is of another cluster', async () => {
    await using node = await RestoredNode.create();
    const [backupTo, restore] = [`--backup-to=${node.archive}`, `--restore=${node.archive}`];
    const lost = await node.replace(backupTo);
    const first = await node.archived();
    await node.kvs(['snapshot', 'save', node.backup]);
    expectShort(await node.replace(restore), lost);
    await node.initFrom([node.archive], backupTo, '--long-revisions');
    const long = await node.write();
    await node.archived();

    const earlier = await node.replace(restore, `--restore-cluster=${first}`, '--cluster-name=renamed');
    expectMicroseconds(earlier, long);
    expect(await node.initFrom([node.backup], backupTo)).to.include('new revisions have 16 digits, because');
    expectMicroseconds(await node.write(), earlier);
    expectShort(await node.replace(`--restore=${node.backup}`, backupTo, '--cluster-name=other'), lost);

    expect(await node.initFrom([node.archive, '--cluster', first])).to.match(
      /cannot read the archive that the backup comes from.*--long-revisions/,
    );
  });
});
