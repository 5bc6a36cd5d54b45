import type { RaftGroup, RaftHost } from '@lolraft/raft-core';
import type { HttpResponse, HttpRequest, Route } from '@lolraft/node';
import { MetricsPage } from '@lolraft/node/prometheus';
import { QUOTA_GAUGES, type QuotaGauge, quotaMetrics } from '../../service/quota-report.js';
import { neededBytes, type QuotaUse } from '../../machine/quota-use.js';

const LABELS = { unit: undefined, labels: [], type: 'gauge' } as const;
/** The metrics that alerts for etcd use most, under etcd's names. */
const HAS_LEADER = { ...LABELS, name: 'etcd_server_has_leader', help: 'Whether this member knows a leader.' };
const IS_LEADER = { ...LABELS, name: 'etcd_server_is_leader', help: 'Whether this member leads.' };
const ETCD_QUOTA_GAUGES: readonly QuotaGauge[] = [
  { name: 'etcd_server_quota_backend_bytes', help: 'The quota of this member.', value: ({ quota }) => quota },
  { name: 'etcd_mvcc_db_total_size_in_bytes', help: 'Bytes of the quota in use.', value: ({ used }) => used },
  {
    name: 'etcd_mvcc_db_total_size_in_use_in_bytes',
    help: 'Bytes of the quota in use, without history that would be compacted for puts.',
    value: neededBytes,
  },
];

/**
 * The node's metrics on the port of etcd's API. Collection starts with the first request, since most nodes are never
 * scraped on this port.
 */
export class EtcdMetrics implements Disposable {
  readonly #host: RaftHost;
  readonly #group: RaftGroup;
  readonly #quotaUse: () => QuotaUse;
  #page: MetricsPage | undefined;

  constructor(host: RaftHost, group: RaftGroup, quotaUse: () => QuotaUse) {
    this.#quotaUse = quotaUse;
    this.#host = host;
    this.#group = group;
  }

  get route(): Route {
    return { method: 'GET', path: '/metrics', handle: (request) => this.#respond(request) };
  }

  #respond(request: HttpRequest): HttpResponse | Promise<HttpResponse> {
    this.#page ??= this.#open();
    return this.#page.route.handle(request);
  }

  #open(): MetricsPage {
    const page = new MetricsPage();
    page.attach(this.#host);
    page.attach({
      metrics: [HAS_LEADER, IS_LEADER],
      read: () => {
        const { leader, role } = this.#group.status();
        const values = [
          [HAS_LEADER, leader !== undefined],
          [IS_LEADER, role === 'leader'],
        ] as const;
        return values.map(([metric, holds]) => ({
          type: 'gauge',
          metric,
          series: [{ labels: {}, value: holds ? 1 : 0 }],
        }));
      },
    });
    page.attach(quotaMetrics([...QUOTA_GAUGES, ...ETCD_QUOTA_GAUGES], this.#quotaUse));
    return page;
  }

  [Symbol.dispose](): void {
    this.#page?.[Symbol.dispose]();
  }
}
