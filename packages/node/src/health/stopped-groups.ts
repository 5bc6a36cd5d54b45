import { groupsText } from '@lolraft/raft-client/internal';
import type { RaftHost } from '@lolraft/raft-core';
import type { MetricSource, ValueDescription } from '@lolraft/raft-metrics';
import type { Check } from './check.js';

const STOPPED: ValueDescription = {
  type: 'gauge',
  name: 'lol_group_stopped',
  help: 'One series with the value 1 for each group that this node stores, but does not run.',
  unit: undefined,
  labels: ['group'],
};

/** Fails while the host stores a group that it does not run. No status request reaches such a group. */
export function stoppedGroupsCheck(host: RaftHost): Check {
  return {
    name: 'groupStopped',
    kind: 'groupStopped',
    severity: 'error',
    problem() {
      const groups = host.stoppedGroups();
      if (groups.length === 0) return undefined;
      return (
        `it stores ${groupsText(groups)}, which it does not run: mend the cause of a failed start in its log. ` +
        'If there is none, restart it with the option groups (in kvs and lock, --groups with all of them), or remove ' +
        'those that it no longer needs'
      );
    },
  };
}

/** `raftctl` finds the stopped groups by this metric. */
export function stoppedGroupsMetrics(host: RaftHost): MetricSource {
  const series = () => host.stoppedGroups().map((group) => ({ labels: { group }, value: 1 }));
  return { metrics: [STOPPED], read: () => [{ type: 'gauge', metric: STOPPED, series: series() }] };
}
