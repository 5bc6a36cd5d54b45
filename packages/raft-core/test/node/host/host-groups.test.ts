import { expect } from 'chai';
import { describe, it } from 'mocha';
import { InvalidArgumentError, SnapshotStoreError } from '../../../src/model/errors.js';
import { groupId, nodeId, storeId } from '../../../src/model/ids.js';
import type { NewGroupOptions } from '../../../src/node/host/host-options.js';
import type { RaftGroup } from '../../../src/node/group/group.js';
import {
  ListApp,
  type NodeSettings,
  SnapshotCluster,
  type SnapshotNode,
  watch,
} from '../../support/snapshot-cluster.js';
import { TestStorage } from '../../support/test-storage.js';

const X = groupId('x');
const encoder = new TextEncoder();

const bootstrapOptions = (members: string, app = new ListApp()): NewGroupOptions => ({
  initial: 'new',
  members: Array.from(members).map((id) => ({ id, address: `mem:${id}` })),
  app,
});
const joining = (app = new ListApp()): NewGroupOptions => ({ initial: 'existing', app });

/** Hosts, each with a group `main` that all of them share. */
class Hosts extends SnapshotCluster {
  /** Advances time until the call settles. Returns the error if it fails. */
  async end<T>(call: Promise<T>, step = 50): Promise<T | { readonly code: string }> {
    const watched = watch(call);
    await this.clock.settle();
    await this.until('the call ends', () => watched.ending !== 'open', step);
    return call.catch((error: unknown) => error as { code: string });
  }

  host(id: string) {
    const { host } = this.node(id);
    if (host === undefined) throw new Error(`${id} is down`);
    return host;
  }

  async create(on: string, members = on): Promise<void> {
    await Promise.all(Array.from(on).map((id) => this.end(this.host(id).createGroup(X, bootstrapOptions(members)))));
  }

  leaderOf(ids: string, group = X): SnapshotNode | undefined {
    return Array.from(ids)
      .map((id) => this.node(id))
      .find(({ host }) => {
        const status = host?.groups.get(group)?.status();
        return status?.role === 'leader' && status.commitIndex > 1;
      });
  }

  async x(ids: string): Promise<RaftGroup> {
    await this.until(`x has a leader among ${ids}`, () => this.leaderOf(ids) !== undefined);
    const leader = this.leaderOf(ids);
    if (leader?.host === undefined) throw new Error('the leader is gone');
    return leader.host.group(X);
  }

  async writeText(ids: string, text: string): Promise<void> {
    expect(await this.end((await this.x(ids)).write(encoder.encode(text))), text).to.have.property('index');
  }

  async readTexts(ids: string): Promise<string[]> {
    const responses: string[] = [];
    for (const id of ids) {
      for (;;) {
        const read = await this.end(this.host(id).group(X).read(new Uint8Array(0)));
        // After a start, a leader must be elected first.
        if ('code' in read && read.code === 'NOT_LEADER') await this.clock.advance(100);
        else {
          responses.push('value' in read ? Buffer.from(read.value).toString().replace(/\d+:/g, '') : read.code);
          break;
        }
      }
    }
    return responses;
  }

  missing(id: string): string[] {
    const missing: string[] = [];
    this.host(id).events.on('groupMissing', ({ group, peer, state }) => {
      missing.push(`${group} of ${peer}: ${String(state)}`);
    });
    return missing;
  }
}

async function hosts(ids: string, settings: NodeSettings = {}): Promise<Hosts> {
  const cluster = new Hosts(Array.from(ids), settings);
  await cluster.up();
  return cluster;
}

const states = (cluster: Hosts, id: string): Record<string, string> =>
  Object.fromEntries(
    cluster
      .host(id)
      .listGroups()
      .map((group) => [group.id, group.state]),
  );

