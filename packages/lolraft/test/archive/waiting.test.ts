import { mkdirSync } from 'node:fs';
import { byHand, waitingErrorProblem } from '@lolraft/raft-client/internal';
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
