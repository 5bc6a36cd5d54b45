import { table } from '@lolraft/cli/internal';
import { type GroupRow, groupStatesText } from '@lolraft/raft-client/internal';

const MAX_ROWS = 20;

/** Formats the first groups as a table, with a summary of all. @param groups The least healthy ones come first. */
export function groupLines(groups: readonly GroupRow[]): string[] {
  const rows = groups
    .slice(0, MAX_ROWS)
    .map(({ group, state, leader = '-', members }) => [group, state, leader, members.map(({ id }) => id).join(', ')]);
  const omitted = groups.length > MAX_ROWS ? `; --json lists all, and --group ID shows one` : '';
  return [
    table([['GROUP', 'STATE', 'LEADER', 'MEMBERS'], ...rows]),
    `${groups.length} groups: ${groupStatesText(groups)}${omitted}`,
  ];
}
