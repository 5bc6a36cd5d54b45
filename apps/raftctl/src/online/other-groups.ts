import { groupStatus } from '@lolraft/cli/internal';
import {
  combineGroups,
  diagnose,
  failsStatus,
  type GroupRow,
  GROUPS_SERVICE,
  type Survey,
  surveyGroups,
  withLeftovers,
} from '@lolraft/raft-client/internal';
import { SURVEY_TIMEOUT_MS } from '@lolraft/raft-core/client/internal';
import type { OnlineCall } from '../command.js';
import { findGroups, respondingEndpoints } from './find-groups.js';
import type { Status } from './service-status.js';

export type StatusOfGroups = Status & {
  /** A row for each group. Set if the nodes have several groups without shards, and none is named. */
  readonly groups?: readonly GroupRow[];
  /** With `groups`: the nodes that store a group, but do not run it. */
  readonly stopped?: ReadonlyMap<string, readonly string[]>;
};

function surveyEach({ client }: OnlineCall, groups: ReadonlyMap<string, readonly string[]>): Promise<Survey[]> {
  return surveyGroups((group, address, timeout) => client.group(group).status(address, { timeout }), groups);
}

/** If the hosts lack the default group, their first group takes its place. */
async function orFirstGroup(call: OnlineCall, found: Status): Promise<Status> {
  if (found.nodes.best !== undefined) return found;
  const { running } = await findGroups(call.client, respondingEndpoints(found.nodes));
  const [first] = await surveyEach(call, new Map([...running].slice(0, 1)));
  return first === undefined ? found : groupStatus(first);
}

/** Adds the findings of all other groups that the nodes have, unless a group is named. */
export async function withOtherGroups(call: OnlineCall, ofDefault: Status): Promise<StatusOfGroups> {
  if (call.namedGroup !== undefined || ofDefault.shards !== undefined) return ofDefault;
  const found = await orFirstGroup(call, ofDefault);
  if (found.nodes.best === undefined) return found;
  const responding = new Set([ofDefault.nodes, found.nodes].flatMap(respondingEndpoints));
  const { running, stopped } = await findGroups(call.client, [...responding]);
  running.delete(found.nodes.best.group);
  if (running.size + stopped.size === 0) return found;
  // A group may have been removed since it was listed.
  const others = (await surveyEach(call, running)).filter(
    (each) => each.best !== undefined || respondingEndpoints(each).length < each.answers.length,
  );
  const { name, method } = GROUPS_SERVICE;
  const diagnoses = await withLeftovers(
    [found.nodes, ...others].map(({ answers }) => diagnose(answers)),
    (node, request) => call.client.call(name, method, request, { node, timeout: SURVEY_TIMEOUT_MS, idempotent: true }),
  );
  const combined = combineGroups(diagnoses, stopped.keys());
  return { ...found, ...combined, stopped, isHealthy: !combined.problems.some(failsStatus) };
}
