import path from 'node:path';
import { LockClient } from '@lolraft/lock-client';
import { listBackups } from '@lolraft/node/internal';
import { FsArchive } from '@lolraft/snapshot-fs';
import { ProcessCluster, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { PROGRAM } from '../support/program.js';

describe('lock serve --backup-to', () => {
  it('archives its log, from which a new cluster has no old holder and grants higher tokens', async () => {
    await using old = await new ProcessCluster().add('n1');
    await using restored = await new ProcessCluster().add('m1');
    const clientOf = ({ addresses: endpoints }: ProcessCluster): LockClient =>
      new LockClient({ transport: new WsClientTransport(), endpoints, ttl: 600_000, timeout: 60_000 });
    const archive = new FsArchive(path.join(old.folder, 'archive'));
    await old.start('n1', old.serveCommand(PROGRAM, 'n1', '--backup-to', archive.location));
    await until(async () => (await listBackups(archive)).length > 0, 'the first backup');
    await using holder = clientOf(old);
    const { token } = await holder.acquire('a');
    // A leader stores its last entries when it shuts down.
    await old.terminate('n1');
    old.wipe('n1');
    // It waits two seconds for the lost cluster, and its disposal awaits that.
    void holder.close();

    await restored.start('m1', restored.serveCommand(PROGRAM, 'm1', '--restore', archive.location));
    const [, entry] = /restoring entry (\d+) /.exec(restored.log('m1')) ?? [];
    expect(Number(entry), 'the replay includes the grant').to.be.at.least(token);
    expect(token).to.be.above((await listBackups(archive))[0]!.index);
    await using client = clientOf(restored);
    expect(await client.check('a', token)).to.include({ isCurrent: false });
    expect((await client.acquire('a')).token).to.be.above(token);
  });
});
