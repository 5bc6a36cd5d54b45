import { expect } from 'chai';
import { describe, it } from 'mocha';
import { withBucket } from '../support/bucket.js';
import { LARGE_VALUE, Processes } from '../support/processes.js';
import { bytesServed, bytesWritten, withEnvironment } from '../support/resources.js';

const LARGE_COUNT = 4;

interface CatchUp {
  /** The bytes that the two other nodes wrote to files and sockets meanwhile. */
  readonly written: number | undefined;
  /** The snapshot bytes that the two other nodes report as sent. */
  readonly served: number;
  /** The size of the installed snapshot. */
  readonly size: number;
}

/** A follower is down until the others have compacted their logs, and returns to an idle cluster. */
async function catchUp(): Promise<CatchUp> {
  await using processes = await Processes.start();
  const { cluster, writes } = processes;
  await processes.fill(LARGE_COUNT);
  const away = await processes.follower();
  await cluster.kill(away.id);
  const others = cluster.nodes.filter((node) => node !== away);
  const held = Math.max(...(await Promise.all(others.map(async (node) => (await processes.status(node)).lastIndex))));
  // After large writes, a log preallocates 1 MiB within 33 small ones. That must happen before bytes are counted.
  await writes.many(40, 1);
  for (const node of others) await processes.takeSnapshot(node);
  await processes.compacted(others, held);
  const counts = (): (number | undefined)[] => others.map(({ process }) => bytesWritten(process?.pid));
  const begun = counts();
  await cluster.launch(away.id);
  await processes.caughtUp(away);
  const ended = counts();
  const deltas = ended.map((end, i) => (end ?? NaN) - (begun[i] ?? NaN));
  await processes.check(false);
  const size = Number(/"size":(\d+),"msg":"snapshot installed"/.exec(cluster.log(away.id))?.[1]);
  expect(size, 'it has installed the large state').to.be.above(LARGE_COUNT * LARGE_VALUE.length);
  return {
    written: begun.includes(undefined) ? undefined : deltas.reduce((sum, delta) => sum + delta),
    served: others.reduce((sum, node) => sum + bytesServed(cluster.log(node.id)), 0),
    size,
  };
}

describe('a follower that was away longer than the log is kept', function () {
  this.timeout(300_000);
  const settings = { KVS_SNAPSHOT_TRAILING: '10', KVS_LOG_LEVEL: 'debug' };
  it('reads the snapshot from the bucket that all share, and the leader sends none of it', async () => {
    const restore = withEnvironment(settings);
    try {
      const { served, size, written: sent } = await withBucket(catchUp);
      expect(served).to.equal(0);
      if (sent !== undefined) expect(sent, `of a snapshot of ${size} bytes`).to.be.below(size / 4);
    } finally {
      restore();
    }
  });

  it('gets the snapshot from the leader if each node has its own folder', async () => {
    const restore = withEnvironment(settings);
    try {
      const { served, size, written: sent } = await catchUp();
      expect(served).to.be.at.least(size);
      if (sent !== undefined) expect(sent).to.be.at.least(size);
    } finally {
      restore();
    }
  });
});
