import { lockErrorCode } from '@lolraft/lock-client/internal';
import { changeSnapshot, type RestoreSource } from '@lolraft/raft-core';
import { RESTORE_GAP } from '@lolraft/cli/serve/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { LOCK_BACKUP } from '../../src/node-app.js';
import { Cluster, type Node, sessionOf } from './support/cluster.js';

/** A backup of the leader's applied state, as `lock serve --restore` would read it from a file. */
async function backupOf(cluster: Cluster, { group }: Node): Promise<RestoreSource> {
  await cluster.done(group.takeSnapshot(), 'the snapshot', 60_000);
  const pieces: Uint8Array[] = [];
  const reading = (async () => {
    for await (const { bytes } of group.readSnapshot(new AbortController().signal)) pieces.push(bytes.slice());
  })();
  await cluster.done(reading, 'reading it', 60_000);
  async function* read(all: readonly Uint8Array[]): AsyncGenerator<Uint8Array, void, undefined> {
    yield* all;
  }
  // The change loads a module, for which the virtual clock would not wait.
  const changed: Uint8Array[] = [];
  const change = { index: (taken: number) => taken + RESTORE_GAP, state: LOCK_BACKUP.restored! };
  for await (const piece of changeSnapshot(read(pieces), change)) changed.push(Uint8Array.from(piece));
  return () => read(changed);
}

describe('a restored lock service', () => {
  it('grants tokens above all tokens of the old cluster, even those after the backup, and drops old sessions', async () => {
    let source: RestoreSource;
    let newest = 0;
    {
      await using old = await Cluster.start(1);
      const leader = await old.leader();
      await old.open(leader, 1);
      await old.open(leader, 2);
      const { token: first } = await old.done(old.acquire(leader, 1, 1, 'a'));
      const queued = await old.done(old.acquire(leader, 2, 1, 'a', { queue: true }));
      expect(queued.position).to.equal(1);
      source = await backupOf(old, leader);
      // After the backup, the holder releases the lock and the next waiter gets a newer token.
      await old.request(leader, 'Release', { session: sessionOf(1), request: 1 });
      const { token: second } = await old.done(old.acquire(leader, 2, 1, 'a'));
      newest = second ?? 0;
      expect(newest).to.be.above(first ?? Infinity);
      for (let n = 0; n < 50; n++) await old.open(leader, 100 + n);
    }

    await using restored = await Cluster.start(3, { restore: source });
    const leader = await restored.leader();
    expect(leader.app.store.trees.sessions.size).to.equal(0);
    // Sessions from before and after the backup are all reported as gone, and never regain their holds.
    expect(await restored.keep(leader, 1, 2, 149)).to.deep.equal([0, 0, 0]);
    for (const n of [1, 2]) {
      const error = await restored.fails(restored.acquire(leader, n, 2, 'a'));
      expect(lockErrorCode(error)).to.equal('SESSION_GONE');
    }
    await restored.open(leader, 3);
    const { token } = await restored.done(restored.acquire(leader, 3, 1, 'a'));
    expect(token).to.be.above(newest).and.above(RESTORE_GAP);
    expect(await restored.request(leader, 'Check', { name: 'a', token: newest })).to.include({
      current: false,
      newest: token,
    });
    await restored.clock.until(
      () => restored.running.every(({ app }) => app.digest() === leader.app.digest()),
      'all have the same state',
    );
  });
});
