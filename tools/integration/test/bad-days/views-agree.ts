import { isDeepStrictEqual } from 'node:util';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import type { KindName } from '../runbooks/kinds.js';
import { expectAlerts, hasPromtool, type Recording, type Scrapes } from './promtool.js';
import { distinct, keyOf, Service } from './service.js';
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
    const hasNoMore =
      day.problems.length === 0 ? log.length === 0 : day.problems.every(isWarning) === log.every(isWarning);
    return hasNoMore && isDeepStrictEqual(status, log) && backup?.state === (day.backup ?? backup?.state) && log;
  };
  return until(agree, () => `the views of ${service.kind} agree: ${JSON.stringify(seen)}`, undefined, EACH_SECOND);
}

async function expectExitCodes(service: Service, problems: readonly string[]): Promise<void> {
  const isHealthy = problems.every(isWarning);
  const { code, out, err } = await service.raftctl('status');
  expect(code, out + err).to.equal(isHealthy ? 0 : 1);
  const [backup, summary] = out.trim().split('\n').slice(-2);
  expect(backup).to.match(/^backup: \S/);
  expect(summary).to.match(problems.length === 0 ? /^healthy:/ : isHealthy ? /^healthy, .*warning/i : /^not +healthy/i);
  if (!isHealthy) return;
  expect((await service.raftctl('status', '--strict')).code).to.equal(problems.length === 0 ? 0 : 1);
  for (const id of service.running) await until(async () => (await service.get(id, 'readyz')).ok, `${id} is ready`);
}

/** Each node's latest survey may be some seconds old. A request for its page makes a new one. */
async function scrape(service: Service): Promise<Scrapes> {
  const scrapes: Record<string, string> = {};
  for (const id of service.running) {
    await service.get(id, 'status');
    scrapes[id] = (await service.get(id, 'metrics')).body;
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
      await expectExitCodes(service, await agreedProblems(service, day));
      const after = await scrape(service);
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
