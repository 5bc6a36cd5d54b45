import { expect } from 'chai';
import { describe, it } from 'mocha';
import { crc32c } from '../../../src/model/crc32c.js';
import { SnapshotStoreError } from '../../../src/model/errors.js';
import { groupId, nodeId, type NodeId } from '../../../src/model/ids.js';
import { MAX_CHUNK_BYTES, type TransferMessage } from '../../../src/model/messages.js';
import type { SnapshotTag } from '../../../src/model/state.js';
import { Events, type HostEvents } from '../../../src/node/events.js';
import { SnapshotServer } from '../../../src/node/snapshots/transfer/snapshot-server.js';
import type { SnapshotDeps } from '../../../src/node/snapshots/deps.js';
import { ManualClock } from '../../support/manual-clock.js';
import { pathOf, TestSnapshots } from '../../support/test-snapshots.js';

const B = nodeId('b');
const tagOf = (text: string): SnapshotTag => new TextEncoder().encode(text);
const RESOURCE = new Uint8Array(2 * MAX_CHUNK_BYTES + 10).map((_, i) => (i * 13) & 0xff);

function setUp() {
  const bucket = new TestSnapshots();
  const clock = new ManualClock();
  const events = new Events<HostEvents>();
  const sent: { to: NodeId; message: TransferMessage }[] = [];
  const failures: unknown[] = [];
  events.on('snapshotFailed', ({ what, error }) => failures.push(`${what} ${(error as { code: string }).code}`));
  const send = (to: NodeId, message: TransferMessage): void => {
    sent.push({ to, message });
  };
  const deps = {
    group: groupId('main'),
    store: bucket.open(),
    clock,
    events,
    send,
    comparison: {},
  } as unknown as SnapshotDeps;
  const serving = new SnapshotServer(
    deps,
    { holds: (tag) => pathOf(tag).startsWith('own'), pin: () => undefined },
    {
      onReadError: () => undefined,
    },
  );
  bucket.committed.set('own', RESOURCE);
  bucket.committed.set('foreign', RESOURCE);
  const pull = (offset: number, length: number, tag = 'own', from = B): void => {
    serving.pull(from, { type: 'snapshotPull', tag: tagOf(tag), offset, length });
  };
  const takeSent = async (): Promise<string[]> => {
    await clock.settle();
    return sent
      .splice(0)
      .map(({ to, message }) =>
        message.type === 'snapshotChunk'
          ? `${to} ${String(message.offset)}+${String(message.bytes.length)}`
          : `${to} ${message.type}`,
      );
  };
  return { bucket, clock, serving, pull, takeSent, sent, failures };
}

