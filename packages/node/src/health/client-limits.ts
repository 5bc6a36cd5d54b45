// The limits that a node reaches by a growing number of clients. An app's own limits have the same kind of problem.
import type { RaftHost } from '@lolraft/raft-core';
import type { MetricSource, ValueDescription } from '@lolraft/raft-metrics';
import type { Check } from './check.js';

const USED: ValueDescription = {
  type: 'gauge',
  name: 'lol_client_limit_used_ratio',
  help: 'The used part of the connections of this node, and of the sessions of its fullest group. It warns from 0.8 on.',
  unit: undefined,
  labels: ['limit'],
};
const WARNING_FRACTION = 0.8;
const ADVICE = {
  connections: 'raise maxConnections of the transport',
  sessions: 'raise group.maxSessions with "raftctl tune"',
} as const;

export function clientLimitsCheck(host: RaftHost): Check {
  const failing = () => host.clientUsage().filter(({ used, limit }) => used >= WARNING_FRACTION * limit);
  return {
    name: 'clients',
    kind: 'limit',
    get severity() {
      return failing().some(({ used, limit }) => used >= limit) ? 'error' : 'warning';
    },
    // The text has no exact use, because a node logs each new text of a problem.
    problem() {
      const texts = failing().map(({ name, used, limit }) => {
        const state = used >= limit ? 'reached, so new ones are refused' : 'near';
        return `the limit of ${limit} ${name} of clients is ${state}: share and close clients, or ${ADVICE[name]}`;
      });
      return texts.length === 0 ? undefined : texts.join('; ');
    },
  };
}

export function clientLimitsMetrics(host: RaftHost): MetricSource {
  const series = () =>
    host.clientUsage().map(({ name, used, limit }) => ({ labels: { limit: name }, value: used / limit }));
  return { metrics: [USED], read: () => [{ type: 'gauge', metric: USED, series: series() }] };
}
