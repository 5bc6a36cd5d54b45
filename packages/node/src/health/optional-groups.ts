import { groupsText } from '@lolraft/raft-client/internal';
import type { NodeStatus } from '@lolraft/raft-core';
import type { CheckResult } from './check.js';

const RULES: readonly (readonly [name: string, text: string, fails: (status: NodeStatus) => boolean])[] = [
  ['running', 'the replica has failed', ({ failure }) => failure !== undefined],
  ['replica', 'the replicas differ', ({ divergence }) => divergence !== undefined],
  ['leader', 'no leader is known', ({ failure, leader }) => (failure ?? leader) === undefined],
];

/**
 * The checks of the groups without which a node is still ready. All are warnings: every node has the same fault of one
 * group, and a restart or a removal of all nodes would stop the other groups too.
 */
export function optionalGroupResults(statuses: readonly NodeStatus[]): CheckResult[] {
  if (statuses.length === 0) return [];
  return RULES.map(([name, text, fails]) => {
    const groups = statuses.filter(fails).map(({ group }) => group);
    const problem = groups.length === 0 ? undefined : `${text} in ${groupsText(groups)}`;
    return { name: `groups/${name}`, problem, isNote: true };
  });
}
