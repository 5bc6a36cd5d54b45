import { expect } from 'chai';
import { before, describe, it } from 'mocha';
import { Registry as OldRegistry } from 'prom-client';
import { CountedMetrics } from '../src/counted-metrics.js';
import { ALL_METRICS } from '../src/index.js';
import { PrometheusMetrics } from '../src/prometheus/index.js';
import { Cluster, payload } from './support/cluster.js';

describe('a registry of @prometheus-io/client', () => {
  before(function () {
    if (Number.parseInt(process.versions.node, 10) >= 22) return;
    console.log('      skipped: @prometheus-io/client needs Node 22');
    this.skip();
  });

  for (const format of ['PROMETHEUS_CONTENT_TYPE', 'OPENMETRICS_CONTENT_TYPE'] as const)
    it(`has the text of prom-client until the metrics are detached, with ${format}`, async () => {
      const { Counter, Registry } = await import('@prometheus-io/client');
      await using cluster = await Cluster.start({ size: 1 });
      const { host } = await cluster.leader();
      using counted = new CountedMetrics(host);
      await host.group('main').write(payload);
      const families = counted.read();
      const source = { metrics: counted.metrics, read: () => families };
      const registry = new Registry(Registry[format]);
      const old = new OldRegistry();
      old.setContentType(OldRegistry[format] as never);
      using _old = PrometheusMetrics.attach(source, { registry: old });
      using metrics = PrometheusMetrics.attach(source, { registry });
      expect(registry.getMetricsAsArray()).to.have.length(ALL_METRICS.length);
      expect(await registry.metrics())
        .to.equal(await old.metrics())
        .and.include('lol_raft_write_duration_seconds_count');
      const own = new Counter({ name: 'own_total', help: 'Mine.', registers: [registry] });
      metrics.detach();
      expect(registry.getMetricsAsArray()).to.deep.equal([own]);
    });
});
