import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { Registry as OldRegistry } from 'prom-client';
import { CountedMetrics } from '../src/counted-metrics.js';
import { ALL_METRICS } from '../src/index.js';
import { PrometheusMetrics } from '../src/prometheus/index.js';
import { Cluster, payload } from './support/cluster.js';

describe('a registry of @prometheus-io/client', () => {
  let folder = '';
  // It declares Node 22 as its minimum, so as a dependency it would give a warning at each install on Node 20.
  before(function () {
    this.timeout(300_000);
    folder = mkdtempSync(path.join(tmpdir(), 'lolraft-'));
    execFileSync('npm', ['install', '--prefix', folder, '--no-audit', '@prometheus-io/client@0.16.1']);
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  for (const format of ['PROMETHEUS_CONTENT_TYPE', 'OPENMETRICS_CONTENT_TYPE'] as const)
    it(`has the text of prom-client until the metrics are detached, with ${format}`, async () => {
      const { Counter, Registry } = createRequire(path.join(folder, 'index.js'))('@prometheus-io/client');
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
