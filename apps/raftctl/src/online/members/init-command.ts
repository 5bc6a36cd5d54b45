import { stat } from 'node:fs/promises';
import { EXIT } from '@lolraft/cli';
import { wholeNumber } from '@lolraft/cli/internal';
import { CLUSTER_VERSION, InvalidArgumentError, RaftError } from '@lolraft/raft-core';
import { Command, Option } from 'commander';
import type { Calls, OnlineCall } from '../../command.js';
import { journalOf } from '../sqlite-journal.js';
import { surveyVersions, type Versions } from '../versions/survey-versions.js';
import type { TargetFlags } from './archive-restore.js';
import { ClusterInit, type InitResult } from './cluster-init.js';
import { type BackupStream, ClusterRestore } from './cluster-restore.js';
import { awaitStartingMembers } from './starting-members.js';
import { withPointOptions } from '../../point-options.js';

/** Milliseconds for which an app may block its node while it reads a large backup, as SQLite does for an index. */
const BLOCKED_TIMEOUT = 600_000;

const HELP = `
Start every initial member with an empty data directory and the same members. Then send this command to one of them.
It waits for members that are still starting, and for an archive that they cannot read. Nodes on loopback need no such
command, and wait for it only with --bootstrap manual, or the option bootstrap of an app.
If the cluster exists already, it changes nothing. For this command, --timeout is 30 seconds by default.

A new cluster gets the highest cluster version that all its members support, so older builds cannot join it. To keep
that possible, name their version with --cluster-version: see docs/reference/versions.md.

With --from, the cluster begins with a backup of "raftctl snapshot save", or an app in SQLite with a plain database. The
command sends the file, and ends once its data is served. It fails if another cluster exists. No default timeout
limits the transfer. An archive is a folder or s3://BUCKET/PREFIX: see "raftctl archive". The node replays its log.

A file of "raftctl app export" with pending timers or effects needs --tasks: keep if this cluster replaces the old one,
and drop for a copy, which must not repeat them. --tasks-from takes them from a backup instead. Older nodes refuse
these options, as "not a complete backup": --tasks up to 0.4.0, and --tasks-from up to 0.3.0.

Never run it from a start script: after a loss of all directories it would create an empty cluster, unless the
nodes find a backup of theirs in their archive.
`;

function linesOf({ clusterId, name, created, restored, repeated, leader, members, groups = 0 }: InitResult): string[] {
  const state = created || repeated ? `is created${restored ? ' from a backup' : ''}` : 'exists already';
  const lead = leader === undefined ? 'no leader is known yet: see "raftctl status"' : `${leader} leads`;
  const line = `cluster ${clusterId} ${state}: ${members.join(', ')}; ${lead}`;
  const ofGroups = groups === 0 ? [] : [`${groups} ${groups === 1 ? 'group is' : 'groups are'} restored beside main`];
  const ofName = name === undefined ? [] : [`its name is ${JSON.stringify(name)}`];
  if (created || !restored) return [line, ...ofName, ...ofGroups];
  if (repeated) return [line, ...ofGroups, 'an earlier run has restored it, and any writes since then are kept'];
  return [
    line,
    'it began with a backup earlier, and nothing was restored now. To restore again, start every member with an ' +
      'empty data directory',
    ...ofName,
  ];
}

async function openFile(file: string): Promise<BackupStream> {
  const { readFile, withFileError } = await import('@lolraft/cli/backup/internal');
  const stats = await withFileError(`${file} cannot be read`, stat(file));
  const journal = journalOf(file);
  if (journal !== undefined)
    throw new InvalidArgumentError(
      `${journal} may have changes that ${file} lacks: stop the program that writes, ` +
        `run sqlite3 ${file} ".backup copy.db", and send copy.db`,
    );
  return { read: () => readFile(file), size: stats.isFile() ? stats.size : undefined };
}

interface Flags extends TargetFlags {
  readonly from?: string;
  readonly tasks?: 'keep' | 'drop';
  readonly tasksFrom?: string;
  readonly clusterVersion?: string;
  readonly skipUnreadableArchive?: boolean;
}

function versionLimitOf({ clusterVersion }: Flags): number | undefined {
  if (clusterVersion === undefined) return undefined;
  const limit = wholeNumber(clusterVersion, '--cluster-version');
  if (limit < CLUSTER_VERSION) throw new InvalidArgumentError(`--cluster-version must be at least ${CLUSTER_VERSION}`);
  return limit;
}

/** Reads the versions of the cluster. It exists by now, so a failure causes only a warning. */
async function readVersions(call: OnlineCall): Promise<Versions | undefined> {
  try {
    return await surveyVersions(call);
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    call.terminal.note(`raftctl: warning: the cluster version is not known, because ${error.message}`);
    return undefined;
  }
}

