import { groupId, type RaftError, type RestoreSource, systemClock } from '@lolraft/raft-core';
import { encodeResource, openResource } from '@lolraft/raft-core/internal';
import { MemorySnapshots } from '@lolraft/raft-testkit';
import { MemoryStorage } from '@lolraft/storage-memory';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { before, describe, it } from 'mocha';
import { BACKUP_HEAD, encodeShard } from '../../src/backup/backup-format.js';
import { joinShards } from '../../src/backup/join-shards.js';
import { hostShardedApp } from '../../src/declared/index.js';
import { openShardState } from '../../src/group/shard-snapshot.js';
import {
  type KeyRange,
  type ShardableApp,
  ShardAdmin,
  type ShardClient,
  type ShardHostOptions,
  type ShardMap,
} from '../../src/index.js';
import { saveBackup } from '../../src/backup/save-backup.js';
import { inCents, sharded1 } from '../declared/support/bank.js';
import { DeclaredService } from '../declared/support/service.js';
import { mapApp, mapCodec } from '../support/map-app.js';
import { MapService } from '../support/service.js';

const HOSTS = ['h1', 'h2', 'h3'];
const KEYS = ['apple', 'fig', 'melon', 'pear'];
/** A value larger than a block of the file and the buffers before it, so that a reader can stop within a shard. */
const LARGE = 'x'.repeat(1_000_000);

const sourceOf = (bytes: Uint8Array): RestoreSource =>
  async function* () {
    yield bytes;
  };

async function collect(pieces: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const copies: Uint8Array[] = [];
  for await (const piece of pieces) copies.push(Buffer.from(piece));
  return Buffer.concat(copies);
}

const failureOf = (promise: Promise<unknown>): Promise<RaftError> =>
  promise.then(
    () => expect.fail('it has not failed'),
    (error: unknown) => error as RaftError,
  );

function partsOf(client: ShardClient): ReturnType<typeof saveBackup> {
  return saveBackup(client, { timeout: 60_000, signal: new AbortController().signal, onProgress: () => undefined });
}

/** @param meanwhile is called after the first bytes of the state. */
async function save({ client }: MapService, meanwhile?: () => Promise<unknown>): Promise<Buffer> {
  const pieces: Uint8Array[] = [];
  let pending = meanwhile;
  for await (const { bytes, size } of partsOf(client)) {
    pieces.push(Buffer.from(bytes));
    if (size < 10_000) continue;
    await pending?.();
    pending = undefined;
  }
  return Buffer.concat(pieces);
}

/** What `raftctl snapshot save --group` saves. */
function saveGroup({ client }: MapService, group: string): Promise<Buffer> {
  return client.inGroup(group, async (ofGroup) => {
    const node = await ofGroup.upToDateNode();
    await ofGroup.takeSnapshot(node);
    const pieces: Uint8Array[] = [];
    for await (const { bytes } of ofGroup.readSnapshot(node)) pieces.push(Buffer.from(bytes));
    return Buffer.concat(pieces);
  });
}

/** The keys and values with which a service begins. */
async function restored(file: Uint8Array): Promise<Record<string, string>> {
  const { state } = await openResource(joinShards(sourceOf(file), mapApp)());
  return Object.fromEntries(JSON.parse(String(await collect((await openShardState(state)).app))) as [string, string][]);
}

function adminOf(service: MapService): ShardAdmin {
  return new ShardAdmin(service.connection());
}

/** Waits until the service has shards that begin at exactly these keys. */
function untilSplitAt(service: MapService, ...keys: string[]): Promise<ShardMap> {
  const wanted = ['', ...keys].join();
  return service.untilMap(
    `it is split at ${keys.join()}`,
    ({ shards, moves }) => shards.map(({ from }) => from).join() === wanted && moves.length === 0,
  );
}

