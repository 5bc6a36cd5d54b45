import {
  AbortedError,
  AppError,
  DeadlineExceededError,
  DEFAULT_GROUP,
  Events,
  type HostEvents,
  NotLeaderError,
  OverloadedError,
  type RaftError,
  systemClock,
} from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Activity, POINT_MS } from '../../src/status-page/activity.js';

function linesOf(error: RaftError): string[] {
  let now = 0;
  const events = new Events<HostEvents>();
  using activity = new Activity(events, Object.assign(Object.create(systemClock()), { now: () => now }));
  events.emit('readFailed', { group: DEFAULT_GROUP, level: 'local', code: error.code, error });
  now += POINT_MS;
  const lines = activity.charts().flatMap((chart) => chart.lines);
  return lines.filter(({ values }) => values.some(Boolean)).map(({ name }) => name);
}

describe('the chart of calls', () => {
  it('shows as failed only what a client does not send again', () => {
    for (const error of [new AppError('QUERY_FAILED', ''), new DeadlineExceededError('not_applied')])
      expect(linesOf(error)).to.deep.equal(['failed']);
    for (const error of [new AppError('VERSION_PENDING', ''), new OverloadedError('a handover')])
      expect(linesOf(error)).to.deep.equal(['retryable']);
    for (const error of [
      new AppError('SHARD_NOT_HERE', ''),
      new NotLeaderError(undefined),
      new AbortedError('not_applied', ''),
    ])
      expect(linesOf(error)).to.deep.equal([]);
  });
});
