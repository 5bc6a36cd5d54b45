import { RaftError, type RaftHost } from '@lolraft/raft-core';
import { membersOf } from '@lolraft/raft-core/internal';
import { SimRandom } from '@lolraft/raft-testkit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Hosts } from '../support/hosts.js';

const SEEDS = Number(process.env['LOL_RECONCILE_SEEDS'] ?? 1);
const FIRST = Number(process.env['FIRST'] ?? 1);
const EVENTS = 10;
const ALL = ['h1', 'h2', 'h3', 'h4', 'h5'];
const POLICY = { replaceAfter: 400, balanceAfter: 100, splitBytes: 4_000, mergeAfter: 300 };

/**
 * Rule 24: a host deletes a replica with entries only if its group is retired, or the newest log of the group lacks the
 * member. At most one host is down, so that log has the last committed configuration.
 */
function checkDeletions(hosts: () => Hosts, violations: string[]): (host: RaftHost) => void {
  return (host) => {
    const removeGroup = host.removeGroup.bind(host);
    host.removeGroup = (group, call) => {
      const own = hosts().replica(host.id, group)?.consensusState;
      const [newest] = ALL.flatMap((id) => hosts().replica(id, group)?.consensusState ?? []).sort(
        (a, b) => b.log.lastTerm - a.log.lastTerm || b.log.lastIndex - a.log.lastIndex,
      );
      const isMember =
        newest !== undefined && membersOf(newest.configuration).some(({ id }) => id === own?.identity.node);
      const isInUse = hosts().duties(host.id)?.directory?.known.groups[group] !== undefined;
      if (isMember && isInUse && own?.log.lastIndex !== 0) violations.push(`${host.id} deletes ${group}`);
      return removeGroup(group, call);
    };
  };
}

/** Failures and commands in a random order. They overlap with the repairs, splits and merges that follow from them. */
async function run(seed: number, log: string[]): Promise<void> {
  const random = new SimRandom(seed);
  const violations: string[] = [];
  const prepare = checkDeletions(() => hosts, violations);
  await using hosts: Hosts = new Hosts(ALL.slice(0, 3), { policy: POLICY, cuts: () => ['g', 'p'], prepare });
  await hosts.start(ALL);
  await hosts.untilHealthy(3, (health) => health.hosts.length === ALL.length && health.map.shards.length >= 3);
  const written = new Map<string, string>();
  const stop = new AbortController();
  const writing = (async (): Promise<void> => {
    for (let i = 0; !stop.signal.aborted; i++) {
      const [key, value] = [`${'ahq'.charAt(i % 3)}${i % 60}`, `${i}`.padEnd(i % 1_200 < 600 ? 400 : 0)];
      await hosts.put(key, value);
      written.set(key, value);
    }
  })();
  writing.catch(() => stop.abort());
  const changes = (count: number): Promise<unknown> => {
    const end = hosts.admin.map().then(({ epoch }) => epoch + count);
    // A service that has nothing to do never changes its map, so the wait also ends if all groups are healthy.
    return hosts.until(async () => {
      const { map, groups } = await hosts.admin.health();
      return map.epoch >= (await end) || groups.every(({ state }) => state === 'healthy');
    }, 'the map changes');
  };
  const events: Record<string, (id: string) => Promise<unknown>> = {
    async restart(id) {
      await hosts.stop(id);
      await hosts.start([id]);
    },
    async 'death and return'(id) {
      await hosts.stop(id);
      await changes(random.between(1, 6));
      await hosts.start([id]);
    },
    async 'lost disk'(id) {
      // The service is only promised to survive one failure at a time.
      await hosts.untilHealthy();
      await hosts.wipe(id);
      await hosts.start([id], { initial: 'existing' });
      await hosts.untilHealthy();
    },
    async 'drain and undrain'(id) {
      await hosts.admin.drain(id);
      await hosts.untilMap('is being drained', ({ groups }) =>
        Object.values(groups).some(({ hosts: on, wanted = on }) => !wanted.includes(id)),
      );
      await changes(random.between(0, 4));
      await hosts.admin.drain(id, false);
    },
    async 'cancelled placement'(id) {
      const [group, { hosts: on }] = random.pick(Object.entries((await hosts.admin.map()).groups));
      const directory = hosts.directory(id);
      await directory.change({ type: 'place', group, hosts: [...new Set([id, ...on])].slice(0, 3) }).catch(ifRefused);
      await directory.change({ type: 'place', group, hosts: on }).catch(ifRefused);
    },
  };
  try {
    for (let i = 0; i < EVENTS && !stop.signal.aborted; i++) {
      const [[name, event], id] = [random.pick(Object.entries(events)), random.pick(ALL)];
      log.push(`${name} of ${id}`);
      await event(id);
    }
  } finally {
    stop.abort();
    await writing;
  }
  await hosts.untilHealthy(3, ({ map }) =>
    ALL.every((id) =>
      hosts
        .host(id)
        ?.listGroups()
        .every((group) => map.groups[group.id]?.hosts.includes(id)),
    ),
  );
  expect(violations).to.deep.equal([]);
  await hosts.stop(random.pick(ALL));
  for (const [key, value] of written) expect(await hosts.get(key), key).to.equal(value);
}

/** Ignores a refused command, because its group may have been merged away meanwhile. Rethrows other errors. */
function ifRefused(error: unknown): void {
  if (!(error instanceof RaftError) || error.code !== 'APP_ERROR') throw error;
}

describe('an automatic service, under writes and random events', function () {
  this.timeout(600_000);

  for (let seed = FIRST; seed < FIRST + SEEDS; seed++)
    it(`loses no write, ends with exactly its replicas, and survives one more failure (seed ${seed})`, async () => {
      const log: string[] = [];
      await run(seed, log).catch((error: unknown) => {
        throw new Error(`after ${log.join(', ')}: ${String(error)}`, { cause: error });
      });
    });
});
