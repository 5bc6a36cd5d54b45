import { isDeepStrictEqual } from 'node:util';
import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import type { LockEvent, Command } from '../../src/index.js';
import { Naive, type ModelStake } from './support/naive.js';
import { type DraftedStep, steps } from './support/steps.js';
import { sessionId, stored, World } from './support/world.js';

const NAMESPACES = ['blue', 'red'];

/** Reconstructs holders and waiters from the events alone. */
class Observer {
  /** Token by session and request. */
  readonly holds = new Map<string, number>();
  readonly sessions = new Set<string>();
  readonly leaders = new Map<string, string>();

  see(events: readonly LockEvent[]): void {
    for (const event of events) this.#see(event);
  }

  #see(event: LockEvent): void {
    switch (event.type) {
      case 'granted':
        for (const request of event.requests) this.holds.set(`${event.session} ${request}`, event.token);
        return;
      case 'released':
        for (const request of event.requests) this.holds.delete(`${event.session} ${request}`);
        return;
      case 'sessionOpened':
        this.sessions.add(event.session);
        return;
      case 'sessionEnded':
        this.sessions.delete(event.session);
        return;
      case 'leader': {
        const { namespace, name, leader } = event;
        const key = `${namespace}/${name}`;
        if (leader === undefined) this.leaders.delete(key);
        else this.leaders.set(key, `${leader.session} ${leader.token} ${leader.value}`);
        return;
      }
      case 'withdrawn':
      case 'reset':
        return;
    }
  }
}

const holding = (stakes: readonly ModelStake[]): ModelStake[] => stakes.filter(({ token }) => token > 0);

/** A faster deep-equal assertion: chai is slow when the values are equal. */
function expectEqual(actual: unknown, expected: unknown): void {
  if (!isDeepStrictEqual(actual, expected)) expect(actual).to.deep.equal(expected);
}

/** All objects of a state with their holders and waiters, by namespace and name. */
function objectsOf(world: World) {
  return new Map(
    NAMESPACES.flatMap((namespace) =>
      world.query({ type: 'objects', namespace, after: '', limit: 100 }).objects.map((object) => {
        const { holders, waiting } = world.describe(object.name, namespace);
        return [`${namespace}/${object.name}`, { ...object, namespace, holders, waiting }] as const;
      }),
    ),
  );
}

type Objects = ReturnType<typeof objectsOf>;

function expectSameState(world: World, objects: Objects, naive: Naive): void {
  for (const namespace of NAMESPACES) {
    const { type: _, ...found } = world.query({ type: 'namespace', namespace });
    expectEqual(found, {
      quotas: naive.quotasOf(namespace),
      isOwn: naive.quotas.has(namespace),
      ...naive.counts(namespace),
    });
    const modelObjects = naive.objects.filter((object) => object.namespace === namespace);
    expectEqual(
      [...objects.values()].filter((object) => object.namespace === namespace).map(({ name }) => name),
      modelObjects.map(({ name }) => name).toSorted(),
    );
    for (const { name, stakes } of modelObjects) {
      const { holders = [], waiting = [] } = objects.get(`${namespace}/${name}`) ?? {};
      const seen = (each: ModelStake) => ({ session: each.session, requests: each.requests, token: each.token });
      expectEqual(
        waiting.map(({ session, requests, token }) => ({ session, requests, token })),
        stakes.filter(({ token }) => token === 0).map(seen),
      );
      expectEqual(
        holders.map(({ session, requests, token }) => ({ session, requests, token })),
        holding(stakes)
          .toSorted((a, b) => a.token - b.token)
          .map(seen),
      );
    }
  }
  const members = [...naive.sessions].map(([session, { epoch, ttlMs }]) => ({ session, epoch, ttlMs }));
  expectEqual(
    [...world.app.sessions()].map(({ session, epoch, ttlMs }) => ({ session, epoch, ttlMs })),
    members.toSorted((a, b) => (a.session < b.session ? -1 : 1)),
  );
}

/** Checks the invariants that every state must satisfy. */
function expectSafe(
  objects: Objects,
  naive: Naive,
  newest: Map<string, number>,
  before: ReadonlyMap<string, number>,
): void {
  for (const [key, { kind, size, holds, waiters, holders, waiting }] of objects) {
    if (kind === 'mutex' || kind === 'election') expect(holds).to.be.at.most(1);
    if (kind === 'rwlock' && holders.some(({ mode }) => mode === 'write')) expect(holds).to.equal(1);
    if (kind === 'semaphore') expect(holders.reduce((sum, { weight }) => sum + weight, 0)).to.be.at.most(size);
    // A free object has no waiters.
    if (kind === 'barrier') expect(holds > 0 || waiters < size).to.equal(true);
    else expect(holds + waiters === 0 || holds > 0).to.equal(true);
    const { stakes = [] } = naive.objects.find(({ namespace, name }) => `${namespace}/${name}` === key) ?? {};
    const hasSize = ({ want }: ModelStake): boolean => want.kind === 'semaphore' && want.permits === size;
    if (kind === 'semaphore') expect(holding(stakes).every(hasSize), 'all holders name the size').to.equal(true);
    // A waiter that names another size waits for all holders.
    const first = stakes.find(({ token }) => token === 0);
    if (waiting[0] !== undefined && first !== undefined && hasSize(first))
      expect(holders.reduce((sum, { weight }) => sum + weight, waiting[0].weight)).to.be.above(size);
    // A new token exceeds all earlier tokens of this name, including those of deleted objects.
    for (const { token, session } of holders) {
      const mark = `${key} ${session} ${token}`;
      if (!before.has(mark)) expect(token).to.be.above(newest.get(key) ?? 0);
    }
    const top = Math.max(0, ...holders.map(({ token }) => token));
    newest.set(key, Math.max(newest.get(key) ?? 0, top));
  }
}

