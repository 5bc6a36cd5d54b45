import { RaftError, type RaftGroup } from '@lolraft/raft-core';
import { type HttpResponse, type HttpRequest, jsonHttpResponse, type Route } from '@lolraft/node';
import { ETCD_VERSION, STORAGE_VERSION } from './methods/methods.js';
import type { Readiness } from '../../service/readiness.js';
import { STATS_QUERY } from '../../machine/state/stats-query.js';

/** Some clients, Patroni among them, send a body with a GET. As with etcd, it is not read. */
const GET = { method: 'GET', maxBodyBytes: 64 * 1024 } as const;
const READ_MS = 3_000;

/** Resolves to the reason of a failure, or to undefined. */
type Check = () => Promise<string | undefined>;

/** etcd's `/version`, `/health`, `/livez` and `/readyz`. */
export function healthRoutes(group: RaftGroup, readiness: Readiness, isFull: () => boolean): Route[] {
  const local = checkOf(async () => {
    await readiness.wait();
    await group.read(STATS_QUERY, { level: 'local', timeout: READ_MS });
  });
  const linearizable = checkOf(() => group.read(STATS_QUERY, { timeout: READ_MS }));
  const problem = async ({ query }: HttpRequest): Promise<string> => {
    if (isFull() && !query.getAll('exclude').includes('NOSPACE')) return 'ALARM NOSPACE';
    const isSerializable = query.get('serializable') === 'true';
    if (!isSerializable && group.status().leader === undefined) return 'RAFT NO LEADER';
    const failure = await (isSerializable ? local : linearizable)();
    return failure === undefined ? '' : `RANGE ERROR:${failure}`;
  };
  const health = async (request: HttpRequest): Promise<HttpResponse> => {
    const reason = await problem(request);
    return jsonHttpResponse({ health: String(reason === ''), reason }, reason === '' ? 200 : 503);
  };
  const version = { etcdserver: ETCD_VERSION, etcdcluster: ETCD_VERSION, storage: STORAGE_VERSION };
  const corruption: Check = () => Promise.resolve(group.status().divergence?.message);
  const nonLearner: Check = () => {
    const { id, membership } = group.status();
    const isLearner = membership.members.some((member) => member.id === id && member.role === 'learner');
    return Promise.resolve(isLearner ? 'not supported for learner' : undefined);
  };
  return [
    { ...GET, path: '/version', handle: () => jsonHttpResponse(version) },
    { ...GET, path: '/health', handle: health },
    // A node that installs a snapshot cannot read for a while, and a restart would not help it.
    ...probeRoutes('/livez', { serializable_read: () => Promise.resolve(group.failure?.message) }),
    ...probeRoutes('/readyz', {
      data_corruption: corruption,
      serializable_read: local,
      linearizable_read: linearizable,
    }),
    probeRoute('/readyz/non_learner', { non_learner: nonLearner }),
  ];
}

function checkOf(read: () => Promise<unknown>): Check {
  return async () => {
    try {
      await read();
      return undefined;
    } catch (error) {
      if (error instanceof RaftError) return error.message;
      throw error;
    }
  };
}

/** One route for all checks, and one below it for each. */
function probeRoutes(path: string, checks: Readonly<Record<string, Check>>): Route[] {
  const single = Object.entries(checks).map(([name, check]) => probeRoute(`${path}/${name}`, { [name]: check }));
  return [probeRoute(path, checks), ...single];
}

function probeRoute(path: string, checks: Readonly<Record<string, Check>>): Route {
  const handle = async ({ query }: HttpRequest): Promise<HttpResponse> => {
    const wanted = Object.entries(checks).filter(([name]) => !query.getAll('exclude').includes(name));
    const failures = await Promise.all(wanted.map(([, check]) => check()));
    const lines = wanted
      .map(([name], i) => (failures[i] === undefined ? `[+]${name} ok\n` : `[-]${name} failed: ${failures[i]}\n`))
      .join('');
    if (failures.some((failure) => failure !== undefined)) return { status: 503, body: lines };
    return { status: 200, body: `${query.has('verbose') ? lines : ''}ok\n` };
  };
  return { ...GET, path, handle };
}
