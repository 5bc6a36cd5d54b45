import { expect } from 'chai';
import { describe, it } from 'mocha';
import { SnapshotStoreError } from '../../../src/model/errors.js';
import { clusterId, groupId, nodeId, storeId } from '../../../src/model/ids.js';
import type { SnapshotTag } from '../../../src/model/state.js';
import { Events, type HostEvents } from '../../../src/node/events.js';
import type { GroupDriver } from '../../../src/node/group/group-driver.js';
import { SnapshotAudit } from '../../../src/node/host/snapshot-audit.js';
import { encodeManifest, partOwnerOf, partTag } from '../../../src/node/snapshots/parts/manifest.js';
import { snapshotExists } from '../../../src/node/snapshots/snapshot-exists.js';
import { drawNonce, snapshotTag } from '../../../src/ports/snapshot-names.js';
import { ManualClock } from '../../support/manual-clock.js';
import { pathOf, TestSnapshots } from '../../support/test-snapshots.js';

const MINUTE = 60_000;
const ownerOf = (group: string) => ({
  cluster: clusterId('c'.repeat(32)),
  group: groupId(group),
  node: nodeId('a'),
  store: storeId('5'.repeat(32)),
});

/** An audit of groups that only have a snapshot. */
function audited(count: number) {
  const [clock, bucket] = [new ManualClock(), new TestSnapshots()];
  const replaced: string[] = [];
  const drivers = new Map(
    Array.from({ length: count }, (_, i) => {
      const owner = ownerOf(`g${i}`);
      const store = (): SnapshotTag => {
        const tag = snapshotTag(owner, { index: 1, term: 1, nonce: drawNonce(Math.random, 'plain') });
        bucket.committed.set(pathOf(tag), Uint8Array.of(1, 2));
        return tag;
      };
      const snapshot = { tag: store() };
      const replace = async (): Promise<void> => {
        replaced.push(owner.group);
        snapshot.tag = store();
      };
      const driver = { consensus: { state: { snapshot } }, comparison: {}, snapshots: { replace } };
      return [owner.group, driver as unknown as GroupDriver];
    }),
  );
  const audit = new SnapshotAudit({ clock, store: bucket.open(), events: new Events<HostEvents>(), drivers });
  audit.start();
  const pass = async (milliseconds: number): Promise<void> => {
    for (let left = milliseconds; left > 0; left -= 3_000) await clock.advance(3_000);
  };
  return { audit, bucket, replaced, pass };
}

describe('the check of recorded snapshots', () => {
  it('sends one request in 3 seconds for a thousand groups, and replaces all once one is missing', async () => {
    const { audit, bucket, replaced, pass } = audited(1_000);
    await pass(MINUTE);
    expect([bucket.calls.filter((call) => call.startsWith('open')).length, replaced]).to.deep.equal([20, []]);
    bucket.committed.clear();
    await pass(3_000);
    await audit.request();
    expect([new Set(replaced).size, replaced.length, audit.problems()]).to.deep.equal([1_000, 1_000, []]);
    audit.stop();
  });

  it('takes no failing store for an empty one, and checks again later', async () => {
    const { audit, bucket, replaced, pass } = audited(1);
    bucket.committed.clear();
    bucket.before = () => Promise.reject(new SnapshotStoreError('unreachable', { retryable: true }));
    await pass(10 * MINUTE);
    expect([bucket.calls.length, replaced, audit.problems()]).to.deep.equal([1, [], []]);
    bucket.before = () => undefined;
    await pass(10 * MINUTE);
    expect(replaced).to.deep.equal(['g0']);
    audit.stop();
  });

  it('notices a missing part', async () => {
    const [bucket, owner] = [new TestSnapshots(), ownerOf('g')];
    const part = { nonce: drawNonce(Math.random, 'plain'), size: 1, checksum: 0, stateBytes: 1 };
    const tag = snapshotTag(owner, { index: 1, term: 1, nonce: drawNonce(Math.random, 'manifest') });
    bucket.committed.set(pathOf(tag), Buffer.concat([...encodeManifest([part])]));
    const exists = () => snapshotExists(bucket.open(), tag, new AbortController().signal);
    expect(await exists()).to.equal(false);
    bucket.committed.set(pathOf(partTag(partOwnerOf(owner), part)), Uint8Array.of(1));
    expect(await exists()).to.equal(true);
  });
});