describe('groups that are managed at run time', () => {
  it('can be bootstrapped on a subset of the hosts', async () => {
    const cluster = await hosts('abcd');
    const missing = cluster.missing('a');
    await cluster.create('bcd');
    await cluster.writeText('bcd', 'hello');
    expect(await cluster.readTexts('bcd')).to.deep.equal(['hello', 'hello', 'hello']);
    expect(() => cluster.host('a').group(X)).to.throw(/runs no group "x"/);
    expect(missing, 'no peer contacts it').to.deep.equal([]);
    await cluster.write(await cluster.leader(), 'and main goes on');
    await cluster.close();
  });

  it('are joined by an added host, which gets groupMissing until it has the group', async () => {
    const cluster = await hosts('ab');
    await cluster.create('a');
    await cluster.writeText('a', 'early');
    const missing = cluster.missing('b');
    const added = (await cluster.x('a')).changeMembership([
      { type: 'add', id: nodeId('b'), address: 'mem:b', role: 'voter' },
    ]);
    added.catch(() => undefined);
    await cluster.until('b gets a message for x', () => missing.length > 0);
    await cluster.clock.advance(300);
    expect(missing, 'once, however many messages come').to.deep.equal(['x of a: undefined']);
    expect(await cluster.end(cluster.host('b').createGroup(X, joining()))).to.have.property('id', 'x');
    expect(await cluster.end(added)).to.have.property('index');
    expect(await cluster.readTexts('ab')).to.deep.equal(['early', 'early']);
    await cluster.close();
  });

  it('keep their data when stopped and resume from it, while the other members continue', async () => {
    const cluster = await hosts('abc');
    await cluster.create('abc');
    await cluster.writeText('abc', 'one');
    const former = cluster.leaderOf('abc')?.id ?? '';
    const others = 'abc'.replace(former, '');
    const handle = cluster.host(former).group(X);
    await cluster.end(cluster.host(former).stopGroup(X));
    expect(states(cluster, former)).to.deep.equal({ main: 'running', x: 'stopped' });
    expect(handle.failure).to.include({ code: 'CLOSED' });
    expect(await cluster.end(cluster.host(former).stopGroup(X)), 'once more').to.equal(undefined);
    await cluster.writeText(others, 'two');
    expect(await cluster.end(cluster.host(former).createGroup(X, bootstrapOptions('abc')))).to.include({
      code: 'GROUP_EXISTS',
    });

    const group = await cluster.end(cluster.host(former).startGroup(X, { app: new ListApp() }));
    expect(group).to.have.property('id', 'x');
    expect(await cluster.end(cluster.host(former).startGroup(X, { app: new ListApp() }))).to.include({
      code: 'GROUP_EXISTS',
    });
    expect(await cluster.readTexts(former)).to.deep.equal(['one two']);
    await cluster.close();
  });

  it('restart with their host as configured, and a failed one restarts with a new app', async () => {
    const cluster = await hosts('a');
    const app = new ListApp();
    await cluster.end(cluster.host('a').createGroup(X, bootstrapOptions('a', app)));
    await cluster.end(cluster.host('a').createGroup('y', bootstrapOptions('a')));
    await cluster.writeText('a', 'one');
    app.beforeApply = () => {
      throw new Error('no more');
    };
    expect(await cluster.end((await cluster.x('a')).write(encoder.encode('two')))).to.include({ code: 'APP_FAILED' });
    expect(states(cluster, 'a')).to.deep.equal({ main: 'running', y: 'running', x: 'failed' });
    await cluster.end(cluster.host('a').startGroup(X, { app: new ListApp() }));
    expect(await cluster.readTexts('a')).to.deep.equal(['one two']);

    await cluster.stop('a');
    const requests: string[] = [];
    await cluster.start('a', {
      storedGroups: (group) => {
        requests.push(group);
        return group === X ? { app: new ListApp() } : undefined;
      },
    });
    expect(requests.sort()).to.deep.equal(['x', 'y']);
    expect(states(cluster, 'a')).to.deep.equal({ main: 'running', x: 'running', y: 'stopped' });
    await cluster.writeText('a', 'three');
    expect(await cluster.readTexts('a')).to.deep.equal(['one two three']);
    await cluster.close();
  });

  it('that are removed leave nothing but their names, which are never used again', async () => {
    // Without check entries, only the node that was away has a message for a removed group.
    const cluster = await hosts('abc', { checkInterval: Infinity });
    await cluster.create('abc');
    await cluster.writeText('abc', 'secret');
    for (const id of 'abc') await cluster.end(cluster.host(id).group(X).takeSnapshot());
    // One replica is stopped during the removal. It keeps its data, and requests votes forever.
    await cluster.end(cluster.host('c').stopGroup(X));
    const missing = cluster.missing('a');
    for (const id of 'ab') {
      expect(await cluster.end(cluster.host(id).removeGroup(X)), `removal on ${id}`).to.equal(undefined);
      const { storage, snapshots } = cluster.node(id);
      expect([...storage.groups.keys()]).to.deep.equal(['main']);
      expect(snapshots.paths.filter((path) => path.includes('/x/'))).to.deep.equal([]);
      expect(await cluster.end(cluster.host(id).removeGroup(X)), 'once more').to.equal(undefined);
    }
    await cluster.end(cluster.host('c').startGroup(X, { app: new ListApp() }));
    await cluster.clock.advance(5000);
    expect(missing).to.deep.equal(['x of c: removed']);
    expect(cluster.leaderOf('c'), 'nobody votes for it').to.equal(undefined);

    for (const options of [bootstrapOptions('ab'), joining()])
      expect(await cluster.end(cluster.host('a').createGroup(X, options))).to.include({ code: 'GROUP_REMOVED' });
    expect(await cluster.end(cluster.host('a').startGroup(X, joining()))).to.include({ code: 'GROUP_REMOVED' });
    await cluster.stop('a');
    await cluster.start('a');
    expect(states(cluster, 'a')).to.deep.equal({ main: 'running' });
    expect(await cluster.end(cluster.host('a').createGroup(X, bootstrapOptions('ab')))).to.include({
      code: 'GROUP_REMOVED',
    });
    await cluster.stop('a');
    const refused = await cluster.start('a', { others: { x: new ListApp() } }).catch((error: unknown) => error);
    expect(refused, 'not by the options of a start either').to.include({ code: 'GROUP_REMOVED' });
    await cluster.close();
  });

  const STEPS: Readonly<Record<string, (node: SnapshotNode) => () => void>> = {
    'before the first snapshot is deleted': failDeletion(1),
    'between two snapshots': failDeletion(2),
    'after the last snapshot': ({ storage }) => {
      storage.before = (what) => {
        if (what === 'remove') throw new InvalidArgumentError('not now');
        return undefined;
      };
      return () => {
        storage.before = () => undefined;
      };
    },
  };

  function failDeletion(nth: number) {
    return ({ snapshots }: SnapshotNode) => {
      let deletions = 0;
      snapshots.before = (call, path) => {
        if (call === 'delete' && path.includes('/x/') && ++deletions >= nth)
          throw new SnapshotStoreError('the bucket is away', { retryable: true });
        return undefined;
      };
      return () => {
        snapshots.before = () => undefined;
      };
    };
  }

  for (const [when, fail] of Object.entries(STEPS))
    it(`whose removal ended ${when} never run again, and the next start removes the rest`, async () => {
      const cluster = await hosts('a');
      await cluster.end(cluster.host('a').createGroup(X, { ...bootstrapOptions('a'), compaction: { keep: 2 } }));
      for (const text of ['one', 'two']) {
        await cluster.writeText('a', text);
        await cluster.end(cluster.host('a').group(X).takeSnapshot());
      }
      const node = cluster.node('a');
      const left = (): string[] => node.snapshots.paths.filter((path) => path.includes('/x/'));
      expect(left()).to.have.length(2);
      const heal = fail(node);
      expect(await cluster.end(cluster.host('a').removeGroup(X))).to.have.property('code');
      expect(states(cluster, 'a')).to.deep.equal({ main: 'running', x: 'removing' });
      expect(await cluster.end(cluster.host('a').startGroup(X, joining()))).to.include({ code: 'GROUP_REMOVED' });
      expect([...node.storage.groups.keys()], 'what is left is not forgotten').to.include('x');

      await cluster.stop('a');
      const requests: string[] = [];
      // At first, the fault that blocks the removal is still present.
      await cluster.start('a', { storedGroups: (group) => void requests.push(group) });
      await cluster.clock.advance(100);
      expect(states(cluster, 'a')).to.deep.equal({ main: 'running', x: 'removing' });
      expect(requests, 'it is not for the program to start').to.deep.equal([]);
      await cluster.stop('a');
      heal();
      await cluster.start('a');
      await cluster.until('it is gone', () => !('x' in states(cluster, 'a')));
      expect([left(), [...node.storage.groups.keys()]]).to.deep.equal([[], ['main']]);
      expect(await cluster.end(cluster.host('a').createGroup(X, bootstrapOptions('a')))).to.include({
        code: 'GROUP_REMOVED',
      });
      await cluster.close();
    });

  it('rule 21: are not bootstrapped again by hosts that lost them, while a host that has them responds', async () => {
    const cluster = await hosts('abc');
    await cluster.create('abc');
    await cluster.writeText('abc', 'precious');
    const late: string[] = [];
    for (const id of 'bc') {
      await cluster.stop(id);
      const node = cluster.node(id);
      // Replace the data directory with an empty one.
      Object.assign(node, { storage: new TestStorage(storeId(id.repeat(32))) });
      await cluster.start(id);
      cluster.host(id).events.on('latecomer', ({ group, peer }) => late.push(`${group} on ${id}, says ${peer}`));
      cluster.host(id).events.on('stopped', ({ group, error }) => late.push(`${group} on ${id}, ${error.code}`));
    }
    await cluster.create('bc', 'abc');
    await cluster.clock.advance(20_000);
    // They learn that the group exists from a member, or from the leader, which knows their former directories.
    for (const id of 'bc')
      expect(
        late.some((line) => line.startsWith(`x on ${id}`)),
        `${id} is notified`,
      ).to.equal(true);
    expect(cluster.leaderOf('abc'), 'a majority has lost its votes').to.equal(undefined);
    expect(cluster.host('a').group(X).status().lastIndex, 'nothing of it is lost').to.be.above(2);
    await cluster.close();
  });

  it('serialize concurrent operations, including aborted ones', async () => {
    const cluster = await hosts('a');
    const host = cluster.host('a');
    const signal = AbortSignal.abort(new Error('enough'));
    expect(await cluster.end(host.createGroup(X, bootstrapOptions('a'), { signal }))).to.include({ code: 'ABORTED' });
    expect(states(cluster, 'a')).to.deep.equal({ main: 'running' });
    const [created, again, removed, late] = await Promise.all([
      cluster.end(host.createGroup(X, bootstrapOptions('a'))),
      cluster.end(host.createGroup(X, bootstrapOptions('a'))),
      cluster.end(host.removeGroup(X)),
      cluster.end(host.createGroup(X, bootstrapOptions('a'))),
    ]);
    expect(created).to.have.property('id', 'x');
    expect(again).to.include({ code: 'GROUP_EXISTS' });
    expect(removed).to.equal(undefined);
    expect(late).to.include({ code: 'GROUP_REMOVED' });
    expect(await cluster.end(host.removeGroup('nobody'))).to.include({ code: 'GROUP_NOT_FOUND' });
    expect(await cluster.end(host.stopGroup('nobody'))).to.include({ code: 'GROUP_NOT_FOUND' });
    for (const options of [
      bootstrapOptions('bc'),
      { ...bootstrapOptions('a'), initial: 'old' as 'new' },
      bootstrapOptions(''),
    ])
      expect(await cluster.end(host.createGroup('y', options))).to.include({ code: 'INVALID_ARGUMENT' });
    await cluster.close();
    expect(await host.createGroup('z', bootstrapOptions('a')).catch((error: unknown) => error)).to.include({
      code: 'CLOSED',
    });
  });

  it('stop with their host during any operation', async () => {
    for (const act of [
      (cluster: Hosts): Promise<unknown> => cluster.host('a').createGroup('y', bootstrapOptions('a')),
      (cluster: Hosts) => cluster.host('a').stopGroup(X),
      (cluster: Hosts) => cluster.host('a').removeGroup(X),
    ])
      for (let turns = 0; turns < 6; turns++) {
        const cluster = await hosts('a');
        await cluster.end(cluster.host('a').createGroup(X, bootstrapOptions('a')));
        await cluster.writeText('a', 'kept');
        const watched = watch(act(cluster));
        for (let i = 0; i < turns; i++) await Promise.resolve();
        await cluster.stop('a');
        expect(watched.ending).to.be.oneOf(['done', 'CLOSED']);
        expect(cluster.node('a').violations).to.deep.equal([]);
        await cluster.start('a', { storedGroups: () => ({ app: new ListApp() }) });
        const { x } = states(cluster, 'a');
        if (x === 'running') expect(await cluster.readTexts('a')).to.deep.equal(['kept']);
        await cluster.close();
      }
  });

  it('refuse to start with an app that is still busy, which would mix two states', async () => {
    const cluster = await hosts('a');
    const app = new ListApp();
    await cluster.end(cluster.host('a').createGroup(X, bootstrapOptions('a', app)));
    await cluster.writeText('a', 'one');
    app.beforeApply = () => new Promise(() => undefined);
    const write = watch((await cluster.x('a')).write(encoder.encode('two')));
    await cluster.clock.settle();
    // The others go on meanwhile.
    await cluster.write(cluster.node('a'), 'main is not disturbed');
    await cluster.end(cluster.host('a').stopGroup(X));
    expect(write.ending, 'an open call is settled').to.equal('CLOSED');
    expect(await cluster.end(cluster.host('a').startGroup(X, { app }))).to.include({ code: 'INVALID_ARGUMENT' });
    await cluster.end(cluster.host('a').startGroup(X, { app: new ListApp() }));
    expect(await cluster.readTexts('a')).to.deep.equal(['one two']);
    await cluster.close();
  });

  it('finish stopping only after their disk I/O has ended', async () => {
    const cluster = await hosts('a');
    await cluster.end(cluster.host('a').createGroup(X, bootstrapOptions('a')));
    await cluster.writeText('a', 'one');
    const { storage } = cluster.node('a');
    let write: (() => void) | undefined;
    storage.before = (what, writes) =>
      what === 'write' && writes.some(({ group }) => group === X)
        ? new Promise((resolve) => {
            write = resolve;
          })
        : undefined;
    const writing = watch(cluster.host('a').group(X).write(encoder.encode('two')));
    await cluster.until('the write is under way', () => write !== undefined);
    const stopping = watch(cluster.host('a').stopGroup(X));
    await cluster.clock.advance(5000);
    expect([writing.ending, stopping.ending]).to.deep.equal(['CLOSED', 'open']);
    storage.before = () => undefined;
    write?.();
    await cluster.clock.settle();
    expect(stopping.ending).to.equal('done');
    await cluster.end(cluster.host('a').startGroup(X, { app: new ListApp() }));
    expect(await cluster.readTexts('a'), 'the write was in flight, and was never refused').to.deep.equal(['one two']);
    await cluster.close();
  });

  it('end their status watches as soon as they stop', async () => {
    const cluster = await hosts('a');
    await cluster.end(cluster.host('a').createGroup(X, bootstrapOptions('a')));
    const context = {
      ...{ signal: new AbortController().signal, remaining: undefined, traceparent: undefined },
      ...{ credential: undefined, forwarded: false },
    };
    const { handlers } = cluster.node('a');
    const stream = handlers?.onStream({ type: 'watchStatus', group: X, interval: 60_000 }, context);
    const items = stream?.[Symbol.asyncIterator]();
    expect(await items?.next()).to.have.nested.property('value.status.group', 'x');
    const next = watch(Promise.resolve(items?.next()));
    await cluster.end(cluster.host('a').removeGroup(X));
    expect(next.ending).to.equal('GROUP_NOT_FOUND');
    await cluster.close();
  });

  it('stop when they are disposed', async () => {
    const cluster = await hosts('a');
    const group = (await cluster.end(cluster.host('a').createGroup(X, bootstrapOptions('a')))) as RaftGroup;
    await cluster.end(group[Symbol.asyncDispose]());
    expect(states(cluster, 'a')).to.deep.equal({ main: 'running', x: 'stopped' });
    await cluster.end(cluster.host('a').startGroup(X, { app: new ListApp() }));
    await cluster.end(group[Symbol.asyncDispose]());
    expect(states(cluster, 'a'), 'the next one is another').to.deep.equal({ main: 'running', x: 'running' });
    await cluster.close();
    await group[Symbol.asyncDispose]();
  });
});
