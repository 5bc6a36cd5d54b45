// The cluster version of a cluster that `raftctl init` has created. The command raises it after the bootstrap, so that
// a node of any build creates the cluster in the same way.
import { RaftClient } from '@lolraft/raft-client';
import { type NodeStatus, RaftError } from '@lolraft/raft-core';
import { forwarded } from '@lolraft/raft-core/internal';
import { DIRECTORY, ShardClient } from '@lolraft/sharding';
import type { OnlineCall } from '../../command.js';
import { findAllGroups } from '../find-groups.js';
import { hasShards } from '../shards/has-shards.js';
import { supportOf } from '../shards/raise-groups.js';
import type { InitResult } from './cluster-init.js';
import { awaitServing } from './serving-wait.js';

/** Milliseconds for one request, and for all retries. A raise must wait for one that the app has begun itself. */
const RAISE_TIME = 10_000;
const RAISE_COMMAND = '"raftctl cluster-version raise"';

export interface InitVersion {
  /** The lowest version of any group. Undefined if it is not known. */
  readonly clusterVersion?: number;
  /** What the command prints about the version. */
  readonly lines: readonly string[];
}

interface Group {
  readonly name: string;
  call<T>(run: (client: RaftClient) => Promise<T>): Promise<T>;
}

/** Calls `use` with all groups. The directory of shards is last, because its version stands for all hosts. */
async function withGroups<T>(call: OnlineCall, use: (groups: readonly Group[]) => Promise<T>): Promise<T> {
  const connection = forwarded({ ...call.connection, timeout: Math.min(call.connection.timeout, RAISE_TIME) });
  if (await hasShards(connection)) {
    await using shards = new ShardClient(connection);
    const names = Object.keys((await shards.map()).groups).filter((name) => name !== DIRECTORY);
    return await use([...names, DIRECTORY].map((name) => ({ name, call: (run) => shards.inGroup(name, run) })));
  }
  await using client = new RaftClient(connection);
  const { running } = await findAllGroups(client, call.endpoints);
  const names = [...new Set([connection.group, ...running.keys()])];
  return await use(names.map((name) => ({ name, call: (run) => run(client.group(name)) })));
}

/** @throws {RaftError} if a member is not connected, because its build is then unknown. */
function highestOf(statuses: readonly NodeStatus[]): number {
  const members = statuses.flatMap((status) => supportOf(status.group, status));
  const absent = members.find(({ max }) => max === undefined);
  if (absent !== undefined) throw new RaftError('CLUSTER_VERSION', `${absent.id} is not connected`);
  return Math.min(...members.flatMap(({ max }) => max ?? []));
}

async function readVersions(groups: readonly Group[], limit: number): Promise<{ lowest: number; wanted: number }> {
  const statuses = await Promise.all(groups.map((group) => group.call((client) => client.status())));
  return {
    lowest: Math.min(...statuses.map(({ clusterVersion }) => clusterVersion)),
    wanted: Math.min(limit, highestOf(statuses)),
  };
}

async function raise(groups: readonly Group[], limit: number): Promise<InitVersion> {
  const { lowest, wanted } = await readVersions(groups, limit);
  for (const group of groups)
    await group.call(async (client) => {
      if ((await client.status()).clusterVersion < wanted) await client.raiseClusterVersion(wanted);
    });
  const clusterVersion = Math.max(lowest, wanted);
  const consequence = clusterVersion > 1 ? ': older builds, which lack that version, cannot join' : '';
  const lines = [`it has cluster version ${clusterVersion}${consequence}`];
  if (clusterVersion > limit)
    lines.push('its app or another command has raised it beyond --cluster-version: see docs/reference/versions.md');
  return { clusterVersion, lines };
}

/** An interrupted command leaves a cluster that the next one cannot tell from one that must keep its rollback. */
async function describe(groups: readonly Group[], limit: number): Promise<InitVersion> {
  const { lowest, wanted } = await readVersions(groups, limit);
  const advice = `it keeps cluster version ${lowest}. All members support ${wanted}: see ${RAISE_COMMAND}`;
  return { clusterVersion: lowest, lines: lowest < wanted ? [advice] : [] };
}

/**
 * Raises all groups of a new cluster to the highest version that all members support. A restored or existing cluster
 * keeps its version. The cluster serves already, so a failure causes only a warning.
 * @param limit The highest version that the user allows.
 * @param deadline The end of the whole command, as a value of `performance.now()`.
 */
export async function settleVersion(
  call: OnlineCall,
  { created, restored, leader }: InitResult,
  limit: number,
  deadline: number,
): Promise<InitVersion> {
  if (restored) return { lines: [] };
  const giveUp = (reason: string): InitVersion => {
    const warning = created
      ? `the cluster version is not raised, because ${reason}. Once all members run, run ${RAISE_COMMAND}`
      : `the cluster version is not checked, because ${reason}`;
    if (limit > 1) call.terminal.note(`raftctl: warning: ${warning}`);
    return { lines: [] };
  };
  if (leader === undefined) return giveUp('there is no leader');
  const { version, problem = '' } = await awaitServing(
    call.terminal,
    { idleTimeout: RAISE_TIME, deadline },
    async () => {
      try {
        const settled = await withGroups(call, (groups) => (created ? raise : describe)(groups, limit));
        return { isDone: true, members: [], version: settled };
      } catch (error) {
        if (!(error instanceof RaftError)) throw error;
        return { isDone: !created, members: [], problem: error.message };
      }
    },
  );
  return version ?? giveUp(problem);
}