describe('serving a resource', () => {
  it('responds to a pull with the requested bytes and their checksum', async () => {
    const { bucket, pull, clock, sent } = setUp();
    bucket.pieceBytes = 1000;
    for (const [offset, length] of [
      [0, MAX_CHUNK_BYTES],
      [5, 3_500],
      [2 * MAX_CHUNK_BYTES, MAX_CHUNK_BYTES],
    ] as const) {
      pull(offset, length);
      await clock.settle();
      const bytes = RESOURCE.subarray(offset, offset + length);
      const [response] = sent.splice(0);
      expect(response?.to).to.equal(B);
      expect(response?.message).to.deep.include({ type: 'snapshotChunk', offset, checksum: crc32c(bytes) });
      if (response?.message.type === 'snapshotChunk') expect([...response.message.bytes]).to.deep.equal([...bytes]);
    }
    expect(bucket.reading, 'streams left open').to.equal(0);
  });

  it('sends at most one chunk per pull', async () => {
    const { pull, takeSent } = setUp();
    pull(0, 2 ** 40);
    expect(await takeSent()).to.deep.equal([`b 0+${String(MAX_CHUNK_BYTES)}`]);
  });

  it('S4: signals the end of a resource, so that a peer does not pull beyond it forever', async () => {
    const { pull, takeSent, failures } = setUp();
    pull(RESOURCE.length, 100);
    pull(RESOURCE.length + 1, 100);
    pull(2 ** 50, 100);
    expect(await takeSent()).to.deep.equal(['b snapshotGone', 'b snapshotGone', 'b snapshotGone']);
    expect(failures).to.deep.equal([]);
  });

  it('refuses tags that are not its own, and reads nothing for them', async () => {
    const { bucket, pull, takeSent } = setUp();
    pull(0, 100, 'foreign');
    pull(0, 100, '../../etc/passwd');
    pull(0, 100, '');
    expect(await takeSent()).to.deep.equal(['b snapshotGone', 'b snapshotGone', 'b snapshotGone']);
    expect(bucket.calls).to.deep.equal([]);
  });

  it('reports one of its own resources as gone', async () => {
    const { bucket, pull, takeSent, failures } = setUp();
    bucket.committed.delete('own');
    pull(0, 100);
    expect(await takeSent()).to.deep.equal(['b snapshotGone']);
    expect(failures).to.deep.equal(['serve SNAPSHOT_NOT_FOUND']);
  });

  it('does not respond on a transient read error, and keeps serving', async () => {
    const { bucket, pull, takeSent, failures } = setUp();
    bucket.before = () => Promise.reject(new SnapshotStoreError('busy', { retryable: true }));
    pull(0, 100);
    expect(await takeSent()).to.deep.equal([]);
    expect(failures).to.deep.equal(['serve SNAPSHOT_STORE']);
    bucket.before = () => undefined;
    pull(0, 100);
    expect(await takeSent()).to.deep.equal(['b 0+100']);
    expect(bucket.reading).to.equal(0);
  });

  it('S10: bounds its reads and its queued pulls', async () => {
    const { bucket, pull, takeSent, clock } = setUp();
    const reads: (() => void)[] = [];
    bucket.before = (call) => (call === 'read' ? new Promise((resolve) => reads.push(resolve)) : undefined);
    for (let i = 0; i < 1000; i++) pull(i, 1, 'own', nodeId(`n${String(i % 70)}`));
    await clock.settle();
    expect([reads.length, bucket.reading]).to.deep.equal([32, 32]);
    let served = 0;
    for (let read = reads.shift(); read !== undefined; read = reads.shift()) {
      read();
      served += (await takeSent()).length;
    }
    expect(served).to.be.within(200, 300);
  });

  it('S10: does not let one peer crowd out the others', async () => {
    const { bucket, pull, takeSent, clock } = setUp();
    const reads: (() => void)[] = [];
    bucket.before = (call) => (call === 'read' ? new Promise((resolve) => reads.push(resolve)) : undefined);
    for (let i = 0; i < 1000; i++) pull(i, 1);
    pull(0, 1, 'own', nodeId('c'));
    await clock.settle();
    expect(bucket.reading, 'a window of b, and the pull of c').to.equal(9);
    bucket.before = () => undefined;
    for (const read of reads) read();
    const responses = await takeSent();
    expect(responses).to.include('c 0+1');
    expect(responses, 'its own window is served').to.have.length.within(128, 129);
  });

  it('S10: reads once for a pull that is repeated while it is queued', async () => {
    const { bucket, pull, takeSent, clock } = setUp();
    const reads: (() => void)[] = [];
    bucket.before = (call) => (call === 'read' ? new Promise((resolve) => reads.push(resolve)) : undefined);
    pull(0, 10);
    await clock.settle();
    for (let again = 0; again < 5; again++) for (const offset of [10, 20]) pull(offset, 10);
    pull(10, 10, 'own', nodeId('c'));
    bucket.before = () => undefined;
    for (const read of reads) read();
    expect(await takeSent()).to.have.members(['b 0+10', 'b 10+10', 'b 20+10', 'c 10+10']);
  });

  it('sends nothing after it has stopped, even for a read in flight', async () => {
    const { bucket, serving, pull, takeSent, failures } = setUp();
    bucket.before = () => new Promise(() => undefined);
    pull(0, 100);
    pull(100, 100);
    await takeSent();
    serving.stop();
    pull(200, 100);
    expect(await takeSent()).to.deep.equal([]);
    expect([bucket.reading, failures.length]).to.deep.equal([0, 0]);
  });
});
