// Scenarios of a declared app with a log of calls, each with an archive. See `fixtures/programs/tally.mjs`.
import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { until } from '@lolraft/tool-process-kit';
import { archiveOf, awaitArchive, startArchiving, verifyArchive } from './archives.js';
import { type Cluster, MEMBERS } from './cluster.js';
import { listShards } from './list-shards.js';
import type { Scenario } from './scenario.js';
import { marker, tally, type TallyVariant } from './services.js';
import { takeSnapshots } from './snapshots.js';
import { isReport, jsonLines, type StoredEntry, storedLog } from './stored-log.js';

const IDS = MEMBERS.map(({ id }) => id);
const logsOf = (cluster: Cluster, group?: string): Promise<StoredEntry[][]> =>
  Promise.all(IDS.map((id) => storedLog(cluster, id, group)));

/** The common part: the service writes an archive, and has snapshots before its last writes. */
function archived(name: string, ...variant: TallyVariant): Scenario {
  const service = tally(...variant);
  return {
    name: variant.includes('sqlite') ? `${name}-sqlite` : name,
    service: {
      ...service,
      start: (cluster, options) => startArchiving(cluster, service, { 'backup-log-interval': '50ms', ...options }),
    },
    arrange: (cluster) => takeSnapshots(cluster, service),
    archive: { restore: (cluster, archive) => service.start(cluster, { restore: archive }) },
  };
}

/** All three logs end at different entries. The longest ends with a command that was never committed. */
function killedInTail(...variant: TallyVariant): Scenario {
  const scenario = archived('killed-in-tail', ...variant);
  const { service } = scenario;
  const hasComparedCommands = (log: readonly StoredEntry[]): boolean =>
    log.some(({ app }, i) => app?.name === 'add' && log.slice(i).some(isReport));
  return {
    ...scenario,
    async arrange(cluster) {
      await takeSnapshots(cluster, service);
      await service.write(cluster);
      // Only the log of a stopped node can be read. n3 stays down, and misses the last writes.
      await until(async () => {
        await cluster.servers.kill('n3');
        if (hasComparedCommands(await storedLog(cluster, 'n3'))) return true;
        await cluster.servers.start('n3');
        return false;
      }, 'the log has a report');
    },
    async stop(cluster) {
      const follower = (await cluster.statuses()).find(({ role }) => role !== 'leader')?.id ?? '';
      await cluster.run('tally.mjs', ['cut', String(cluster.servers.node(follower).process?.pid), ...variant]);
      await cluster.kill();
    },
    async inspect(cluster) {
      const logs = await logsOf(cluster);
      assert.equal(new Set(logs.map((log) => log.at(-1)?.index)).size, 3);
      const notes = logs.flat().flatMap(({ app, index }) => (app?.name === 'note' ? index : []));
      assert.equal(notes.filter((index) => index === Math.max(...notes)).length, 1, 'one log has the last note');
      assert(logs.every(hasComparedCommands));
    },
    check: {
      title: 'applies the retry of its uncommitted command once',
      async run(cluster) {
        assert.equal(await cluster.run('tally.mjs', ['retry', ...variant]), 'committed uncommitted\n');
      },
    },
  };
}

/** Commands are paused for version 2, whose migration has begun. */
function killedInPause(...more: TallyVariant): Scenario {
  const variant: TallyVariant = ['versions', ...more];
  const scenario = archived('killed-in-pause', ...variant);
  const { service } = scenario;
  const isPaused = (log: readonly Pick<StoredEntry, 'app'>[]): boolean => {
    const types = log.map(({ app }) => app?.operation?.type);
    return types.includes('pause') && !types.includes('upgrade') && !types.includes('resume');
  };
  const archivedLog = async (cluster: Cluster): Promise<Pick<StoredEntry, 'app'>[]> => {
    const output = await cluster.run('raftctl', ['archive', 'log', archiveOf(cluster), '--json']);
    return jsonLines<NonNullable<StoredEntry['app']>>(output).map((app) => ({ app }));
  };
  // SQLite's migration blocks the leader, which then uploads nothing.
  const isPauseArchived = async (cluster: Cluster): Promise<boolean> =>
    more.includes('sqlite') || isPaused(await archivedLog(cluster));
  return {
    ...scenario,
    async create(cluster) {
      writeFileSync(marker(cluster), '');
      await service.start(cluster);
    },
    async stop(cluster) {
      await cluster.kill();
      rmSync(marker(cluster));
      writeFileSync(cluster.file('hold'), '');
      // A node that is held in its migration may never get ready.
      for (const id of IDS) await cluster.servers.launch(id);
      await until(() => existsSync(cluster.file('held')), 'a migration has begun');
      await until(() => isPauseArchived(cluster), 'the archive has the pause');
      await cluster.kill();
    },
    async inspect(cluster) {
      assert((await logsOf(cluster)).filter(isPaused).length >= 2, 'the pause is committed, and has not ended');
      assert(await isPauseArchived(cluster));
    },
    check: {
      title: 'migrates each row once',
      async run(cluster) {
        await cluster.run('tally.mjs', ['migrated', ...variant]);
      },
    },
  };
}

