import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { retryUnavailable, Processes } from './support/processes.js';
import { RecordedWatches } from './support/recorded-watches.js';
import { withEnvironment } from './support/resources.js';

/** Small enough for a node that was away to need a snapshot. */
const SMALL = { KVS_SNAPSHOT_ENTRIES: '50', KVS_SNAPSHOT_TRAILING: '10' };

describe('watches of three processes', function () {
  this.timeout(600_000);
  let restore: () => void;
  beforeEach(() => {
    restore = withEnvironment(SMALL);
  });
  afterEach(() => {
    restore();
  });

  it('lose, repeat and reorder nothing while nodes are killed, paused, restarted and get snapshots', async () => {
    await using processes = await Processes.start();
    const { cluster } = processes;
    await using watches = new RecordedWatches(cluster.transport, cluster.addresses);
    // Clients choose their nodes at random, so several watches are needed to cover all nodes.
    for (let i = 0; i < 6; i++) await watches.watch(`all ${i}`, 'all');
    for (const prefix of ['k1', 'l', 'nothing']) await watches.watch(`prefix ${prefix}`, { prefix });
    await watches.watch('slow', 'all', 100);
    await watches.more(40);

    const leader = await processes.leader();
    await cluster.kill(leader.id);
    await watches.more(80);
    // The entries that the node lacks are compacted, or soon will be, so it needs a snapshot.
    const others = cluster.nodes.filter((node) => node !== leader);
    const { lastIndex } = await processes.status(others[0]!);
    await processes.compacted(others, lastIndex);
    await cluster.launch(leader.id);
    await watches.watch('late', 'all');
    await watches.more(40);

    const paused = await processes.follower();
    paused.process?.kill('SIGSTOP');
    try {
      await watches.more(80);
    } finally {
      paused.process?.kill('SIGCONT');
    }
    await watches.more(20);

    await Promise.all(cluster.nodes.map(({ id }) => cluster.kill(id)));
    await Promise.all(cluster.nodes.map(({ id }) => cluster.launch(id)));
    await cluster.whenLed();
    await watches.more(40);
    expect(await retryUnavailable(() => watches.finish())).to.deep.equal([]);
  });
});
