import type { Composition, Settings } from '@lolraft/cli/serve';
import { leaderAccess } from '@lolraft/cli/serve/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { invariant } from '@lolraft/raft-core/internal';
import type { HttpResponse, HttpRequest } from '@lolraft/node';
import type { LockSettings } from './lock-settings.js';
import { encodeQuery, LockApp } from './machine/index.js';
import { LockFeed, type LockHttpResponse, lockMetricSource, lockRoutes, LockService } from './service/index.js';

/**
 * A cheap query that succeeds in any state, used as a read barrier. Neither the namespace nor the lock has to exist.
 */
const BARRIER_QUERY = encodeQuery({ type: 'object', namespace: 'default', name: 'nothing', limit: 1 });

/** Converts the leader's response to a forwarded request. */
function jsonOf({ status, body, headers = {} }: HttpResponse): LockHttpResponse {
  return {
    status,
    type: 'application/json',
    body: typeof body === 'string' ? body : Buffer.from(body).toString(),
    headers,
  };
}

/** Builds the lock service of one node. @throws {InvalidArgumentError} unless the node has exactly one group. */
export function compose({ groups, httpMembers }: Settings & LockSettings): Composition {
  const [group, ...more] = groups;
  if (group === undefined || more.length > 0)
    throw new InvalidArgumentError('groups must name one group: the lock service of a node has one state');
  const feed = new LockFeed();
  const app = new LockApp({ onEvents: feed.listener });
  let service: LockService | undefined;
  return {
    group: () => ({ app }),
    barrier: (own, options) => own.read(BARRIER_QUERY, options),
    services(host) {
      service = new LockService({ group: host.group(group), events: host.events, app, feed });
      return [service.mounted];
    },
    metrics() {
      invariant(service !== undefined, 'the host has not mounted the lock service');
      return [lockMetricSource(service)];
    },
    attach(_host, http) {
      invariant(service !== undefined, 'the host has not mounted the lock service');
      const own = service;
      if (http !== undefined) {
        const access = leaderAccess(http, httpMembers);
        const forward = (url: string, request: HttpRequest): Promise<LockHttpResponse> | undefined =>
          access.passOn(url, request)?.then(jsonOf);
        http.mount(lockRoutes<HttpRequest>(own, { ...access, passOn: forward }));
      }
      return () => {
        own.close();
      };
    },
  };
}
