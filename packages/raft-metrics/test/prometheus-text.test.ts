import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Registry } from '@prometheus-io/client';
import { type MetricFamily, prometheusText } from '../src/index.js';
import { PrometheusMetrics } from '../src/prometheus/index.js';

describe('metrics as text', () => {
  it('have the lines that the Prometheus client gives', async () => {
    const about = { unit: undefined, help: 'A \\ and a\nline.', labels: ['peer'] };
    const labels = { peer: 'a"b\\c\n' };
    const families: MetricFamily[] = [
      { type: 'counter', metric: { ...about, type: 'counter', name: 'sent_total' }, series: [{ labels, value: 3 }] },
      { type: 'gauge', metric: { ...about, type: 'gauge', name: 'lag' }, series: [{ labels: {}, value: Infinity }] },
      {
        type: 'histogram',
        metric: { ...about, type: 'histogram', name: 'wait_seconds', buckets: [0.5, 1] },
        series: [{ labels, sum: 4.25, counts: [1, 0, 2] }],
      },
    ];
    const source = { metrics: families.map(({ metric }) => metric), read: () => families };
    const registry = new Registry();
    using _ = PrometheusMetrics.attach(source, { registry });
    expect(prometheusText(source)).to.equal((await registry.metrics()).replaceAll('\n\n', '\n'));
  });
});
