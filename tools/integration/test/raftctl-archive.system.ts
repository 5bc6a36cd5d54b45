import { execFile } from 'node:child_process';
import { cpSync, readdirSync, renameSync, rmSync, truncateSync } from 'node:fs';
import path from 'node:path';
import { connectionOf } from '@lolraft/cli';
import { processTerminal } from '@lolraft/cli/internal';
import { KvsClient } from '@lolraft/kvs-client';
import { LockClient } from '@lolraft/lock-client';
import { run } from '@lolraft/raftctl';
import { freePort, LocalCluster, ProcessCluster, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { defineApp, start, Table } from 'lolraft';
import { after, before, describe, it } from 'mocha';
import { bin } from './support/shell.js';

/** A line feed, an escape code, a C1 control, a bidi override and a line separator. */
const CONTROLS = 'a\nb\x1b[2J\x9b\u202e\u2028';
const DATE = String.raw`\d{4}-\S+Z`;

interface Ended {
  readonly code: unknown;
  readonly out: string;
  readonly err: string;
}

/** Runs raftctl, and checks that no output has a control character. */
async function raftctl(args: readonly string[], { closesOutput = false } = {}): Promise<Ended> {
  const ended = await new Promise<Ended>((resolve) => {
    const child = execFile(process.execPath, [bin('raftctl'), ...args], (error, out, err) =>
      resolve({ code: error === null ? 0 : error.code, out, err }),
    );
    if (closesOutput) child.stdout?.destroy();
  });
  expect((ended.out + ended.err).replaceAll('\n', '')).not.to.match(/[\p{Cc}\u202e\u2028]/u);
  return ended;
}

async function succeeds(...args: string[]): Promise<string> {
  const { code, out, err } = await raftctl(args);
  expect(code, err).to.equal(0);
  return out;
}

/** The files of an archive's `backups` or `log`, the oldest first. */
function partsOf(archive: string, kind: string): { file: string; index: number }[] {
  return readdirSync(archive, { recursive: true, encoding: 'utf8' })
    .filter((name) => new RegExp(`^${kind}/.+/`).test(name))
    .map((name) => ({ file: path.join(archive, name), index: Number(path.basename(name).split('-')[1]) }))
    .sort((a, b) => a.index - b.index);
}

const archived = (archive: string, index: number): Promise<unknown> =>
  until(() => partsOf(archive, 'log').some((part) => part.index >= index), `entry ${index} is archived`);

describe('raftctl archive, and init --from an archive', function () {
  this.timeout(120_000);

  describe('of a declared app', () => {
    const app = defineApp({
      privateInputs: false,
      name: 'notes',
      state: () => ({ rows: new Table<number, string>() }),
      commands: { add: ({ rows }, text: string) => void rows.set(rows.size, text) },
      queries: { all: ({ rows }) => [...rows.values()] },
    });
    const TEXTS = ['first', CONTROLS, 'mistake', 'last'];
    const cluster = new LocalCluster();
    let archive = '';
    let commands: { index: number; date: string; name: string; input: string }[] = [];
    let id = '';
    const entry = (n: number) => commands[n]!;
    const copy = (name: string): string => {
      cpSync(archive, cluster.path(name), { recursive: true });
      return cluster.path(name);
    };

    // Each command gets its own segment.
    before(async () => {
      archive = cluster.path('archive');
      const node = cluster.adopt(
        await start({ ...cluster.options('n1'), app, backup: { to: archive, logInterval: 20 } }),
      );
      id = `${node.raft.status().clusterId}-0`;
      await until(() => readdirSync(cluster.folder).includes('archive') && partsOf(archive, 'backups')[0], 'a backup');
      for (const text of TEXTS) {
        await node.commands.add(text);
        await archived(archive, node.raft.status().appliedIndex);
      }
      await cluster.stop('n1');
      const lines = (await succeeds('archive', 'log', archive, '--json', '--grep', 'add "')).trimEnd().split('\n');
      commands = lines.map((line) => JSON.parse(line) as (typeof commands)[number]);
    });
    after(() => cluster[Symbol.asyncDispose]());

    async function restored(name: string, ...flags: string[]): Promise<string[]> {
      const address = `ws://127.0.0.1:${await freePort()}`;
      const options = { ...cluster.options(name), members: { [name]: address } };
      const [node, { code, out, err }] = await Promise.all([
        start({ ...options, app, bootstrap: 'manual' }).then((started) => cluster.adopt(started)),
        raftctl(['--endpoints', address, 'init', ...flags]),
      ]);
      expect(code, err).to.equal(0);
      // The node may not listen yet.
      const lines = err.replace(/^raftctl: waiting: .*\n/gm, '');
      expect(lines).to.match(
        new RegExp(`^raftctl: restoring entry \\d+ of ${DATE} of the cluster ${id}.*\n.* sending`),
      );
      expect(out).to.include('is created from a backup');
      return await node.queries.all();
    }

    it('shows the commands of a period', async () => {
      expect(commands.map(({ name, input }) => [name, input])).to.deep.equal(TEXTS.map((text) => ['add', text]));
      expect(await succeeds('archive', 'log', archive, '--since', entry(1).date, '--until', entry(2).date)).to.equal(
        `${entry(1).index}  ${entry(1).date}  add "a\\nb\\u001b[2J\\u009b\\u202e\\u2028"\n` +
          `${entry(2).index}  ${entry(2).date}  add "mistake"\n`,
      );
    });

    it('ends quietly at a closed pipe', async () => {
      expect(await raftctl(['archive', 'log', archive], { closesOutput: true })).to.include({ code: 0, err: '' });
    });

    it('restores the state before a command, and at a date', async () => {
      expect(await restored('r1', '--from', archive, '--before', `${entry(2).index}`)).to.eql(TEXTS.slice(0, 2));
      expect(await restored('r2', '--from', archive, '--at', entry(2).date)).to.eql(TEXTS.slice(0, 3));
    });

    it('lists each cluster, and needs --cluster for a restore of one', async () => {
      const both = copy('both');
      cpSync(path.join(both, 'backups', id), path.join(both, 'backups', 'other'), { recursive: true });
      const period = `can restore entry \\d+ of ${DATE} to ${partsOf(both, 'log').at(-1)?.index} of ${DATE}`;
      expect(await succeeds('archive', 'ls', both))
        .to.match(
          new RegExp(`^cluster ${id} ."notes", app notes.\n${period}\nBACKUP +ENTRY +BYTES\n${DATE} +\\d+ +\\d+$`, 'm'),
        )
        .and.include('cluster other\n');
      expect(await succeeds('archive', 'log', both))
        .to.match(new RegExp(`^cluster ${id} ."notes", app notes.\n\\d+  `, 'm'))
        .and.include('cluster other\n');
      expect(await succeeds('archive', 'verify', both, '--cluster', id.slice(0, 4)))
        .to.match(/\nnot checked: .* replays the log .*\nall is well with the stored objects\n$/)
        .and.not.include('other');
      expect(await restored('r3', '--from', both, '--cluster', id)).to.deep.equal(TEXTS);
    });

    it('names a damaged segment, shows the commands around it, and restores nothing after it', async () => {
      const damaged = copy('damaged');
      const { file } = partsOf(damaged, 'log').find(({ index }) => index >= entry(2).index)!;
      truncateSync(file, 70);
      const verified = await raftctl(['archive', 'verify', damaged]);
      expect(verified.code).to.equal(1);
      expect(verified.out).to.include(`${path.relative(damaged, file)} is damaged`);
      const [, to = '', gap = ''] = / to (\d+) of .*\ngap: the entries (\d+) to/.exec(verified.out) ?? [];
      expect(Number(to)).to.be.within(entry(1).index, entry(2).index - 1);
      const log = await raftctl(['archive', 'log', damaged]);
      expect(log.code).to.equal(1);
      expect(log.out).to.include('"first"').and.include('"last"').and.not.include('mistake');
      const init = await raftctl(['--endpoints', `ws://127.0.0.1:${await freePort()}`, 'init', '--from', damaged]);
      expect(init.code).to.equal(1);
      expect(init.err).to.include(`restore to before ${gap}`);
    });

    it('does not fail for entries that are pruned while it reads, but for later ones that are missing', async () => {
      const pruned = cluster.path('pruned');
      const backup = { to: pruned, logInterval: 20 };
      const members = { n2: 'ws://127.0.0.1:0' };
      const node = cluster.adopt(await start({ ...cluster.options('n2'), members, app, backup }));
      await until(() => readdirSync(cluster.folder).includes('pruned') && partsOf(pruned, 'backups')[0], 'a backup');
      const indexes: number[] = [];
      // The log has more segments than a reader fetches ahead.
      for (let n = 0; n < 16; n++) {
        await node.commands.add(`text ${n}`);
        indexes.push(node.raft.status().appliedIndex);
        await archived(pruned, indexes[n]!);
      }
      await cluster.stop('n2');
      const segmentOf = (n: number) => partsOf(pruned, 'log').find(({ index }) => index >= indexes[n]!)!;
      const { index: oldest } = segmentOf(12);
      const [lines, notes]: [string[], string[]] = [[], []];
      /** What the leader does once a newer backup has replaced the oldest. */
      const prune = (): void => {
        for (const { file } of partsOf(pruned, 'backups'))
          renameSync(file, file.replace(/-\d+(-\d+-\d+-\w+)$/, `-${oldest}$1`));
        for (const { file, index } of partsOf(pruned, 'log')) if (index <= oldest) rmSync(file);
      };
      const terminal = {
        ...processTerminal,
        print(line: string) {
          if (lines.push(line) === 1) prune();
        },
        note: (line: string) => void notes.push(line),
      };
      expect(await run(['archive', 'log', pruned], { terminal, connect: connectionOf }), notes.join()).to.equal(0);
      expect(notes.join()).to.include(` to ${oldest} have expired`);
      expect(lines.join()).to.include('text 13').and.not.include('text 12');

      rmSync(segmentOf(13).file);
      const { code, err } = await raftctl(['archive', 'log', pruned]);
      expect([code, err.includes('are missing')], err).to.deep.equal([1, true]);
    });

    it('reports a log that ends before a backup as a gap, unless the backup is new', async () => {
      const behind = copy('behind');
      const { file } = partsOf(behind, 'backups')[0]!;
      const { index } = partsOf(behind, 'log').at(-1)!;
      const addBackup = (at: number, date: number): void =>
        cpSync(file, file.replace(/-\d+-\d+(-\d+-\w+)$/, `-${at}-${date}$1`));
      addBackup(index + 20, Date.now());
      expect(await succeeds('archive', 'ls', behind)).not.to.include('gap');
      addBackup(index + 10, Date.now() - 3_600_000);
      expect(await succeeds('archive', 'ls', behind)).to.include(`gap: the entries ${index + 1} to ${index + 9} `);
    });

    it('reports a missing segment as a gap, and a damaged backup', async () => {
      const damaged = copy('gap');
      rmSync(partsOf(damaged, 'log').find(({ index }) => index >= entry(2).index)!.file);
      const { code, out } = await raftctl(['archive', 'verify', damaged, '--json']);
      expect(code).to.equal(1);
      expect(JSON.parse(out))
        .to.deep.nested.include({ ok: false, 'clusters[0].damaged': [] })
        .and.have.nested.property('clusters[0].gaps[0].from');
      truncateSync(partsOf(damaged, 'backups')[0]!.file, 70);
      expect((await raftctl(['archive', 'verify', damaged])).out)
        .to.match(/^backups\/\S+ is damaged: .*\nno backup is intact$/m)
        .and.not.include('can restore');
    });
  });

  /** Starts a server whose archive has its first backup. */
  async function serve(cluster: ProcessCluster, program: string, ...flags: string[]) {
    await cluster.add('n1');
    const archive = path.join(cluster.folder, 'archive');
    await cluster.start('n1', cluster.serveCommand(bin(program), 'n1', '--backup-to', archive, ...flags));
    await until(() => readdirSync(cluster.folder).includes('archive') && partsOf(archive, 'backups')[0], 'a backup');
    return { archive, connection: { transport: new WsClientTransport(), endpoints: cluster.addresses } };
  }

  /** Waits until the archive has all that the server has applied, and returns its commands. */
  async function logOf(cluster: ProcessCluster, archive: string): Promise<string> {
    const status = await succeeds('--endpoints', cluster.addresses.join(), 'status', '--json');
    await archived(archive, Number(/"appliedIndex":(\d+)/.exec(status)?.[1]));
    return await succeeds('archive', 'log', archive);
  }

  it('finds a deletion in the key-value server, and restores the state before it', async () => {
    await using old = new ProcessCluster();
    const { archive, connection } = await serve(old, 'kvs');
    await using writer = new KvsClient(connection);
    await writer.put('users/1', 'Ada');
    await writer.put(CONTROLS, 'x');
    await writer.delete('users/1');
    const log = await logOf(old, archive);
    expect(log).to.include('  put users/1 {"value":"Ada"}\n').and.include('  put a\\u{a}b\\u{1b}[2J');
    const [, index = ''] = /^(\d+) .* delete users\/1$/m.exec(log) ?? [];

    await using cluster = await new ProcessCluster().add('n1');
    await cluster.launch('n1', cluster.serveCommand(bin('kvs'), 'n1', '--bootstrap=manual'));
    await succeeds('--endpoints', cluster.addresses.join(), 'init', '--from', archive, '--before', index);
    await using reader = new KvsClient({ transport: new WsClientTransport(), endpoints: cluster.addresses });
    expect(Buffer.from((await reader.get('users/1'))?.value ?? []).toString()).to.equal('Ada');
  });

  for (const flags of [[], ['--shards=2']])
    it(`creates no empty cluster beside the archive of kvs ${flags.join()}, and restores it`, async () => {
      await using cluster = new ProcessCluster();
      const common = [...flags, '--backup-every=500ms', '--backup-keep=100'];
      const { archive, connection } = await serve(cluster, 'kvs', ...common);
      {
        await using writer = new KvsClient(connection);
        await writer.put('users/1', 'Ada');
      }
      const relaunch = async (wipes: boolean, ...more: string[]): Promise<void> => {
        const { length } = partsOf(archive, 'backups');
        await until(() => partsOf(archive, 'backups').length > length + 1, 'a later backup');
        await cluster.kill('n1');
        if (wipes) cluster.wipe('n1');
        await cluster.launch('n1', cluster.serveCommand(bin('kvs'), 'n1', '--backup-to', archive, ...common, ...more));
      };
      await relaunch(true);
      const init = ['--endpoints', cluster.addresses.join(), 'init'];
      expect((await raftctl(init)).err).to.include('no empty cluster is created');
      await succeeds(...init, '--from', archive);
      await relaunch(false);
      await relaunch(true, '--backup-restore-if-empty=true');
      await until(async () => (await raftctl([...init.slice(0, 2), 'status'])).code === 0, 'a healthy cluster');
      await using reader = new KvsClient(connection);
      expect(Buffer.from((await reader.get('users/1'))?.value ?? []).toString()).to.equal('Ada');
    });

  it('shows the text in the commands of the lock service', async () => {
    await using cluster = new ProcessCluster();
    const { archive, connection } = await serve(cluster, 'lock');
    await using client = new LockClient(connection);
    await client.setQuotas((await client.quotas()).quotas, { namespace: 'billing' });
    expect(await logOf(cluster, archive)).to.match(new RegExp(`^\\d+  ${DATE}  \\(\\d+ bytes\\) billing`, 'm'));
  });

  it('shows only backups for shards', async () => {
    await using cluster = new ProcessCluster();
    const { archive } = await serve(cluster, 'kvs', '--shards=2');
    expect(await succeeds('archive', 'verify', archive)).to.match(new RegExp(`has shards.*\nBACKUP\n${DATE}\n`));
    const { code, err } = await raftctl(['archive', 'log', archive]);
    expect([code, err.includes('shards have no common log')]).to.deep.equal([2, true]);
  });
});
