import fs, { cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { openStorage, STORAGE_NAMES } from '@lolraft/data-directory';
import { formatNamed } from '@lolraft/data-directory/internal';
import { type Entry, EntryBatch, groupId, RaftError, StorageFailedError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { bytes, text } from './support/list-app.js';
import { DAMAGES } from './support/damage.js';
import { type CommandResult, TestCluster, testTerminal } from './support/cluster.js';

interface Verified {
  readonly sound: boolean;
  readonly cluster: string;
  readonly store: string;
  readonly node: string;
  readonly problems: readonly string[];
  readonly groups: readonly {
    readonly group: string;
    readonly firstIndex: number;
    readonly lastIndex: number;
    readonly lastTerm: number;
    readonly snapshotIndex: number;
    readonly term: number;
  }[];
}

interface Dumped {
  readonly group: string;
  readonly index: number;
  readonly kind: string;
  readonly term: number;
  readonly ok: boolean;
  readonly payload?: unknown;
}

for (const storage of STORAGE_NAMES)
  describe(`commands on data directories of storage ${storage}`, function () {
    const damage = DAMAGES[storage];
    const [storeFile] = formatNamed(storage).files;
    let folder = '';
    let cluster: TestCluster;

    beforeEach(async () => {
      folder = await mkdtemp(path.join(tmpdir(), 'lol-raftctl-'));
      cluster = await TestCluster.start(`raftctl ${Math.random()}`, 3, folder, { storage });
    });
    afterEach(async () => {
      await cluster[Symbol.asyncDispose]();
      await rm(folder, { recursive: true });
    });

    async function write(...commands: string[]): Promise<void> {
      await using client = cluster.client();
      for (const command of commands) await client.write(bytes(command));
    }
    async function list(): Promise<string> {
      await using client = cluster.client();
      return text((await client.read(bytes(''))).value);
    }
    /**
     * Waits until all running nodes have applied `index`. A closing client does not wait until the followers have the
     * end of its session.
     */
    const everywhere = async (index: number): Promise<void> =>
      until(() => cluster.running.every((node) => node.group('main').status().appliedIndex >= index), 'all have it');
    const ctl = (...args: string[]): Promise<CommandResult> => cluster.ctl(args);
    const verify = async (id: string): Promise<Verified> =>
      JSON.parse((await ctl('log', 'verify', cluster.directory(id), '--json')).out) as Verified;
    const dump = async (id: string, ...args: string[]): Promise<Dumped[]> =>
      (await ctl('log', 'dump', cluster.directory(id), '--json', ...args)).out
        .split('\n')
        .filter((line) => line !== '')
        .map((line) => JSON.parse(line) as Dumped);

    async function stopAll(): Promise<void> {
      for (const id of [...cluster.nodes.keys()]) await cluster.stop(id);
    }

    describe('log', () => {
      it('dump: shows every entry with its kind and contents', async () => {
        await write('one', 'two', 'three');
        await everywhere((await cluster.leaderStatus()).lastIndex);
        await stopAll();
        const { code, out } = await ctl('log', 'dump', cluster.directory('n1'));
        expect(code).to.equal(0);
        const lines = out.split('\n');
        expect(lines[0]).to.equal('group main:');
        expect(lines[1]).to.match(/^INDEX +TERM +KIND +TIME +BYTES +STATE$/);
        expect(lines[3]).to.match(/^2 +\d+ +no-op +\d+ +52 +ok$/);
        expect(out).to.match(/ configuration .* ok {2}voters n1, n2, n3/);
        const commands = (await dump('n1', '--payload')).filter(({ kind }) => kind === 'command');
        expect(commands.map(({ payload, ok }) => [payload, ok])).to.deep.equal([
          ['one', true],
          ['two', true],
          ['three', true],
        ]);
        const some = await dump('n1', '--from', '2', '--to', '3', '--group', 'main');
        expect(some.map(({ index }) => index)).to.deep.equal([2, 3]);
        const none = await ctl('log', 'dump', cluster.directory('n1'), '--group', 'other');
        expect([none.code, none.err]).to.deep.equal([2, 'raftctl: there is no group other, only main']);
      });

      it('verify: passes an intact directory, and shows the figures for choosing a survivor', async () => {
        await write('one', 'two');
        await cluster.nodes.get('n1')?.group('main').takeSnapshot();
        await everywhere((await cluster.leaderStatus()).lastIndex);
        const { term, clusterId } = await cluster.leaderStatus();
        await stopAll();
        const found = await verify('n1');
        expect(found).to.deep.include({ sound: true, problems: [], cluster: clusterId, node: 'n1' });
        const last = (await dump('n1')).at(-1);
        expect(found.groups[0]).to.include({ group: 'main', lastIndex: last?.index, lastTerm: last?.term });
        // A leader that closes hands over, so that the others may be in a later term, and have no entry of it yet.
        expect(found.groups[0]?.term).to.be.at.least(term);
        expect(found.groups[0]?.snapshotIndex).to.be.greaterThan(0);
        const { code, out } = await ctl('log', 'verify', cluster.directory('n1'));
        expect(code).to.equal(0);
        expect(out.split('\n').at(-1)).to.equal('all of it is sound');
      });

      it('verify: damaged notes, with which the node would not start', async () => {
        await stopAll();
        await writeFile(path.join(cluster.directory('n1'), 'notes'), 'garbage');
        const { code, out } = await ctl('log', 'verify', cluster.directory('n1'));
        expect(code).to.equal(1);
        expect(out).to.include('the notes of the data directory are damaged');
      });

      it('verify: reports all damage', async () => {
        await write('the first command of them all', 'the second command of them all');
        await cluster.nodes.get('n1')?.group('main').takeSnapshot();
        await write('the third command of them all', 'the fourth command of them all');
        await everywhere((await cluster.leaderStatus()).lastIndex);
        await stopAll();
        const directory = cluster.directory('n1');
        // RocksDB checks its write-ahead log as a unit, so a first verify flushes it to a table.
        expect((await ctl('log', 'verify', directory)).code).to.equal(0);
        await damage.change(directory, ['the third', 'the fourth']);
        const snapshots = path.join(directory, 'snapshots');
        for (const name of await readdir(snapshots, { recursive: true }))
          if (/\d+-\d+-/.test(path.basename(name))) await rm(path.join(snapshots, name));
        const result = await ctl('log', 'verify', directory);
        expect(result.code).to.equal(1);
        expect(result.out).to.match(damage.changed);
        expect(result.out.match(/wrong: group main: \d+: entry \d+ fails its checksum/g)).to.have.length(2);
        expect(result.out).to.match(/wrong: group main: the snapshot at \d+ cannot be read/);
        const dumped = await dump('n1', '--payload');
        expect(dumped.filter(({ ok }) => !ok)).to.have.length(2);
      });

      it('rejects the directory of a running node, and paths that are no data directory', async () => {
        const running = await ctl('log', 'verify', cluster.directory('n1'));
        expect(running.code).to.equal(1);
        expect(running.err).to.match(/in use/);
        const none = await ctl('log', 'dump', path.join(folder, 'nothing'));
        expect(none.code).to.equal(1);
        expect(none.err).to.match(/does not exist/);
        expect((await ctl('log', 'skip', folder, '1', '--unchecked', '--yes')).err).to.match(
          /holds no store|is not empty/,
        );
        expect(await readdir(folder)).to.have.members(['n1', 'n2', 'n3']);
      });

      it('skip: a command that the app cannot apply, on every member, and the cluster goes on', async () => {
        await write('one');
        const { clusterId, lastIndex } = await cluster.leaderStatus();
        await everywhere(lastIndex);
        await using client = cluster.client();
        await client.write(bytes('poison'), { timeout: 2_000 }).then(
          () => expect.fail('it was applied'),
          (error: unknown) => expect(error).to.be.instanceOf(RaftError),
        );
        // The last node has no peer left from which to learn that the command is committed.
        const failures = (): string[] => cluster.running.flatMap((node) => node.group('main').status().failure ?? []);
        await until(() => failures().length >= 2, 'a majority has stopped at it');
        const [failure = ''] = failures();
        const [, index = '', checksum = ''] = /at index (\d+) \(checksum (\w+)\)/.exec(failure) ?? [];
        const checked = ['--checksum', checksum];
        await until(
          () => cluster.running.every((node) => node.group('main').status().lastIndex >= Number(index)),
          'all have it',
        );
        await stopAll();

        const refusal = async (id: string, ...args: string[]): Promise<string> => {
          const { code, err } = await ctl('log', 'skip', cluster.directory(id), ...args, '--yes');
          expect(code, err).to.equal(2);
          return err;
        };
        const good = String((await dump('n1')).find(({ kind }) => kind === 'command')?.index);
        for (const id of ['n1', 'n2', 'n3']) {
          expect(await refusal(id, good, ...checked)).to.include('has another checksum');
          expect(await refusal(id, index)).to.match(/has no record.*--checksum.*--unchecked/);
        }
        expect(await refusal('n1', index, '--checksum', '12')).to.include('8 hexadecimal digits');
        const noop = await ctl('log', 'skip', cluster.directory('n1'), '2', ...checked, '--yes');
        expect(noop.code).to.equal(2);
        expect(noop.err).to.match(/entry 2 is a no-op: only a command can be skipped/);
        const prompting = testTerminal(['no']);
        expect(await cluster.ctl(['log', 'skip', cluster.directory('n1'), index, ...checked], prompting)).to.include({
          code: 1,
          out: '',
        });
        expect(prompting.err.join('\n')).to.match(/on EVERY member/);
        expect((await ctl('log', 'skip', cluster.directory('n1'), index, ...checked)).err).to.match(/confirmed.*--yes/);
        const before = await dump('n1', '--payload');
        const record = path.join(cluster.directory('n2'), 'state/main/running-call.json');
        await mkdir(path.dirname(record), { recursive: true });
        await writeFile(record, JSON.stringify([{ cause: 'crashed', code: '', what: 'x', group: 'main', index: 1 }]));
        expect(await refusal('n2', index, '--unchecked')).to.include('skip entry 1 with --group main');

        for (const id of ['n1', 'n2', 'n3']) {
          const { code, out, err } = await ctl('log', 'skip', cluster.directory(id), index, ...checked, '--yes');
          expect(err.includes('has stopped during x, which is not skipped')).to.equal(id === 'n2');
          expect(code, err).to.equal(0);
          expect(out).to.match(/does nothing now; the original, a command of 6 bytes, is in .*skipped-main-\d+\.entry/);
        }
        expect(await readFile(record, 'utf8'), 'the record of another entry').to.include('crashed');
        const backup = await readFile(path.join(cluster.directory('n1'), `skipped-main-${index}.entry`));
        expect(text(EntryBatch.decode(Number(index), new Uint8Array(backup)).payload(Number(index)))).to.equal(
          'poison',
        );
        const after = await dump('n1', '--payload');
        // The client may have sent the command to the next leader, too.
        // A report of the comparison may follow the command, and is cleared too.
        const comparable = (each: Dumped): object => ({
          ...each,
          bytes: 0,
          ...(each.kind === 'no-op' && each.index > Number(index) && { payload: '' }),
        });
        expect(after.map(comparable)).to.deep.equal(
          before.map((each) => ({
            ...comparable(each),
            ...(each.payload === 'poison' ? { kind: 'no-op', session: 0, sequence: 0, payload: '' } : {}),
          })),
        );
        const again = await ctl('log', 'skip', cluster.directory('n1'), index, ...checked, '--yes');
        expect(again.err).to.match(/is a no-op: only a command can be skipped/);

        await Promise.all(['n1', 'n2', 'n3'].map((id) => cluster.resume(id, clusterId)));
        await write('two');
        expect(await list()).to.equal('one two');
        await everywhere((await cluster.leaderStatus()).lastIndex);
      });

      it('skip: the copies of a command that its client has sent again, too', async () => {
        await write('one', 'two', 'three', 'four');
        const { clusterId } = await cluster.leaderStatus();
        await everywhere((await cluster.leaderStatus()).lastIndex);
        await stopAll();
        const commands = (await dump('n1')).filter(({ kind }) => kind === 'command').map(({ index }) => index);
        const [one = 0, , three = 0] = commands;
        const format = formatNamed(storage);
        for (const id of ['n1', 'n2', 'n3']) {
          const directory = cluster.directory(id);
          let first: Entry | undefined;
          const read = format.replaceEntry(directory, groupId('main'), one, (entry) => {
            first = entry;
            throw new Error('only read');
          });
          await read.catch(() => undefined);
          await format.replaceEntry(directory, groupId('main'), three, (entry) => ({
            ...(first ?? entry),
            payload: Buffer.from('one, with a later date'),
          }));
          const { code, out, err } = await ctl('log', 'skip', directory, String(one), '--unchecked', '--yes');
          expect(code, err).to.equal(0);
          expect(out.split('\n').at(-1)).to.equal(`nor do its copies, which its client had sent again: ${three}`);
        }
        const left = (await dump('n1', '--payload')).filter(({ kind }) => kind === 'command');
        expect(left.map(({ payload }) => payload)).to.deep.equal(['two', 'four']);
        await Promise.all(['n1', 'n2', 'n3'].map((id) => cluster.resume(id, clusterId)));
        expect(await list()).to.equal('two four');
      });

      /** Stops the cluster with two commands and their report in the log. `index` is that of the first command. */
      async function stopWithReport() {
        await write('one', 'two');
        const { clusterId, id: leader } = await cluster.leaderStatus();
        // A leader appends a report before it shuts down.
        await cluster.nodes.get(leader)?.shutdown();
        await stopAll();
        const before = await dump(leader, '--payload');
        const index = before.find(({ payload }) => payload === 'one')?.index ?? 0;
        return { clusterId, leader, before, index };
      }

      it('skip: the later reports of the comparison, so that a replay does not differ from them', async () => {
        const { clusterId, leader, before, index } = await stopWithReport();
        for (const id of ['n1', 'n2', 'n3'])
          expect(
            (await ctl('log', 'skip', cluster.directory(id), String(index), '--unchecked', '--yes')).code,
          ).to.equal(0);
        const after = await dump(leader, '--payload');
        const cleared = before.filter(({ kind, payload }, i) => kind === 'no-op' && payload !== after[i]?.payload);
        expect(cleared).to.have.length.above(0);
        await Promise.all(['n1', 'n2', 'n3'].map((id) => cluster.resume(id, clusterId)));
        expect(await list()).to.equal('two');
        await everywhere((await cluster.leaderStatus()).lastIndex);
        for (const node of cluster.nodes.values()) expect(node.group('main').status().divergence).to.equal(undefined);
      });

      it('skip: keeps the command if it is interrupted, and finishes if it is repeated', async () => {
        const { clusterId, leader, index } = await stopWithReport();
        const skip = (id: string): Promise<CommandResult> =>
          ctl('log', 'skip', cluster.directory(id), String(index), '--unchecked', '--yes');
        await writeFile(path.join(cluster.directory(leader), `skipped-main-${index}.entry`), '');

        // Each call fails at its first write after one that has changed an entry.
        const format = formatNamed(storage);
        const replaceEntry = format.replaceEntry.bind(format);
        let hasChanged = false;
        format.replaceEntry = (directory, group, at, replacement) =>
          replaceEntry(directory, group, at, async (entry) => {
            if (hasChanged) throw new StorageFailedError('interrupted');
            const next = await replacement(entry);
            hasChanged = next.payload.length !== entry.payload.length;
            return next;
          });
        let interruptions = 0;
        try {
          for (let result = await skip(leader); result.code !== 0; result = await skip(leader)) {
            expect(result.err).to.include('interrupted');
            expect((await dump(leader, '--payload')).find((each) => each.index === index)?.payload).to.equal('one');
            interruptions++;
            hasChanged = false;
          }
        } finally {
          format.replaceEntry = replaceEntry;
        }
        expect(interruptions).to.be.above(0);
        const backup = await readFile(path.join(cluster.directory(leader), `skipped-main-${index}.entry`));
        expect(text(EntryBatch.decode(index, new Uint8Array(backup)).payload(index))).to.equal('one');

        for (const id of ['n1', 'n2', 'n3']) if (id !== leader) expect((await skip(id)).code).to.equal(0);
        await Promise.all(['n1', 'n2', 'n3'].map((id) => cluster.resume(id, clusterId)));
        expect(await list()).to.equal('two');
        await everywhere((await cluster.leaderStatus()).lastIndex);
        for (const node of cluster.nodes.values()) expect(node.group('main').status().divergence).to.equal(undefined);
      });

      it('skip: changes nothing if the directory of the backup cannot be synced', async function () {
        if (process.platform === 'win32') this.skip();
        await write('one');
        await everywhere((await cluster.leaderStatus()).lastIndex);
        await stopAll();
        const command = (await dump('n1')).find(({ kind }) => kind === 'command');
        const backups = await mkdtemp(path.join(folder, 'backups-'));
        const { open } = fs;
        fs.open = async (file, ...rest) => {
          const handle = await open(file, ...rest);
          if (file === backups) handle.sync = () => Promise.reject(Object.assign(new Error('EIO'), { code: 'EIO' }));
          return handle;
        };
        syncBuiltinESMExports();
        try {
          const flags = ['--unchecked', '--yes', '--backup', path.join(backups, 'entry')];
          expect((await ctl('log', 'skip', cluster.directory('n1'), String(command?.index), ...flags)).code).to.equal(
            1,
          );
        } finally {
          fs.open = open;
          syncBuiltinESMExports();
        }
        expect((await dump('n1')).find(({ index }) => index === command?.index)?.kind).to.equal('command');
      });

      it('skip: changes nothing if the backup cannot be written', async () => {
        await write('one');
        await everywhere((await cluster.leaderStatus()).lastIndex);
        await stopAll();
        const command = (await dump('n1')).find(({ kind }) => kind === 'command');
        const file = path.join(folder, 'backup');
        await writeFile(file, 'something else');
        const result = await ctl(
          'log',
          'skip',
          cluster.directory('n1'),
          String(command?.index),
          '--unchecked',
          '--yes',
          '--backup',
          file,
        );
        expect(result.code).to.equal(1);
        expect(result.err).to.match(/cannot be written, so nothing was changed/);
        expect((await dump('n1')).find(({ index }) => index === command?.index)?.kind).to.equal('command');
        expect(await readFile(file, 'utf8')).to.equal('something else');
      });
    });

    it('convert: a node restarts from the converted directory with its identity, in both directions', async () => {
      await write('one', 'two');
      await cluster.nodes.get('n1')?.group('main').takeSnapshot();
      await write('three');
      const { clusterId } = await cluster.leaderStatus();
      const [other = ''] = STORAGE_NAMES.filter((name) => name !== storage);
      const directory = cluster.directory('n1');
      const running = await ctl('convert', directory, '--to', other);
      expect(running.code).to.equal(1);
      expect(running.err).to.match(/in use/);
      for (const to of [other, storage]) {
        await cluster.stop('n1');
        const before = await dump('n1', '--payload');
        const { code, out, err } = await ctl('convert', directory, '--to', to);
        expect(code, err).to.equal(0);
        expect(out.split('\n').at(-1)).to.equal(
          `${directory} is kept by storage ${to} now. The files of ${to === other ? storage : other} were compared with it, and are removed.`,
        );
        expect((await ctl('convert', directory, '--to', to)).out).to.match(/is kept by storage \w+ already$/);
        expect(await dump('n1', '--payload')).to.deep.equal(before);
        await cluster.resume('n1', clusterId);
        // With n2 stopped, the majority needs n1, whose peers would refuse a store that they do not know.
        await cluster.stop('n2');
        await write(`with ${to}`);
        expect(await list()).to.match(new RegExp(`^one two three.* with ${to}$`));
        await cluster.resume('n2', clusterId);
        await everywhere((await cluster.leaderStatus()).lastIndex);
      }
      const wrong = await ctl('convert', directory, '--to', 'tape');
      expect([wrong.code, wrong.err]).to.deep.equal([2, 'raftctl: to must be one of wal, rocksdb, not "tape"']);
    });

    describe('recover', () => {
      const recoverArgs = (id: string, ...more: string[]): string[] => [
        ...['recover', cluster.directory(id), '--into', path.join(folder, 'recovered'), ...more],
      ];
      interface Recovered {
        readonly cluster: string;
        readonly formerCluster: string;
        readonly store: string;
        readonly groups: readonly {
          readonly lastIndex: number;
          readonly configuration: { readonly removed: string[] };
        }[];
      }

      it('warns, and does nothing without the confirmation phrase', async () => {
        await write('one');
        await stopAll();
        const { code, err, out } = await ctl(...recoverArgs('n1'));
        expect([code, out]).to.deep.equal([2, '']);
        expect(err)
          .to.match(/!! UNSAFE/)
          .and.to.match(/is LOST/)
          .and.to.match(/BECOMES committed/)
          .and.to.match(/--yes-i-know/);
        const prompting = testTerminal(['yes']);
        expect((await cluster.ctl(recoverArgs('n1'), prompting)).code).to.equal(1);
        expect(await readdir(folder)).to.have.members(['n1', 'n2', 'n3']);
        const agreed = testTerminal(['lose data']);
        expect((await cluster.ctl(recoverArgs('n1'), agreed)).code).to.equal(0);
      });

      it('creates a single-node cluster with all data, which old members cannot join', async () => {
        await write('one', 'two', 'three');
        const { commitIndex, clusterId } = await cluster.leaderStatus();
        await everywhere(commitIndex);
        const old = await verifyAfterStop();
        const untouched = await readFile(path.join(cluster.directory('n2'), storeFile), 'utf8');
        const { code, out, err } = await ctl(...recoverArgs('n2', '--yes-i-know', '--json'));
        expect(code, err).to.equal(0);
        const recovered = JSON.parse(out) as Recovered;
        expect(recovered.formerCluster).to.equal(clusterId);
        expect(recovered.cluster)
          .to.match(/^[0-9a-f]{32}$/)
          .and.not.to.equal(clusterId);
        expect(recovered.store).to.not.equal(old.store);
        expect(recovered.groups[0]?.configuration.removed).to.have.members(['n1', 'n3']);
        expect(recovered.groups[0]?.lastIndex).to.equal(old.groups[0]?.lastIndex);
        expect(await readFile(path.join(cluster.directory('n2'), storeFile), 'utf8')).to.equal(untouched);
        expect(await readdir(folder)).to.have.members(['n1', 'n2', 'n3', 'recovered']);
        const result = await ctl('log', 'verify', path.join(folder, 'recovered'));
        expect(result.code, result.out).to.equal(0);

        const node = await cluster.resume('n2', recovered.cluster, path.join(folder, 'recovered'));
        cluster.pointTo('n2');
        expect(await list()).to.equal('one two three');
        await write('four');
        expect(await list()).to.equal('one two three four');
        // A lost member that returns belongs to another cluster, and its id counts as removed.
        await cluster.resume('n1', clusterId);
        expect(node.group('main').configuration.removed).to.include('n1');
        expect(node.group('main').status().peers).to.deep.equal([]);
        // The recovered cluster can grow again.
        await cluster.join('n4');
        expect((await ctl('add', 'n4', 'mem:n4')).code).to.equal(0);
        await write('five');
        await until(() => {
          const status = cluster.nodes.get('n4')?.group('main').status();
          return status !== undefined && status.appliedIndex === node.group('main').status().appliedIndex;
        }, 'the new member has it all');
      });

      async function verifyAfterStop(): Promise<Verified> {
        await stopAll();
        return verify('n2');
      }

      it('carries the snapshot over, and names learners that start empty', async () => {
        await write('one', 'two');
        const { commitIndex, clusterId } = await cluster.leaderStatus();
        await everywhere(commitIndex);
        await cluster.nodes.get('n3')?.group('main').takeSnapshot();
        await write('three');
        await everywhere((await cluster.leaderStatus()).lastIndex);
        await stopAll();
        const members = 'n3=mem:n3,n7=mem:n7';
        const missing = await ctl(...recoverArgs('n3', '--yes-i-know', '--snapshots', path.join(folder, 'none')));
        expect([missing.code, missing.err.split('\n').at(-1)]).to.deep.equal([
          2,
          `raftctl: ${path.join(folder, 'none')} is not a snapshot folder`,
        ]);
        const { code, out, err } = await ctl(...recoverArgs('n3', '--yes-i-know', '--members', members, '--json'));
        expect(code, err).to.equal(0);
        const recovered = JSON.parse(out) as Recovered;
        const directory = path.join(folder, 'recovered');
        const sound = await ctl('log', 'verify', directory);
        expect(sound.code, sound.out).to.equal(0);
        // The new cluster needs nothing from the old directory.
        await rm(cluster.directory('n3'), { recursive: true });
        await cluster.resume('n3', recovered.cluster, directory);
        await cluster.resume('n7', recovered.cluster);
        cluster.pointTo('n3');
        expect(await list()).to.equal('one two three');
        expect((await ctl('promote', 'n7')).code).to.equal(0);
        await cluster.stop('n3');
        expect(recovered.cluster).to.not.equal(clusterId);
        const copied = cluster.nodes.get('n7')?.group('main').status();
        expect(copied?.membership.members.map(({ id, role }) => [id, role])).to.deep.equal([
          ['n3', 'voter'],
          ['n7', 'voter'],
        ]);
      });

      it('commits the uncommitted tail that only the survivor has', async () => {
        await write('one');
        const { leader = '', clusterId } = await cluster.leaderStatus();
        for (const id of ['n1', 'n2', 'n3']) if (id !== leader) await cluster.stop(id);
        const alone = cluster.nodes.get(leader)?.group('main');
        const before = alone?.status().lastIndex ?? 0;
        const lost = alone?.write(bytes('tail')).catch((error: unknown) => error);
        await until(() => (alone?.status().durableIndex ?? 0) > before, 'it is on the disk');
        await stopAll();
        expect(await lost).to.include({ outcome: 'unknown' });
        const { out, code, err } = await ctl(...recoverArgs(leader, '--yes-i-know', '--json'));
        expect(code, err).to.equal(0);
        const recovered = JSON.parse(out) as Recovered;
        expect(recovered.formerCluster).to.equal(clusterId);
        await cluster.resume(leader, recovered.cluster, path.join(folder, 'recovered'));
        cluster.pointTo(leader);
        expect(await list()).to.equal('one tail');
      });

      it('rule 15: applies each command under the settings that it was committed under, once', async () => {
        const { leader = '' } = await cluster.leaderStatus();
        const group = cluster.nodes.get(leader)?.group('main');
        if (group === undefined) throw new Error('there is no leader');
        const { session, index } = await group.session('open');
        // The snapshot must cover the session, so that no configuration entry comes between it and these writes.
        await everywhere(index);
        await cluster.nodes.get('n2')?.group('main').takeSnapshot();
        // These writes run far ahead of what is acknowledged: too far for the session window that is set afterwards.
        for (let sequence = 1; sequence <= 5; sequence++)
          await group.write(bytes(`w${sequence}`), { session, sequence, window: sequence });
        await group.tune(new Map([['group.sessionWindow', 1]]));
        await group.write(bytes('last'));
        const { commitIndex } = group.status();
        await everywhere(commitIndex);
        await stopAll();
        const { out, code, err } = await ctl(...recoverArgs('n2', '--yes-i-know', '--json'));
        expect(code, err).to.equal(0);
        const recovered = JSON.parse(out) as Recovered;
        const node = await cluster.resume('n2', recovered.cluster, path.join(folder, 'recovered'));
        cluster.pointTo('n2');
        expect(await list()).to.equal('w1 w2 w3 w4 w5 last');
        // The session survives: a retry gets its response, and nothing is applied twice.
        expect((await node.group('main').write(bytes('w5'), { session, sequence: 5 })).index).to.be.below(commitIndex);
        expect(await list()).to.equal('w1 w2 w3 w4 w5 last');
        expect(node.group('main').getConfig()).to.deep.include.members([
          {
            ...node
              .group('main')
              .getConfig()
              .find(({ name }) => name === 'group.sessionWindow'),
            value: 1,
          },
        ]);
      });

      it('rule 16: accepts a damaged directory only with --damaged, and names the missing entries', async () => {
        await write('one', 'two');
        const { clusterId } = await cluster.leaderStatus();
        await everywhere((await cluster.leaderStatus()).lastIndex);
        await stopAll();
        // Flushes the entries so far to a table.
        const before = (await verify('n1')).groups[0]?.lastIndex ?? 0;
        await Promise.all(['n1', 'n2', 'n3'].map((id) => cluster.resume(id, clusterId)));
        await write('three');
        await everywhere((await cluster.leaderStatus()).lastIndex);
        await stopAll();
        const last = (await dump('n2')).at(-1)?.index ?? 0;
        const directory = cluster.directory('n1');
        await damage.cutEnd(directory, 'three');
        const files = await readdir(directory, { recursive: true });

        const refused = await ctl(...recoverArgs('n1', '--yes-i-know'));
        expect(refused.code).to.equal(1);
        expect(refused.err).to.match(
          /^!! To only read .* leave its cluster running.*\n!! To replace .*\n!! First: stop every member/,
        );
        expect(refused.err)
          .to.match(new RegExp(`Remove no data directory, neither ${directory}`))
          .and.to.match(damage.refused);
        const { code, out, err } = await ctl(...recoverArgs('n1', '--yes-i-know', '--damaged', '--json'));
        expect(code, err).to.equal(0);
        const recovered = JSON.parse(out) as Recovered & {
          readonly missing: readonly { readonly group: string; readonly from: number; readonly to: number }[];
        };
        const kept = recovered.groups[0]?.lastIndex ?? 0;
        expect(kept).to.be.within(before, last - 1);
        expect(recovered.missing).to.have.length(1);
        expect(recovered.missing[0]).to.include({ group: 'main', from: kept + 1 });
        // If the last index is unknown, the report says that more entries may be missing.
        expect(recovered.missing[0]?.to).to.be.within(
          damage.knowsEnd ? last : kept + 1,
          damage.knowsEnd ? last : last + 1,
        );
        expect(await readdir(folder)).to.have.members(['n1', 'n2', 'n3', 'recovered']);
        expect(await readdir(directory, { recursive: true })).to.include.members(
          files.filter((name) => !/\bdb\b/.test(name)),
        );
        await cluster.resume('n1', recovered.cluster, path.join(folder, 'recovered'));
        cluster.pointTo('n1');
        expect(await list()).to.equal('one two');
      });

      it('rejects invalid input, and leaves no files behind', async () => {
        await write('one');
        await everywhere((await cluster.leaderStatus()).lastIndex);
        await stopAll();
        await cp(cluster.directory('n1'), path.join(folder, 'recovered'), { recursive: true });
        const there = await ctl(...recoverArgs('n1', '--yes-i-know'));
        expect(there.err).to.match(/recovered already exists/);
        await rm(path.join(folder, 'recovered'), { recursive: true });
        for (const [members, why] of [
          ['n4=mem:n4', /n1, whose data directory it is, must be among the members/],
          ['n1=mem:n1,n1=mem:x', /n1 is named twice/],
          ['n1', /members must be id=address/],
          ['n1=mem:1,b c=mem:2', /node id/],
        ] as const) {
          const { code, err } = await ctl(...recoverArgs('n1', '--yes-i-know', '--members', members));
          expect(code, err).to.equal(2);
          expect(err.split('\n').at(-1)).to.match(why);
        }
        const fresh = await openStorage(path.join(folder, 'fresh'), { storage });
        await fresh.close();
        expect(
          (await ctl('recover', path.join(folder, 'fresh'), '--into', path.join(folder, 'x'), '--yes-i-know')).err,
        ).to.match(/was never part of a cluster/);
        expect(await readdir(folder)).to.have.members(['n1', 'n2', 'n3', 'fresh']);
      });
    });
  });
