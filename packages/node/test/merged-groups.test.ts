import { METRICS, type MetricFamily, prometheusText } from '@lolraft/raft-metrics';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { MergedGroups } from '../src/run/merged-groups.js';

describe('the series of many groups', () => {
  function page(count: number) {
    const groups = new Set(['main', ...Array.from({ length: count }, (_, i) => `g${i}`)]);
    const series = (value: (group: string) => number) =>
      [...groups].map((group) => ({ labels: { group }, value: value(group) }));
    const counts = [1, ...METRICS.writeDuration.buckets.map(() => 0)];
    const read = (): MetricFamily[] => [
      { type: 'gauge', metric: METRICS.hasLeader, series: series((group) => Number(group !== 'g7')) },
      { type: 'gauge', metric: METRICS.failed, series: series((group) => Number(['g7', 'g8'].includes(group))) },
      { type: 'counter', metric: METRICS.proposals, series: series(() => 2) },
      { type: 'counter', metric: METRICS.leaderChanges, series: series(() => 1) },
      {
        type: 'histogram',
        metric: METRICS.writeDuration,
        series: series(() => 0).map(({ labels }) => ({ labels, sum: 1, counts })),
      },
    ];
    const source = new MergedGroups({ metrics: [], read }, () => false);
    return { groups, lines: () => prometheusText(source).split('\n') };
  }

  it('stay apart up to the limit', () => {
    expect(page(100).lines()).to.include('lol_raft_has_leader{group="g7"} 0');
  });

  it('show the worst group, and sums that never fall', () => {
    const { groups, lines } = page(1_000);
    const sums = ['lol_raft_proposals_total{group="*"} 2000', 'lol_raft_write_duration_seconds_count{group="*"} 1000'];
    expect(lines()).to.include.members([
      'lol_raft_has_leader{group="main"} 1',
      'lol_raft_has_leader{group="*"} 0',
      'lol_raft_group_failed{group="*"} 1',
      'lol_raft_leader_changes_total{group="*"} 1',
      ...sums,
    ]);
    groups.delete('g7');
    expect(lines()).to.include.members(['lol_raft_has_leader{group="*"} 1', ...sums]);
    expect(lines()).to.have.length(page(101).lines().length);
  });
});
