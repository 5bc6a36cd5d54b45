import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { listBackups, listHistories } from '@lolraft/node/internal';
import { FsArchive } from '@lolraft/snapshot-fs';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { pino } from 'pino';
import { MAX_RESTORE_INDEX, RESTORE_GAP } from '../../src/backup/restore-source.js';
import { saveFile } from '../../src/backup/snapshot-file.js';
import type { NodeApp } from '../../src/serve/index.js';
import { findFreePorts } from '../../src/local/ports.js';
import { checkSettings, serve, type Server } from '../../src/node.js';
import { firstDrop, PotApp, readPot } from '../support/pot-app.js';
import { PLAIN } from '../support/plain-app.js';

/** An app whose nodes store their data on disk, so that the restored state survives a restart. */
const POT: NodeApp<{ readonly colour: string }> = {
  ...PLAIN,
  backup: { read: readPot },
  compose: () => ({
    group: () => ({ app: new PotApp() }),
    barrier: (group, options) => group.read(new Uint8Array(), options),
  }),
};

describe('a cluster that is restored from a file', function () {
  let folder = '';
  let file = '';
  /** The index of the snapshot in the file. */
  let taken = 0;
  let servers: Server[] = [];

  const start = async (
    name: string,
    overrides: Readonly<Record<string, unknown>> = {},
    app: typeof POT = POT,
  ): Promise<Server> => {
    const settings = checkSettings(app, {
      id: 'n1',
      members: 'n1=ws://127.0.0.1:7001',
      listen: '127.0.0.1:0',
      dataDir: path.join(folder, name),
      clusterToken: name,
      ...overrides,
    });
    const server = await serve(
      app,
      settings,
      pino({ level: 'warn' }, { write: (line) => void warnings.push(line) }),
      new AbortController().signal,
    );
    servers.push(server);
    await until(() => server.host.status()[0]?.role === 'leader', 'it leads');
    return server;
  };
  const warnings: string[] = [];
  const write = (server: Server): Promise<{ readonly index: number; readonly value: Uint8Array }> =>
    server.host.group('main').write(Uint8Array.of(7));

  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-restore-'));
    file = path.join(folder, 'backup.pot');
    const old = await start('old');
    for (let n = 0; n < 3; n++) await write(old);
    const group = old.host.group('main');
    taken = (await group.takeSnapshot()).index;
    await saveFile(file, group.readSnapshot(new AbortController().signal), readPot, false, () => undefined);
  });
  afterEach(async () => {
    for (const server of servers.splice(0)) await server.close();
    servers = [];
    rmSync(folder, { recursive: true, force: true });
  });

  /** An app that places its groups, and creates none. */
  const PLACING: typeof POT = {
    ...POT,
    compose: async (settings) => ({ ...(await POT.compose(settings)), placedGroup: () => ({ app: new PotApp() }) }),
  };

  /** Starts n1 without waiting for a leader, and stops it. @returns its cluster, or why it was refused. */
  async function clusterOf(
    app: typeof POT,
    name: string,
    overrides: Readonly<Record<string, unknown>>,
  ): Promise<string> {
    const first = await findFreePorts(3);
    const members = [1, 2, 3].map((n) => `n${n}=ws://127.0.0.1:${first + n - 1}`).join();
    const settings = checkSettings(app, {
      id: 'n1',
      members,
      dataDir: path.join(folder, name),
      drainDelay: '0',
      ...overrides,
    });
    try {
      const server = await serve(app, settings, pino({ level: 'silent' }), new AbortController().signal);
      await server.close();
      return server.host.clusterId;
    } catch (error) {
      return String(error);
    }
  }

  it('explains what to do if a node was first started without the file', async () => {
    await clusterOf(POT, 'n1', {});
    expect(await clusterOf(POT, 'n1', { restore: file })).to.include('It has no data: delete it');
  });

  it('has an id that depends on the file also with placed groups, and keeps it', async () => {
    const restored = await clusterOf(PLACING, 'with', { restore: file, restoreIndex: 100 });
    expect(restored).to.match(/^[0-9a-f]{32}$/);
    expect(await clusterOf(PLACING, 'without', {})).not.to.equal(restored);
    expect(await clusterOf(PLACING, 'with', { restore: file, restoreIndex: 100 })).to.equal(restored);
  });

  it('leaves the directory of a node with placed groups unbound if the file is refused', async () => {
    const wrong = path.join(folder, 'empty');
    writeFileSync(wrong, '');
    const alone = { members: 'n1=ws://127.0.0.1:7001', listen: '127.0.0.1:0' };
    for (const [name, overrides] of Object.entries({ alone, three: {} })) {
      expect(await clusterOf(PLACING, name, { ...overrides, restore: wrong })).to.include(
        `${wrong} is not a readable backup`,
      );
      expect(await clusterOf(PLACING, name, { ...overrides, clusterToken: 'other' })).to.match(/^[0-9a-f]{32}$/);
    }
  });

  it('begins far above any index of the old cluster, also after a restart', async () => {
    const first = await start('new', { restore: file });
    const { index, value } = await write(first);
    expect([...value]).to.deep.equal([4]);
    expect(index).to.be.above(taken + RESTORE_GAP);
    await first.close();
    const again = await write(await start('new', { restore: file }));
    expect([...again.value]).to.deep.equal([5]);
    expect(again.index)
      .to.be.above(index)
      .and.below(index + 10);
  });

  it('replays an archive in parts of its own, and keeps a configured index', async () => {
    const archive = new FsArchive(path.join(folder, 'archive'));
    mkdirSync(archive.location);
    const lost = await start('lost', { backupTo: archive.location });
    await until(async () => (await listBackups(archive)).length > 0, 'a backup');
    const last = await write(lost);
    await until(async () => (await listHistories(archive))[0]!.end.index >= last.index, 'the upload');
    await lost.close();
    const directories = new Set<string>();
    const compose: typeof POT.compose = (settings) => {
      directories.add(settings.dataDir);
      return POT.compose(settings);
    };
    const listen = `127.0.0.1:${await findFreePorts(1)}`;
    const own = { members: `n1=ws://${listen}`, listen, bootstrap: 'manual', restoreIndex: 5000 };
    const backup = { backupTo: archive.location, backupRestoreIfEmpty: 'true' };
    const { index, value } = await write(await start('new', { ...own, ...backup }, { ...PLAIN, compose }));
    expect([...value]).to.deep.equal([2]);
    expect(index).to.be.within(5000, 5010);
    expect(directories.size).to.equal(2);
  });

  it('starts again without the option', async () => {
    await (await start('new', { restore: file })).close();
    expect([...(await write(await start('new'))).value]).to.deep.equal([4]);
  });

  it('warns if the directory has a cluster already, and says whether that was restored', async () => {
    await (await start('new', { restore: file })).close();
    await start('new', { restore: file });
    expect(warnings.join()).to.include('is not read').and.not.include('NOT restored');
    await (await start('empty')).close();
    await start('empty', { restore: file });
    expect(warnings.splice(0).join()).to.include('NOT restored');
  });

  it('accepts a node that joins with the command line of a restore, and does not read the file', async () => {
    const own = `127.0.0.1:${await findFreePorts(1)}`;
    const { host } = await start('new', { restore: file, members: `n1=ws://${own}`, listen: own });
    const members = 'n1=ws://127.0.0.1:7001,n2=ws://127.0.0.1:7002';
    const overrides = { id: 'n2', members, join: host.address, restore: `${file}.missing`, bootstrap: 'manual' };
    expect(checkSettings(POT, overrides)).to.deep.include({
      listen: '127.0.0.1:7002',
      members: [],
      initial: 'existing',
    });
    const settings = checkSettings(POT, { ...overrides, listen: '127.0.0.1:0', dataDir: path.join(folder, 'n2') });
    const log = pino({ level: 'warn' }, { write: (line) => void warnings.push(line) });
    const joined = await serve(POT, settings, log, new AbortController().signal);
    servers.push(joined);
    expect(joined.host.clusterId).to.equal(host.clusterId);
    expect(warnings.splice(0).join()).to.include('.missing is not used');
  });

  it('begins at the configured index, which cannot precede the snapshot', async () => {
    const explicit = await write(await start('told', { restore: file, restoreIndex: '5000' }));
    expect(explicit.index).to.be.above(5000).and.below(5010);
    const exact = await write(await start('exact', { restore: file, restoreIndex: taken }));
    expect(exact.index)
      .to.be.above(taken)
      .and.below(taken + 10);
    const early = await start('early', { restore: file, restoreIndex: taken - 1 }).catch((error: unknown) => error);
    expect(early).to.include({ code: 'INVALID_ARGUMENT' });
    const last = await write(await start('last', { restore: file, restoreIndex: MAX_RESTORE_INDEX }));
    expect(last.index).to.be.above(MAX_RESTORE_INDEX);
    expect(() => checkSettings(POT, { id: 'n1', members: 'n1=ws://localhost:1', restoreIndex: 9 })).to.throw(
      /restoreIndex needs restore/,
    );
    const tooFar = { id: 'n1', members: 'n1=ws://x:1', restore: file, restoreIndex: MAX_RESTORE_INDEX + 1 };
    expect(() => checkSettings(POT, tooFar)).to.throw(/restoreIndex/);
  });

  it('has an id that depends on the index, so initial members with different ones do not connect', async () => {
    const ids = [];
    for (const restoreIndex of [7000, 7001]) {
      const { host } = await start(`n${restoreIndex}`, { restore: file, restoreIndex, clusterToken: 'same' });
      ids.push(host.clusterId);
    }
    expect(new Set(ids)).to.have.lengthOf(2);
  });

  it('begins with the state as the app transforms it', async () => {
    const app = { ...POT, backup: { read: readPot, restored: firstDrop } };
    const { value } = await write(await start('first', { restore: file }, app));
    expect([...value]).to.deep.equal([2]);
  });
});
