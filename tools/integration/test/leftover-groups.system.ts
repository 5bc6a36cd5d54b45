import { text } from 'node:stream/consumers';
import { connectionOf } from '@lolraft/cli';
import { run } from '@lolraft/raftctl';
import { freePorts, LocalCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { jsonCodec, type RaftAppNode, start, type StoredSnapshot, typedApp } from 'lolraft';
import { after, before, describe, it } from 'mocha';

function counter() {
  let total = 0;
  return typedApp(
    {
      apply: (add: number) => (total += add),
      query: () => total,
      install: async (from?: StoredSnapshot) => void (total = from ? Number(await text(from.read())) : 0),
      snapshot(bytes = Buffer.from(String(total))) {
        return { read: () => [bytes] };
      },
    },
    jsonCodec<number, number, null>(),
  );
}

const cluster = new LocalCluster<RaftAppNode<number, number, null>>();
const node = (id: string) => cluster.nodes.get(id) ?? expect.fail(`${id} does not run`);

async function raftctl(...args: string[]) {
  const lines: string[] = [];
  const add = (line: string) => void lines.push(line);
  const terminal = {
    isWatched: false,
    canAsk: false,
    drained: () => Promise.resolve(),
    print: add,
    note: add,
    progress: () => undefined,
    ask: () => Promise.resolve(''),
  };
  const code = await run([...args, '--endpoints', cluster.members['n1'] ?? ''], { terminal, connect: connectionOf });
  return { code, text: lines.join('\n') };
}

describe('the monitoring of groups', function () {
  this.timeout(120_000);
  const startNode = async (id: string) =>
    cluster.adopt(
      await start({ ...cluster.options(id), cluster: 'tenants', app: counter, groups: [], timeout: 60_000, http: 0 }),
    );
  const page = async (id: string, query = '') => await (await fetch(`${node(id).httpUrl}/metrics${query}`)).text();

  before(async () => {
    cluster.members = Object.fromEntries(
      (await freePorts(3)).map((port, i) => [`n${i + 1}`, `ws://127.0.0.1:${port}`]),
    );
    for (const id of Object.keys(cluster.members)) await startNode(id);
  });
  after(() => cluster[Symbol.asyncDispose]());

  it('names a leftover replica, and allows a stop only once the group can never commit', async () => {
    await node('n1').createGroup('anna');
    await until(async () => (await raftctl('status')).code === 0, 'the cluster is healthy');
    await node('n1').removeGroup('anna');
    expect((await raftctl('can-stop', 'n2')).code).to.equal(1);
    await node('n2').removeGroup('anna');
    const status = await raftctl('status');
    expect(status.text).to.include('n3 has a leftover replica in group anna').and.include('deleteGroup');
    expect([status.code, (await raftctl('can-stop', 'n1')).code]).to.deep.equal([0, 0]);
    await until(async () => (await page('n3')).includes('kind="leftover"'), 'the node reports it too');
    await node('n1').deleteGroup('anna');
    await until(async () => !(await raftctl('status')).text.includes('anna'), 'the replica is gone');
  });

  it('merges the series of many groups, unless all are requested', async () => {
    await Promise.all(Array.from({ length: 101 }, (_, i) => node('n1').createGroup(`g${i}`, { members: ['n1'] })));
    expect(await page('n1'))
      .to.include('lol_raft_has_leader{group="*"} 1')
      .and.not.include('group="g7"');
    expect(await page('n1', '?groups=all'))
      .to.include('lol_raft_has_leader{group="g7"} 1')
      .and.not.include('group="*"');
  });
});
