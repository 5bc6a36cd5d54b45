import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { ServiceHealth, ShardGroup, ShardMap, ShardMetrics } from '../../src/index.js';
import { EMPTY_MAP } from '../../src/directory/shard-map.js';
import { shardMetrics } from '../../src/monitor/shard-metrics.js';
import { settledGroups } from '../../src/monitor/shard-monitor.js';
import { Hosts } from '../support/hosts.js';

const THREE = ['h1', 'h2', 'h3'];

const figures = (metrics: ShardMetrics | undefined): Record<string, number | undefined> =>
  Object.fromEntries(
    (metrics?.read() ?? []).map(({ metric, series }) => [metric.name.replace('lol_shards_', ''), series[0]?.value]),
  );

const group = (hosts: string[], wanted?: string[]): ShardGroup => ({ hosts, wanted, founders: [], left: [] });
const MAP: ShardMap = {
  ...{ ...EMPTY_MAP, epoch: 9, directory: 'directory' },
  shards: ['stays', 'leaves', 'arrives'].map((id, i) => ({ from: 'a'.repeat(i), group: id })),
  groups: {
    directory: group(['h1']),
    stays: group(['h1'], ['h1', 'h2']),
    leaves: group(['h1'], ['h2']),
    arrives: group(['h2'], ['h1']),
    empty: group(['h1']),
  },
};

describe('the monitor of a host', function () {
  this.timeout(120_000);

  it('has the gauges of the reference', () => {
    const page = readFileSync(new URL('../../../../../docs/reference/generated/metrics.md', import.meta.url), 'utf8');
    const rows = shardMetrics(() => undefined).metrics.map(({ name, help }) => `| \`${name}\` | gauge |  | ${help} |`);
    expect(page.match(/^\| `lol_shards_.*/gm)).to.deep.equal(rows);
  });

  it('counts changes that are under way, and shows no figures that it does not know', () => {
    const health = { map: MAP, hosts: [], groups: [], moves: [{}], unserved: [] } as unknown as ServiceHealth;
    expect(figures(shardMetrics(() => health))).to.include({ moves: 1, placements: 3, automatic: 0 });
    expect(figures(shardMetrics(() => undefined))).to.deep.equal({ known: 0 });
  });

  it('needs no group that arrives, leaves or has no keys', () => {
    expect(settledGroups(MAP, 'h1')).to.deep.equal(['directory', 'stays']);
    expect(settledGroups(EMPTY_MAP, 'h1')).to.equal(undefined);
  });

  it('shows hosts and shards that are down, also after a restart while the directory has no leader', async () => {
    await using hosts = new Hosts(THREE, { cuts: () => ['m'] });
    await hosts.start(THREE);
    await hosts.untilHealthy(3, ({ map }) => map.shards.length === 2);
    await hosts.start(['h4', 'h5']);
    const untilShown = (id: string, expected: Record<string, number>): Promise<true> =>
      hosts.until(
        () => {
          const shown = figures(hosts.duties(id)?.monitor().metrics);
          return Object.entries(expected).every(([name, value]) => shown[name] === value);
        },
        `${id} shows ${JSON.stringify(expected)}`,
      );
    await untilShown('h1', {
      ...{ known: 1, ranges: 2, unavailable: 0, under_replicated: 0, directory_available: 1 },
      ...{ hosts: 5, hosts_down: 0, moves: 0, placements: 0, automatic: 1 },
    });
    const placement = hosts.duties('h1')?.monitor().placement;
    expect(placement?.groups()).to.have.lengthOf(3);

    await hosts.stop('h3');
    await untilShown('h1', { hosts_down: 1, under_replicated: 3, unavailable: 0 });
    expect(placement?.hasLostMajority('main')).to.equal(false);

    await hosts.stop('h2', 'h4');
    await hosts.start(['h4']);
    const down = { hosts_down: 2, unavailable: 2, directory_available: 0 };
    await Promise.all([untilShown('h1', down), untilShown('h4', down)]);
    expect(placement?.hasLostMajority('main')).to.equal(true);
  });
});
