import { mkdirSync } from 'node:fs';
import { byHand, phaseOf, waitingErrorProblem } from '@lolraft/raft-client/internal';
import { requestRestore } from '@lolraft/raft-core/internal';
import { MemorySnapshots } from '@lolraft/raft-testkit';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { RaftClient, WsClientTransport } from '../../src/index.js';
import { failure } from '../support/cluster.js';
import { ArchivedCluster } from './support.js';

/** Starts n1, and checks that the status of a client says `why` it waits. */
async function expectWait(cluster: ArchivedCluster, why: string, options: Parameters<ArchivedCluster['start']>[1]) {
  const stop = new AbortController();
  const ended = failure(cluster.start('n1', { ...options, signal: stop.signal }));
  const address = cluster.members['n1']!;
  const client = new RaftClient({ transport: new WsClientTransport(), endpoints: [address] });
  let text = '';
  try {
    await until(
      async () => {
        ({ text } = waitingErrorProblem('n1', byHand(''), await failure(client.status(address))));
        return text.includes(why);
      },
      () => `"${why}" is in "${text}"`,
    );
  } finally {
    stop.abort();
    await client.close();
    expect((await ended).code).to.equal('ABORTED');
  }
}

describe('the status of a waiting node', () => {
  it('names the backup that an empty cluster would replace', async () => {
    await using cluster = await new ArchivedCluster().useMembers('n1');
    await cluster.add(await cluster.start(), 'a');
    await cluster.loseDisks();
    await expectWait(cluster, 'has a backup of this cluster', {});
    await expectWait(cluster, 'has a backup of this cluster', { bootstrap: 'manual' });
    expect(cluster.output).to.not.include('raftctl init --endpoints');
  });

  it('says that it is starting while it receives a backup, and while it stores it', async () => {
    await using cluster = await new ArchivedCluster().useMembers('n1');
    await cluster.add(await cluster.start(), 'a');
    await cluster.loseDisks();
    const [backup] = await cluster.backups();
    const address = cluster.members['n1']!;
    const transport = new WsClientTransport();
    const phases: string[] = [];
    async function observe(): Promise<string> {
      await using client = new RaftClient({ transport, endpoints: [address] });
      return phaseOf({ error: await failure(client.status(address)) });
    }
    const snapshots = new MemorySnapshots();
    const create = snapshots.create.bind(snapshots);
    snapshots.create = async (...args) => {
      snapshots.create = create;
      phases.push(await observe());
      return await create(...args);
    };
    const started = cluster.start('n1', { bootstrap: 'manual', backup: undefined, snapshots });
    await until(async () => (await observe()) === 'waiting', 'n1 waits');
    const connection = await transport.connect(address, {});
    async function* bytes(): AsyncGenerator<Uint8Array> {
      phases.push(await observe());
      yield* cluster.archive.get(backup!.name);
    }
    await requestRestore(connection, {}, bytes()).finally(() => connection.close());
    await (await started).commands.add('b');
    expect(phases).to.deep.equal(['starting', 'starting']);
  });

  it('names the member that restoreIfEmpty waits for', async () => {
    await using cluster = await new ArchivedCluster().useMembers('n1', 'n2');
    mkdirSync(cluster.archive.location);
    await expectWait(cluster, 'n1 cannot ask n2', { backup: { ...cluster.backup, restoreIfEmpty: true } });
  });

  it('names the other cluster at the address of a member', async () => {
    await using cluster = await new ArchivedCluster().useMembers('n1', 'n2');
    await cluster.start('n2', { cluster: 'shop', members: { n2: cluster.members['n2']! }, backup: undefined });
    await expectWait(cluster, 'runs the cluster "shop"', { bootstrap: 'manual', backup: undefined });
  });
});
