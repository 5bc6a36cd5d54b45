import { isDeepStrictEqual } from 'node:util';
import { until } from '@lolraft/tool-process-kit';
import { after, before, describe, it } from 'mocha';
import type { KindName } from '../runbooks/kinds.js';
import { expectAlerts, hasPromtool, type Recording, type Scrapes } from './promtool.js';
import { distinct, keyOf, Service, metricProblems } from './service.js';
import { BAD_DAYS, type BadDay } from './table.js';

interface Status {
  readonly problems?: readonly { kind: string; severity: string; subject?: string }[];
  readonly backup?: { state: string };
}

/** Each poll starts a process. */
const EACH_SECOND = {
  now: () => performance.now(),
  setTimer: (_: number, poll: () => void) => setTimeout(poll, 1_000),
};
const isWarning = (key: string): boolean => key.startsWith('warning/');
const worstOf = (keys: readonly string[]) => (keys.length === 0 ? 'none' : keys.every(isWarning) ? 'warning' : 'error');

/** Waits until `raftctl status` and all views of n1 have the same problems, and returns those. */
function agreedProblems(service: Service, day: BadDay): Promise<string[]> {
  let seen: object = {};
  const agree = async () => {
    // The log comes first, so that the node finds the problems without any request.
    const log = service.logged('n1');
    seen = { log, end: service.cluster.log('n1').slice(-2_000) };
    if (!day.problems.every((key) => log.includes(key))) return false;
    const page = distinct(log.map((key) => keyOf(...key.split('/', 2))));
    seen = await service.views('n1');
    if (!isDeepStrictEqual(seen, { log, metric: log, readyz: log, page })) return false;
    const { problems = [], backup } = JSON.parse((await service.raftctl('status', '--json')).out) as Status;
    // A node that waits has no cluster to survey, and knows only of itself.
    const known = problems.filter(({ subject }) => subject === 'n1' || !log.includes('error/waiting/n1'));
    const status = distinct(known.map(({ severity, kind, subject }) => keyOf(severity, kind, subject)));
    seen = { log, status, backup };
    return (
      worstOf(log) === worstOf(day.problems) &&
      isDeepStrictEqual(status, log) &&
      backup?.state === (day.backup ?? backup?.state) &&
      log
    );
  };
  return until(agree, () => `the views of ${service.kind} agree: ${JSON.stringify(seen)}`, undefined, EACH_SECOND);
}

/** A busy machine adds passing problems, such as a slow disk. So each result is awaited. */
async function expectStatusOutput(service: Service, problems: readonly string[]): Promise<void> {
  const isHealthy = problems.every(isWarning);
  const summary = problems.length === 0 ? 'healthy:' : isHealthy ? 'healthy, .*warning' : 'not +healthy';
  const prints = (code: number, ...flags: string[]) => {
    let ran = { code: undefined as unknown, out: '' };
    const matches = async () => {
      ran = await service.raftctl('status', ...flags);
      return ran.code === code && new RegExp(`\\nbackup: .+\\n${summary}.*\\n$`, 'i').test(ran.out);
    };
    return until(
      matches,
      () => `status ends with ${summary} and ${code}: ${JSON.stringify(ran)}`,
      undefined,
      EACH_SECOND,
    );
  };
  await prints(isHealthy ? 0 : 1);
  if (!isHealthy) return;
  await prints(problems.length === 0 ? 0 : 1, '--strict');
  for (const id of service.running) await until(async () => (await service.get(id, 'readyz')).ok, `${id} is ready`);
}

/** Records each node's metrics, once they have no passing problem. A request for the page makes a new survey. */
async function scrape(service: Service, problems: readonly string[]): Promise<Scrapes> {
  const scrapes: Record<string, string> = {};
  for (const id of service.running) {
    const isSettled = async () => {
      await service.get(id, 'status');
      scrapes[id] = (await service.get(id, 'metrics')).body;
      const shown = metricProblems(scrapes[id]);
      return worstOf(shown) === worstOf(problems);
    };
    await until(
      isSettled,
      () => `${id} has ${problems.join()}: ${metricProblems(scrapes[id]!).join()}`,
      undefined,
      EACH_SECOND,
    );
  }
  return scrapes;
}

/** The services have each day at the same time, because they mostly wait. */
export function describeBadDays(...kinds: KindName[]): void {
  describe(`all views of the health of ${kinds.join(', ')}`, function () {
    this.timeout(300_000);
    let services: Service[] = [];
    const healthy = new Map<Service, Scrapes>();
    const recordings: Recording[] = [];

    before(async () => {
      services = kinds.map((kind) => new Service(kind));
      for (const service of services) await service.bootstrap();
    });
    after(() => Promise.all(services.map(({ cluster }) => cluster[Symbol.asyncDispose]())));

    async function run(service: Service, day: BadDay): Promise<void> {
      await day.begin(service);
      const problems = await agreedProblems(service, day);
      await expectStatusOutput(service, problems);
      const after = await scrape(service, day.problems);
      const before = healthy.get(service) ?? after;
      healthy.set(service, before);
      recordings.push({ name: `${service.kind}: ${day.name}`, before, after, alerts: day.alerts });
      await day.end?.(service);
    }

    for (const day of BAD_DAYS) {
      const applies = (kind: KindName): boolean => day.kinds?.test(kind) ?? true;
      if (kinds.some(applies))
        it(`agree on ${day.name}`, () =>
          Promise.all(services.filter(({ kind }) => applies(kind)).map((each) => run(each, day))));
    }

    it('agree with the alerts, which also fire if no node reports', function () {
      if (!hasPromtool) this.skip();
      const before = healthy.get(services[0]!)!;
      const absent = { after: {}, alerts: ['LolRaftAbsent'] };
      const released = { n1: before['n1']!.match(/^lol_raft_groups.*/m)![0] };
      expectAlerts(services[0]!.path('alerts.test.yml'), [
        ...recordings,
        { name: 'all nodes are down', before, ...absent },
        { name: 'all nodes are down, beside a healthy cluster', before, ...absent, other: before },
        { name: 'no node was ever scraped', before: {}, ...absent },
        { name: 'a rollback to a build without the metric', before, after: released, alerts: [] },
      ]);
    });
  });
}