/** A split is in its phase `switch`: the map cannot cancel it any more, and still names the source. */
function killedInMove(): Scenario {
  const scenario = archived('killed-in-move', 'shards');
  const SWITCH = '"phase":"switch"';
  /** Counts the phases `switch` directly in the log files, because `raftctl log dump` takes longer than the phase. */
  const switchesIn = (folder: string): number =>
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && entry.name.endsWith('.log'))
      .map(({ parentPath, name }) => readFileSync(path.join(parentPath, name), 'latin1').split(SWITCH).length - 1)
      .reduce((sum, count) => sum + count, 0);
  const isSwitching = (log: readonly StoredEntry[]): boolean => {
    const steps = log.flatMap(({ payload }) =>
      typeof payload === 'string' && payload.includes('"phase"') ? payload : [],
    );
    return steps.at(-1)?.includes(SWITCH) === true;
  };
  return {
    ...scenario,
    async stop(cluster) {
      const folders = cluster.servers.nodes.map(({ dataDir }) => dataDir);
      const switches = (): number[] => folders.map(switchesIn);
      const before = switches();
      const killInSwitch = async (): Promise<void> => {
        await until(() => switches().filter((count, i) => count !== before[i]).length >= 2, 'the switch is committed');
        await cluster.kill();
      };
      const split = cluster.run('raftctl', ['shards', 'split', 'm', '--timeout', '15s']);
      await Promise.all([killInSwitch(), assert.rejects(split, { code: 1 })]);
    },
    async inspect(cluster) {
      assert((await logsOf(cluster, 'directory')).filter(isSwitching).length >= 2, 'the move is in its switch');
    },
    check: {
      title: 'completes the move',
      async run(cluster) {
        await until(async () => {
          const output = await listShards(cluster, '--json');
          const { shards, moves } = JSON.parse(output) as { shards: unknown[]; moves: unknown[] };
          return shards.length === 2 && moves.length === 0;
        }, 'the move has ended');
      },
    },
  };
}

/** A command was not deterministic, so each replica has a state of its own. */
function killedInDispute(): Scenario {
  const scenario = archived('killed-in-dispute', 'random');
  const drawn = async (cluster: Cluster): Promise<string[]> =>
    (await cluster.run('tally.mjs', ['drawn', 'random'])).trimEnd().split('\n');
  const recorded = (cluster: Cluster): string[] => readFileSync(cluster.file('drawn'), 'utf8').split('\n');
  return {
    ...scenario,
    async stop(cluster) {
      await cluster.run('raftctl', ['app', 'command', 'draw']);
      const index = await cluster.commitIndex();
      await until(
        async () => (await cluster.statuses()).every((each) => each.divergence && each.snapshotIndex >= index),
        'each replica has raised the alarm, and has saved its state',
      );
      writeFileSync(cluster.file('drawn'), (await drawn(cluster)).join('\n'));
      assert.equal(new Set(recorded(cluster)).size, 3);
      await awaitArchive(cluster, scenario.service);
      await cluster.kill();
    },
    hasDispute: true,
    check: {
      title: 'gives all replicas the state of one',
      async run(cluster) {
        await until(async () => new Set(await drawn(cluster)).size === 1, 'the replicas are equal');
        assert(recorded(cluster).includes((await drawn(cluster))[0] ?? ''));
        await until(async () => (await cluster.statuses()).every((each) => !each.divergence), 'the alarm has ended');
      },
    },
  };
}

/** The app replicated changes, and was restored with code that logs calls. Its archive has both histories. */
function backToCalls(...variant: TallyVariant): Scenario {
  const scenario = archived('back-to-calls', ...variant);
  const { service } = scenario;
  const modeOf = (cluster: Cluster): Promise<string> => cluster.run('tally.mjs', ['mode', ...variant]);
  return {
    ...scenario,
    async create(cluster) {
      writeFileSync(cluster.file('changes'), '');
      await service.start(cluster);
    },
    async arrange(cluster) {
      assert.equal(await modeOf(cluster), 'changes\n');
      const contents = await service.contents(cluster);
      await awaitArchive(cluster, service);
      await cluster.stop();
      for (const id of IDS) cluster.servers.wipe(id);
      rmSync(cluster.file('changes'));
      await service.start(cluster, { restore: archiveOf(cluster) });
      assert.equal(await service.contents(cluster), contents);
      assert.equal(await modeOf(cluster), 'calls\n');
    },
    async inspect(cluster) {
      const { clusters } = await verifyArchive(cluster);
      const parents = clusters.map(({ parent }) => parent);
      assert.deepEqual(parents, [undefined, clusters[0]?.id]);
    },
    check: {
      title: 'logs changes again',
      async run(cluster) {
        assert.equal(await modeOf(cluster), 'changes\n');
      },
    },
  };
}

export const TALLY_SCENARIOS: readonly Scenario[] = [
  killedInTail(),
  killedInTail('sqlite'),
  killedInPause(),
  killedInPause('sqlite'),
  killedInMove(),
  killedInDispute(),
  backToCalls(),
  backToCalls('sqlite'),
];