function grantsOf(objects: Objects): Map<string, number> {
  const grants = [...objects].flatMap(([key, { holders }]) =>
    holders.map(({ session, token }) => [`${key} ${session} ${token}`, token] as const),
  );
  return new Map(grants);
}

export async function play(drafted: readonly DraftedStep[]): Promise<void> {
  const trace: string[] = [];
  try {
    await playWithTrace(drafted, trace);
  } catch (error) {
    throw new Error(`${String(error)}\n${trace.join('\n')}`, { cause: error });
  }
}

async function playWithTrace(drafted: readonly DraftedStep[], trace: string[]): Promise<void> {
  const naive = new Naive();
  const observer = new Observer();
  const newest = new Map<string, number>();
  let world = new World();
  let grants = new Map<string, number>();
  // All sessions but one share a namespace, so that they contend.
  for (let n = 1; n <= 5; n++) {
    const options = { namespace: n === 5 ? 'red' : 'blue', owner: 'an owner', ttlMs: 1_000 };
    world.open(n, options);
    naive.apply({ type: 'openSession', session: sessionId(n), ...options }, world.index, world.term);
  }
  observer.see(world.takeEvents());
  for (const { draft, gap, elects, installs } of drafted) {
    world.index += gap;
    if (elects) world.term++;
    if (installs) world = await installed(world);
    const command = draft(naive, world.term);
    const index = world.index + 1;
    const expected = naive.apply(command, index, world.term);
    trace.push(`${index} ${JSON.stringify(command)} -> ${JSON.stringify(expected)}`);
    expectEqual(world.run(command), expected);
    observer.see(world.takeEvents());
    const objects = objectsOf(world);
    expectSameState(world, objects, naive);
    expectSafe(objects, naive, newest, grants);
    grants = grantsOf(objects);
    expectSeen(observer, naive);
  }
  for (let n = 1; n <= 5; n++) run(world, { type: 'closeSession', session: sessionId(n) });
  for (const namespace of NAMESPACES) run(world, { type: 'setQuotas', namespace, quotas: undefined });
  const empty = new World();
  if (naive.isUpgraded) empty.run({ type: 'upgrade' });
  expect(world.app.digest(), 'nothing is left').to.equal(empty.app.digest());
  for (const [name, tree] of Object.entries(world.app.store.trees)) expect(tree.size, name).to.equal(0);
}

function run(world: World, command: Command): void {
  world.run(command);
}

function expectSeen({ holds, sessions, leaders }: Observer, naive: Naive): void {
  const all = naive.objects.flatMap(({ stakes }) => holding(stakes));
  const expected = all.flatMap(({ session, requests, token }) =>
    requests.map((request) => [`${session} ${request}`, token] as const),
  );
  expectEqual(holds, new Map(expected));
  expectEqual(sessions, new Set(naive.sessions.keys()));
  const elections = naive.objects.flatMap(({ namespace, name, stakes }) =>
    holding(stakes).flatMap(({ session, token, want }) =>
      want.kind === 'election' ? [[`${namespace}/${name}`, `${session} ${token} ${want.value}`] as const] : [],
    ),
  );
  expectEqual(leaders, new Map(elections));
}

/** Another node that starts from a snapshot of this one. */
async function installed(world: World): Promise<World> {
  const other = new World();
  await other.app.install(stored(world.app, world.index, 7));
  expect(other.takeEvents()).to.deep.equal([{ type: 'reset' }]);
  expect(other.app.digest()).to.equal(world.app.digest());
  other.index = world.index;
  other.term = world.term;
  return other;
}

describe('the lock machine against a naive one', () => {
  it('gives the same results and safe states for any commands, also after snapshots', async function () {
    this.timeout(300_000);
    await fc.assert(fc.asyncProperty(steps, play), {
      numRuns: Number(process.env.RUNS ?? 50),
      // A failure prints its commands. `SHRINK=1` searches for a shorter sequence, which takes minutes.
      endOnFailure: process.env.SHRINK === undefined,
    });
  });
});
