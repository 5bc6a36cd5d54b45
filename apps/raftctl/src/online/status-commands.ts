import { statSync } from 'node:fs';
import { EXIT, readPemFile } from '@lolraft/cli';
import {
  groupStatus,
  healthReport,
  responseToJson,
  STATUS_HELP,
  statusTable,
  statusWarnings,
  table,
} from '@lolraft/cli/internal';
import { DEFAULT_GROUP, type MemberStatus, type NodeStatus } from '@lolraft/raft-core';
import { type Problem, replicationOf, asStated, warningOf, problemToJson } from '@lolraft/raft-client/internal';
import { certificateEnd, expiryWarning } from '@lolraft/transport-kit/internal';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../command.js';
import { configurationOf } from '../membership/configuration.js';
import { declarationOf } from '../membership/declared.js';
import { tolerance } from '../membership/steps.js';
import { isGroupElsewhere } from './find-groups.js';
import { hasShards } from './shards/has-shards.js';
import { surveyNodes, requireResponse } from './nodes.js';
import { groupLines } from './group-table.js';
import { type StatusOfGroups, withOtherGroups } from './other-groups.js';
import { statusOf } from './service-status.js';

const MEMBERS = ['ID', 'ROLE', 'ADDRESS', 'STORE', 'PRIORITY', 'MATCH', 'LAG', 'CONNECTED'];

function memberRow(status: NodeStatus, { id, role, address, store, priority }: MemberStatus): string[] {
  const { match, lag, connected } = replicationOf(status, id);
  const number = (value: number | undefined): string => (value === undefined ? '-' : String(value));
  return [
    id,
    status.leader === id ? `${role}, leader` : role,
    address,
    store?.slice(0, 8) ?? '-',
    String(priority),
    number(match),
    number(lag),
    connected === undefined ? '-' : connected ? 'yes' : 'no',
  ];
}

async function members(call: OnlineCall<{ readonly asFile?: true }>): Promise<number> {
  const { best } = await surveyNodes(call);
  const { membership, leader, id } = best;
  if (best.role !== 'leader') call.terminal.note(`raftctl: no leader responds; this is what ${id} knows`);
  if (call.options.asFile === true) {
    call.terminal.print(declarationOf(best.clusterId, configurationOf(best)));
    return EXIT.ok;
  }
  call.show(
    () => [
      table([MEMBERS, ...membership.members.map((member) => memberRow(best, member))]),
      ...(membership.joint || !membership.committed ? ['a change of membership is under way'] : []),
      ...membership.catchingUp.map(
        (each) => `${each.id} catches up: ${each.matchIndex} of ${each.target}, round ${each.round}`,
      ),
    ],
    () => ({
      cluster: best.clusterId,
      ...membership,
      leader,
      members: membership.members.map((member) => ({ ...member, ...replicationOf(best, member.id) })),
    }),
  );
  return EXIT.ok;
}

/** Drops endpoints that lack the group. That is no failure with shards, or if the group is named. */
async function withoutOtherHosts(call: OnlineCall, found: StatusOfGroups): Promise<StatusOfGroups> {
  const { answers, best } = found.nodes;
  const own = answers.filter((each) => 'status' in each || each.id !== undefined || !isGroupElsewhere(each.error));
  if (best === undefined || own.length === answers.length) return found;
  if (call.namedGroup === undefined && !(await hasShards(call.connection))) return found;
  return groupStatus({ answers: own, best });
}

/** Warns if the caller's own certificate expires. No node knows that certificate. */
function ownCertificateProblems({ options: { tlsCert } }: OnlineCall): Problem[] {
  // A pipe has been read already.
  if (tlsCert === undefined || statSync(tlsCert, { throwIfNoEntry: false })?.isFile() !== true) return [];
  const advice = 'run "raftctl cert create-client NAME" in the folder of ca.key';
  const text = expiryWarning(`your certificate ${tlsCert}`, certificateEnd(readPemFile(tlsCert)), advice);
  return text === undefined ? [] : [warningOf('expiry', text, asStated(text))];
}

