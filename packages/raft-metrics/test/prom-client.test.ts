import { Registry } from '@prometheus-io/client';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Counter, Registry as OldRegistry } from 'prom-client';
import { CountedMetrics } from '../src/counted-metrics.js';
import { ALL_METRICS } from '../src/index.js';
import { PrometheusMetrics } from '../src/prometheus/index.js';
import { Cluster, payload } from './support/cluster.js';

describe('a registry of prom-client', () => {
  for (const format of ['PROMETHEUS_CONTENT_TYPE', 'OPENMETRICS_CONTENT_TYPE'] as const)
    it(`has the text of its successor until the metrics are detached, with ${format}`, async () => {
      await using cluster = await Cluster.start({ size: 1 });
      const { host } = await cluster.leader();
      using counted = new CountedMetrics(host);
      await host.group('main').write(payload);
      const families = counted.read();
      const source = { metrics: counted.metrics, read: () => families };
      const registry = new Registry();
      registry.setContentType(Registry[format]);
      const old = new OldRegistry();
      old.setContentType(OldRegistry[format] as never);
      using metrics = PrometheusMetrics.attach(source, { registry: old });
      using _new = PrometheusMetrics.attach(source, { registry });
      expect(registry.getMetricsAsArray()).to.have.length(ALL_METRICS.length);
      expect(await registry.metrics())
        .to.equal(await old.metrics())
        .and.include('lol_raft_write_duration_seconds_count');
      const own = new Counter({ name: 'own_total', help: 'Mine.', registers: [old] });
      metrics.detach();
      expect(old.getMetricsAsArray()).to.deep.equal([own]);
    });
});