function versionLine({ clusterVersion, highest = 0 }: Versions, limit = Infinity): string {
  const wanted = Math.min(highest, limit);
  const advice = clusterVersion < wanted ? `. All members support ${wanted}: see "raftctl cluster-version raise"` : '';
  return `it has cluster version ${clusterVersion}${advice}`;
}

async function restore(call: OnlineCall<Flags>, from: string): Promise<InitResult> {
  const { at, before, cluster, tasks, tasksFrom } = call.options;
  if (tasks !== undefined) (await import('./tasks-from.js')).refuseArchive(from);
  const restored =
    tasksFrom === undefined ? await (await import('./archive-restore.js')).restoreIfArchive(call, from) : undefined;
  if (restored !== undefined) return restored;
  // The file is opened first, so that a mistyped folder is reported as missing.
  const file = await openFile(from);
  if ((at ?? before ?? cluster) !== undefined)
    throw new InvalidArgumentError(`${from} is no archive, so it has only one state`);
  return await new ClusterRestore(call, await withTaskFlags(from, file, call.options)).run();
}

async function withTaskFlags(from: string, file: BackupStream, { tasks, tasksFrom }: Flags): Promise<BackupStream> {
  if (tasks !== undefined) return await (await import('./tasks-from.js')).addTaskChoice(from, file, tasks);
  return tasksFrom === undefined ? file : await (await import('./tasks-from.js')).addTasks(from, file, tasksFrom);
}

async function init(call: OnlineCall<Flags>): Promise<number> {
  const { from, at, before, cluster, acceptDifferences, migrate } = call.options;
  if (from === undefined && (at ?? before ?? cluster) !== undefined)
    throw new InvalidArgumentError('--at, --before and --cluster need --from, which names the archive');
  if (from === undefined && (acceptDifferences ?? migrate) !== undefined)
    throw new InvalidArgumentError('--accept-differences and --migrate need --from, which names the archive');
  if (from === undefined && call.options.tasksFrom !== undefined)
    throw new InvalidArgumentError('--tasks-from needs --from, which names the plain SQLite database');
  if (from === undefined && call.options.tasks !== undefined)
    throw new InvalidArgumentError('--tasks needs --from, which names the file of "raftctl app export"');
  const maxVersion = versionLimitOf(call.options);
  const request = { skipsUnreadableArchive: call.options.skipUnreadableArchive, maxVersion };
  const deadline = performance.now() + (call.namedTimeout ?? Infinity);
  const result = await (from === undefined ? new ClusterInit(call).run(request) : restore(call, from));
  if ((result.created || result.repeated) && result.leader !== undefined) await awaitStartingMembers(call, deadline);
  // The first leader decides the version.
  const versions = result.leader === undefined ? undefined : await readVersions(call);
  call.show(
    () => [...linesOf(result), ...(versions === undefined ? [] : [versionLine(versions, maxVersion)])],
    () => ({ ...result, clusterVersion: versions?.clusterVersion }),
  );
  if (versions !== undefined && versions.clusterVersion > (maxVersion ?? Infinity))
    throw new RaftError(
      'CLUSTER_VERSION',
      `the cluster had begun with a version above ${maxVersion}, and that never falls. For another one, start empty ` +
        'nodes with the manual bootstrap, and run this again',
    );
  return EXIT.ok;
}

export function initCommand(calls: Calls): Command {
  const from = new Option('--from <file>', 'begin with this backup: a file, a pipe, or an archive');
  from.implies({ keepAliveTimeout: BLOCKED_TIMEOUT });
  return withPointOptions(new Command('init').addOption(from))
    .description('create the cluster of nodes that wait for it, once')
    .addOption(
      new Option(
        '--cluster-version <version>',
        `limit the version of a new cluster, to ${CLUSTER_VERSION} or more (default: the highest that all support)`,
      ).conflicts('from'),
    )
    .addOption(
      new Option(
        '--skip-unreadable-archive',
        'create an empty cluster even if the archive cannot be read, and so may have a backup',
      ).conflicts('from'),
    )
    .addOption(
      new Option('--tasks <choice>', 'with an export: what becomes of its pending timers and effects')
        .choices(['keep', 'drop'])
        .conflicts('tasksFrom'),
    )
    .option(
      '--tasks-from <file>',
      'with a plain database: keep the timers, effects and idempotency keys of this backup',
    )
    .option(
      '--accept-differences',
      'go on if the code gives other results than the cluster had, and list those entries',
    )
    .option('--migrate', 'with --at or --before: let the code of the nodes migrate the restored state')
    .addHelpText('after', HELP)
    .action(calls.online(init, { showsNodes: true }));
}