async function status(call: OnlineCall<{ readonly strict?: true }>): Promise<number> {
  const own = ownCertificateProblems(call);
  // These warnings come first, because an expired certificate fails the survey.
  for (const { text } of own) call.terminal.note(`raftctl: warning: ${text}`);
  const found = await healthReport(async () => {
    const all = await withOtherGroups(call, await statusOf(call));
    const surveyed = await withoutOtherHosts(call, all);
    return { ...surveyed, problems: [...surveyed.problems, ...own] };
  });
  const { nodes, shards, problems, isHealthy, mayFail, backup = { state: 'unknown' }, backupLine, summary } = found;
  if (shards === undefined && !problems.some(({ kind }) => kind === 'waiting')) requireResponse(nodes);
  const { groups } = found;
  const group = nodes.best?.group;
  const isOneOfSeveral = group !== undefined && (group !== DEFAULT_GROUP || (groups ?? shards) !== undefined);
  call.show(
    () => [
      ...(nodes.answers.length > 0 ? [statusTable(nodes)] : []),
      ...(isOneOfSeveral ? [`the lines above are about group ${group}`] : []),
      ...(groups === undefined ? [] : ['', ...groupLines(groups)]),
      ...(shards === undefined ? [] : ['', ...shards.lines]),
      backupLine,
      summary,
    ],
    () => ({
      healthy: isHealthy,
      mayFail,
      backup,
      problems: problems.map(problemToJson),
      group,
      nodes: nodes.answers.map(responseToJson),
      groups,
      shards: shards?.health,
    }),
  );
  const lines = statusWarnings({ ...found, problems: problems.filter((problem) => !own.includes(problem)) });
  if (call.options.json !== true) for (const line of lines) call.terminal.note(`raftctl: ${line}`);
  return (call.options.strict === true ? problems.length === 0 : isHealthy) ? EXIT.ok : EXIT.failed;
}

async function info(call: OnlineCall): Promise<number> {
  const { best } = await surveyNodes(call);
  const {
    clusterId: cluster,
    group,
    term,
    leader,
    leaderAddress,
    clusterVersion,
    commitIndex,
    membership,
    settings,
  } = best;
  const { index, committed, joint } = membership;
  const count = (role: MemberStatus['role']): number => membership.members.filter((each) => each.role === role).length;
  const voters = count('voter') + count('incoming');
  const isStable = committed && !joint;
  const mayLose = isStable ? tolerance(configurationOf(best)) : undefined;
  const rows: [string, string][] = [
    ['cluster', cluster],
    ['cluster version', String(clusterVersion)],
    ['group', group],
    ['term', String(term)],
    ['leader', leader === undefined ? 'none' : `${leader} at ${leaderAddress ?? '?'}`],
    ['commit index', String(commitIndex)],
    ['configuration', `index ${index}${isStable ? '' : ', a change is under way'}`],
    ['voters', `${voters}${mayLose === undefined ? '' : `, of which ${mayLose} may fail`}`],
    ['learners', String(count('learner'))],
    ['settings', settings.map(({ name, value }) => `${name}=${String(value)}`).join(' ') || 'all defaults'],
  ];
  call.show(
    () => table(rows),
    () => ({
      cluster,
      clusterVersion,
      group,
      term,
      leader,
      leaderAddress,
      commitIndex,
      configuration: { index, committed, joint },
      voters,
      learners: count('learner'),
      build: best.build,
      settings,
      mayFail: mayLose,
    }),
  );
  return EXIT.ok;
}

export function statusCommands(calls: Calls): Command[] {
  return [
    new Command('members')
      .description('show the members, and how much of the log each has')
      .option('--as-file', 'print it as a file for plan and apply')
      .action(calls.online(members, { showsNodes: true })),
    new Command('status')
      .description('show whether the cluster is healthy, how many more nodes may fail, and what to do')
      .option('--strict', 'exit with 1 for a warning too')
      .addHelpText('after', STATUS_HELP)
      .action(calls.online(status, { showsNodes: true })),
    new Command('info')
      .description('show the data of the whole cluster, such as its id')
      .action(calls.online(info, { showsNodes: true, anyGroup: true })),
  ];
}
