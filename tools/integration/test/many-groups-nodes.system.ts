import { writeFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { connectionOf } from '@lolraft/cli';
import { hostOfReplica } from '@lolraft/raft-core/internal';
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

describe('raftctl changes a node in all groups of start', function () {
  this.timeout(60_000);
  const cluster = new LocalCluster<RaftAppNode<number, number, null>>();
  const node = (id: string) => cluster.nodes.get(id) ?? expect.fail(`${id} does not run`);
  let n4 = '';
  let beforeReplica: (() => Promise<unknown>) | undefined;
  const app = async () => {
    const once = beforeReplica;
    beforeReplica = undefined;
    await once?.();
    return counter();
  };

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

  async function hostsOf(...groups: string[]) {
    const statuses = await Promise.all(groups.map((group) => node('n1').client.group(group).status()));
    return statuses.map(({ membership }) =>
      membership.members
        .map(({ id, role }) => (role === 'voter' ? hostOfReplica(id) : `(${id})`))
        .sort()
        .join(),
    );
  }

  before(async () => {
    const addresses = (await freePorts(4)).map((port) => `ws://127.0.0.1:${port}`);
    n4 = addresses.pop() ?? '';
    cluster.members = Object.fromEntries(addresses.map((address, i) => [`n${i + 1}`, address]));
    const options = { cluster: 'tenants', app, groups: [], timeout: 30_000 };
    for (const id of Object.keys(cluster.members)) cluster.adopt(await start({ ...cluster.options(id), ...options }));
    for (const [group, members] of Object.entries({ all: ['n1', 'n2', 'n3'], pair: ['n1', 'n2'], solo: ['n3'] })) {
      await node(members[0] ?? '').createGroup(group, { members });
      await node('n1').group(group).write(7);
    }
    await node('n3').leaveGroup('all');
    await node('n3').joinGroup('all');
    cluster.adopt(
      await start({ ...cluster.options('n4'), ...options, members: { ...cluster.members, n4 }, join: true }),
    );
  });
  after(() => cluster[Symbol.asyncDispose]());

  it('refuses to remove the node that has the only copy of a group, and changes nothing', async () => {
    const { code, text: said } = await raftctl('remove', 'n3');
    expect(code).not.to.equal(0);
    expect(said).to.include('no other node has a running voter of group solo');
    const file = cluster.path('members.json');
    const applyWith = async (...ids: string[]) => {
      writeFileSync(file, JSON.stringify({ members: ids.map((id) => ({ id, address: cluster.members[id] })) }));
      return (await raftctl('apply', file, '--yes')).text;
    };
    expect(await applyWith('n1', 'n2')).to.include('no other node has a running voter of group solo');
    expect(await applyWith('n1', 'n3')).to.include('which change all groups');
    expect(await hostsOf('main', 'all', 'solo')).to.deep.equal(['n1,n2,n3', 'n1,n2,n3', 'n3']);
  });

  it('replaces it wherever it is a member, with the data', async () => {
    // The first replica that the command gives to n4 waits for a group that is created after the command has begun.
    beforeReplica = () => node('n3').createGroup('late', { members: ['n3'] });
    const result = await raftctl('replace', 'n3', '--with', 'n4', '--address', n4);
    expect(result.code, result.text).to.equal(0);
    await cluster.stop('n3');
    expect(await hostsOf('main', 'all', 'pair', 'solo')).to.deep.equal(['n1,n2,n4', 'n1,n2,n4', 'n1,n2', 'n4']);
    expect(await hostsOf('late')).to.deep.equal(['n4']);
    expect(await node('n1').group('solo').read(null)).to.equal(7);
    await until(async () => (await raftctl('status')).code === 0, 'the cluster is healthy');
  });

  it('changes one group with --group, and does not advise to stop the node', async () => {
    expect(await raftctl('remove', 'n2', '--group', 'pair')).to.include({ code: 0 });
    expect(await hostsOf('main', 'pair')).to.deep.equal(['n1,n2,n4', 'n1']);
    await until(async () => (await raftctl('status')).text.includes('call removeGroup'), 'status names the remedy');
    await node('n2').removeGroup('pair');
  });

  it('removes a node that is down from all its groups', async () => {
    await cluster.stop('n2');
    const result = await raftctl('remove', 'n2');
    expect(result.code, result.text).to.equal(0);
    expect(result.text).to.include('n2 does not respond. A group that only n2 has is left out');
    expect(await hostsOf('main', 'all')).to.deep.equal(['n1,n4', 'n1,n4']);
  });
});
