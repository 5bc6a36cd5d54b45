import { EXIT } from '@lolraft/cli';
import { RaftError, UnavailableError } from '@lolraft/raft-core';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../command.js';
import { awaitArchivedLog, hasArchivedLog } from './archived-log.js';
import { eraseAt, prepareLeaders, type Remains } from './erasure.js';
import { forNodes } from './node-replicas.js';
import { SNAPSHOT_TIMEOUT_MS } from './nodes.js';

interface NodeResult {
  readonly id: string;
  readonly erased: boolean;
  /** Why the node has not compacted. */
  readonly error?: string;
  readonly remains?: Remains | undefined;
}

function describe({ id, erased, error, remains }: NodeResult): string {
  if (remains !== undefined) return `${id}: compacted, but NOT ERASED: ${remains.reason}`;
  return `${id}: ${error ?? (erased ? 'compacted and erased' : 'compacted')}`;
}

interface CompactFlags {
  readonly erase: boolean;
  readonly acceptGap?: true;
}

/** @throws {UnavailableError} if the archive lacks entries that a compaction would drop. */
async function requireArchivedLog(call: OnlineCall): Promise<void> {
  const why = await awaitArchivedLog(call);
  if (why !== undefined)
    throw new UnavailableError(
      `no log was dropped, because the archive may lack entries, and a restart would then leave a gap in it: ${why}. ` +
        'Solve that, or wait longer with --timeout, or pass --accept-gap',
      'not_applied',
    );
}

async function compact(call: OnlineCall, { erase: erases, acceptGap }: CompactFlags): Promise<number> {
  if (erases)
    call.terminal.note('raftctl: waiting until clients have acknowledged their responses, for about a minute');
  const resultOfLeader = erases ? await prepareLeaders(call) : undefined;
  const guardsArchive = acceptGap !== true && (await hasArchivedLog(call));
  if (guardsArchive) await requireArchivedLog(call);
  const nodes = await forNodes(call, undefined, async (id, atNode, groups, host): Promise<NodeResult> => {
    const results: (Remains | undefined)[] = [];
    try {
      if (groups.length > 0)
        await atNode(async (client, address) => {
          const status = await client.status(address);
          const prepared = resultOfLeader?.(status.group);
          const result =
            erases && prepared?.isFailure !== true ? await eraseAt(call, client, address, 'replica') : prepared;
          // Unlike an erasure, a compaction of the log needs no leader.
          if (!erases || result?.isFailure === true)
            await client.compactLog(address, { timeout: call.namedTimeout ?? SNAPSHOT_TIMEOUT_MS });
          results.push(result, prepared);
          return [];
        });
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      return { id, erased: false, error: error.message };
    }
    // The host is erased last, because the groups of a host share the files of its log.
    if (erases) results.push(await eraseAt(call, call.client, host, 'host'));
    const remains = results.find((each) => each?.isFailure) ?? results.find((each) => each !== undefined);
    return { id, erased: erases && remains === undefined, remains };
  });
  // The nodes have also dropped the entries that came after the first wait.
  const archiveProblem = guardsArchive ? await awaitArchivedLog(call) : undefined;
  const notErased = erases ? nodes.filter(({ erased }) => !erased).map(({ id }) => id) : [];
  const isComplete = nodes.every(({ error }) => error === undefined);
  call.show(
    () => [
      ...nodes.map(describe),
      ...(notErased.length === 0
        ? []
        : [
            `deleted data may remain on ${notErased.join(', ')}: remove the cause, and repeat the command. ` +
              'If you only want to drop the log, pass --no-erase',
          ]),
      ...(archiveProblem === undefined
        ? []
        : [`restart no node until "raftctl status" shows a current backup, or it may get a gap: ${archiveProblem}`]),
    ],
    () => ({ nodes, archiveProblem }),
  );
  const hasFailed = !isComplete || archiveProblem !== undefined || notErased.length > 0;
  return hasFailed ? EXIT.failed : EXIT.ok;
}

export function compactCommand(calls: Calls): Command {
  const command = new Command('compact')
    .description('make each node drop its log and erase deleted data, also its backup for a rollback to 0.4.0')
    .option('--no-erase', 'only take a snapshot and drop the log, which is faster and pauses no calls')
    .option('--accept-gap', 'do not wait until the archive has the log; a restart may then leave a gap in it');
  return command.action(calls.online((call: OnlineCall) => compact(call, command.opts<CompactFlags>())));
}