describe('the backup of a sharded service', function () {
  this.timeout(120_000);
  const values = { apple: LARGE, fig: 'f', melon: 'm', pear: 'p' };
  let file: Buffer;

  before('take the backup while saved and unsaved keys move', async () => {
    await using service = await new MapService().start();
    await using admin = adminOf(service);
    for (const [key, value] of Object.entries(values)) await service.write({ op: 'put', key, value });
    await admin.split('m');
    file = await save(service, async () => {
      await admin.split('f');
      await admin.merge('m');
      await admin.split('p');
      await service.write({ op: 'put', key: 'fig', value: 'later than its shard' });
    });
  });

  it('has every key once, as of the moment of its shard', async () => {
    expect(await restored(file)).to.deep.equal(values);
  });

  it('bootstraps a service with its boundaries on three hosts, which restart with and without it', async () => {
    const lines: string[] = [];
    const options = { restore: sourceOf(file), cuts: () => ['g'], log: (line: string) => lines.push(line) };
    await using service = await new MapService().start(HOSTS, options);
    await using admin = adminOf(service);
    await untilSplitAt(service, 'g', 'm', 'p');
    // Only the first group shows that there was a backup.
    await admin.move({ from: '', to: 'g' }, HOSTS);
    const hasFirst = (): boolean =>
      service.running.some(({ host }) => host.listGroups().some(({ id }) => id === 'main'));
    await service.until(() => !hasFirst(), 'the first group is removed');
    for (const id of HOSTS) await service.stop(id);
    await Promise.all([service.start(['h1'], options), service.start(['h2', 'h3'])]);
    for (const [key, value] of Object.entries(values)) expect(await service.get(key), key).to.equal(value);
    expect(lines.filter((line) => line.includes('the option restore is not used'))).to.have.length(1);
  });

  it('gives hosts with and without it different clusters', async () => {
    await using service = new MapService();
    const lines: string[] = [];
    const log = (line: string): number => lines.push(line);
    await Promise.all([service.start(['h1', 'h2'], { restore: sourceOf(file), log }), service.start(['h3'], { log })]);
    await service.until(() => lines.some((line) => line.includes('h3 has another cluster id')), 'a host says so');
    const [a, b, c] = HOSTS.map((id) => service.nodes.get(id)?.host.clusterId);
    expect(a).to.equal(b).and.not.equal(c);
  });

  for (const hasSurvivor of [true, false])
    it(`is no data for a recovery ${hasSurvivor ? 'with' : 'without'} a surviving replica`, async () => {
      const options = { restore: sourceOf(file), policy: { automatic: false }, log: () => undefined };
      await using service = await new MapService().start(HOSTS, options);
      const cluster = { id: service.nodes.get('h1')?.host.clusterId ?? '' };
      await service.start(['h4'], { ...options, restore: undefined, cluster });
      await using admin = new ShardAdmin(service.connection('h1', 'h4'));
      await service.untilMap('has h4', ({ id, hosts }) => id !== undefined && hosts['h4']?.store !== undefined);
      await untilSplitAt(service, 'm', 'p');
      for (const range of [{ from: 'm', to: 'p' }, { from: 'p' }]) await admin.move(range, ['h4']);
      await service.write({ op: 'put', key: 'fig', value: 'new' });
      const mainOf = (id: string) => service.nodes.get(id)?.host.groups.get(groupId('main'));
      await service.until(
        () => new Set(HOSTS.map((id) => mainOf(id)?.status().lastIndex)).size === 1,
        'all have the write',
      );
      for (const id of hasSurvivor ? ['h2', 'h3'] : HOSTS) await service.stop(id);
      // h2 has lost its disk, and is started by its first command.
      await service.start(['h2'], { ...options, storage: new MemoryStorage(), snapshots: new MemorySnapshots() });
      expect(mainOf('h2')?.status().lastIndex).to.be.above(0);
      if (hasSurvivor) {
        await admin.recover({ hosts: ['h2', 'h3'] });
        expect(await service.get('fig')).to.equal('new');
        return;
      }
      const lost = { hosts: ['h1', 'h3'] };
      expect((await admin.recover(lost)).unavailable).to.deep.equal([{ group: 'main', hasSurvivor: false }]);
      const { missing } = await admin.recover({ ...lost, allowEmpty: true });
      expect(missing).to.deep.equal([{ from: '', to: 'm', group: 'main' }]);
      expect((await service.get('fig')) ?? null).to.equal(null);
    });

  it('lets an initial member be renewed after a lost disk, with the backup or with the cluster id', async () => {
    const lines: string[] = [];
    const log = (line: string): number => lines.push(line);
    const logged = (text: string) => service.until(() => lines.some((line) => line.includes(text)), text);
    await using service = await new MapService().start(HOSTS, { restore: sourceOf(file), cuts: () => ['g'] });
    await using admin = adminOf(service);
    const before = await untilSplitAt(service, 'g', 'm', 'p');
    // An automatic repair could renew the member before its group refuses the new store.
    await service.untilMap('it has a policy', ({ policy }) => policy !== undefined);
    await admin.configure({ automatic: false });
    await service.write({ op: 'put', key: 'fig', value: 'new' });
    const id = service.nodes.get('h1')?.host.clusterId ?? '';
    const loseDisk = async (options: Partial<ShardHostOptions>): Promise<void> => {
      await service.stop('h3');
      lines.length = 0;
      await service.start(['h3'], { storage: new MemoryStorage(), log, ...options });
    };

    await loseDisk({});
    await logged(`initial: 'existing' and cluster: { id: '${id}' }`);
    expect((await service.client.map()).hosts.h3).to.deep.equal(before.hosts.h3);

    await loseDisk({ restore: sourceOf(file) });
    await logged('group main has stopped');
    await admin.renew('h3', { timeout: 60_000 });
    const query = mapCodec.query.encode({ key: 'fig' });
    const local = await service.nodes.get('h3')?.host.group('main').read(query);
    expect(local && mapCodec.answer.decode(local.value)).to.equal('new');

    await loseDisk({ initial: 'existing', cluster: { id } });
    await admin.renew('h3', { timeout: 60_000 });
    await service.stop('h1');
    await service.start(['h1'], { initial: 'existing', cluster: { id } });
    await service.stop('h2');
    expect([await service.get('fig'), await service.get('pear')]).to.deep.equal(['new', 'p']);
  });

  it('may be the snapshot of one group only if that has all keys', async () => {
    await using old = await new MapService().start();
    await using oldAdmin = adminOf(old);
    for (const key of KEYS) await old.write({ op: 'put', key, value: key });
    const neverSplit = await saveGroup(old, 'main');
    await oldAdmin.split('m');
    await using service = new MapService();
    for (const group of Object.keys((await old.client.map()).groups)) {
      const { code, message } = await failureOf(
        service.start(['h1'], { restore: sourceOf(await saveGroup(old, group)) }),
      );
      expect(code).to.equal('INVALID_ARGUMENT');
      expect(message).to.include(`group ${group} alone`).and.include('without --group');
    }
    await oldAdmin.merge('m');
    const { shards } = await old.untilMap('it is merged', (map) => map.shards.length === 1 && map.moves.length === 0);
    const merged = await saveGroup(old, shards[0]?.group ?? '');
    for (const bytes of [neverSplit, merged]) expect(await restored(bytes)).to.have.all.keys(KEYS);
    await service.start(HOSTS, { restore: sourceOf(merged), cuts: () => ['g'] });
    await service.untilMap('it is cut', (map) => map.shards.length === 2 && map.moves.length === 0);
    for (const key of KEYS) expect(await service.get(key)).to.equal(key);
  });

  it('is refused if it is truncated, damaged or of another app, and the storage stays usable', async () => {
    const damaged = Buffer.from(file).fill(0, 5_000, 5_001);
    await using service = new MapService();
    for (const bytes of [file.subarray(0, 3), file.subarray(0, 5_000), file.subarray(0, -1), damaged])
      expect((await failureOf(service.start(['h1'], { restore: sourceOf(bytes) }))).code).to.equal('CORRUPTION');
    const other = service.start(['h1'], { restore: sourceOf(file), app: hostShardedApp(sharded1) });
    expect((await failureOf(other)).message).to.include('this app cannot read the keys from ""');
    await service.start(HOSTS, { restore: sourceOf(file) });
    expect(await service.get('pear')).to.equal('p');
  });

  it('goes on if the host that sends a shard stops, and ends if its reader does', async () => {
    await using service = await new MapService().start();
    const large = Object.fromEntries(Array.from('abcdefgh', (key) => [key, LARGE]));
    for (const [key, value] of Object.entries(large)) await service.write({ op: 'put', key, value });
    const sender = await service.client.inGroup('main', async (client) => (await client.status()).id);
    const bytes = await save(service, () => service.stop(sender));
    expect(bytes.length, 'with the first attempt').to.be.above(8.1 * LARGE.length);
    expect(await restored(bytes)).to.deep.equal(large);
    const parts = partsOf(service.client);
    await parts.next();
    expect((await parts.return()).done).to.equal(true);
  });

  describe('with correct checksums', () => {
    async function fileOf(...shards: (readonly [KeyRange, time: number])[]): Promise<Buffer> {
      const { header, close } = await openResource(sourceOf(file)());
      await close();
      async function* state(): AsyncGenerator<Uint8Array, void> {
        yield BACKUP_HEAD;
        for (const [range, time] of shards)
          yield* encodeShard({ header: { ...header, time }, range, state: sourceOf(Buffer.from('[]'))() });
      }
      return collect(encodeResource({ ...header, time: 5 }, [], state()));
    }

    it('is refused if keys are missing, or come twice', async () => {
      const first = [{ from: '', to: 'm' }, 0] as const;
      for (const others of [[], [[{ from: 'n' }, 0]], [[{ from: 'a' }, 0]]] as const)
        expect((await failureOf(restored(await fileOf(first, ...others)))).code).to.equal('CORRUPTION');
    });

    it('gives the app the log time of each shard, and all pieces of the common state', async () => {
      const calls: unknown[] = [];
      const app = (): ShardableApp => ({
        ...mapApp(),
        importKeys: ({ from }, _, { time, exportTime }) => calls.push([from, time, exportTime]),
        exportCommon: (from) => ({ bytes: Buffer.from(`from "${from}"`), next: from === '' ? 'b' : undefined }),
        importCommon: (bytes) => calls.push(String(bytes)),
      });
      await collect(joinShards(sourceOf(await fileOf([{ from: '', to: 'm' }, 5], [{ from: 'm' }, 70])), app)());
      expect(calls).to.deep.equal([['', 5, 5], 'from ""', 'from "b"', ['m', 5, 70], 'from ""', 'from "b"']);
    });
  });

  it('keeps the rows, timers and effects of a declared app, also for a build that migrates them', async () => {
    await using old = await new DeclaredService().deploy(sharded1);
    const writer = old.connect(sharded1);
    await old.admin.split('m');
    for (const owner of KEYS) {
      await writer.commands.deposit({ owner, amount: 10 });
      await writer.commands.send({ owner, id: 1 });
    }
    const timer = await writer.commands.promise({ owner: 'pear', delay: 3_600_000 });
    const restore = sourceOf(await save(old.service));

    const mailed = new Set<string>();
    await using cluster = new DeclaredService(systemClock());
    for (const id of HOSTS) {
      const app = hostShardedApp(sharded1);
      app.handle('mail', ({ owner }) => void mailed.add(owner));
      await cluster.service.start([id], { app, restore, cuts: () => ['g'] });
    }
    const client = cluster.connect(sharded1);
    await until(() => mailed.size === KEYS.length, 'all effects have run');
    for (const owner of KEYS) expect(await client.queries.balance(owner)).to.equal(10);
    expect(await client.commands.cancel({ owner: 'pear', timer })).to.equal(true);

    const next = inCents();
    await using upgraded = new DeclaredService(systemClock());
    for (const id of HOSTS)
      await upgraded.service.start([id], { app: hostShardedApp(next, { log: () => undefined }), restore });
    expect(await upgraded.connect(next).queries.balance('pear')).to.equal(1_000);
  });
});
