import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import type { AppHost } from '../../../src/ports/app-host.js';
import { ListApp, SnapshotCluster, watch } from '../../support/snapshot-cluster.js';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const text = (value: Uint8Array | undefined): string | undefined => value && new TextDecoder().decode(value);

class HookedApp extends ListApp {
  readonly leaderships: { term: number; signal: AbortSignal; state: string[] }[] = [];
  readonly #name: string;
  #host: AppHost | undefined;

  constructor(name: string) {
    super();
    this.#name = name;
  }

  get host(): AppHost {
    if (this.#host === undefined) throw new Error('not attached');
    return this.#host;
  }

  attachToHost(host: AppHost): void {
    this.#host = host;
    host.onLeadership((term, signal) => this.leaderships.push({ term, signal, state: this.state }));
  }

  describeCode(): Uint8Array {
    return bytes(this.#name);
  }

  prepareEntry(payload: Uint8Array): Uint8Array {
    if (text(payload) === 'refuse') throw new Error('not this one');
    return text(payload) === 'grow' ? new Uint8Array(2000) : bytes(`${String(text(payload))}@${this.#name}`);
  }
}

describe('hooks of an app', () => {
  let cluster: SnapshotCluster;
  afterEach(() => cluster.close());

  async function up(): Promise<(id: string) => HookedApp> {
    cluster = new SnapshotCluster(['a', 'b', 'c'], { limits: { maxEntryBytes: 1024 } });
    for (const id of ['a', 'b', 'c']) await cluster.start(id, { app: new HookedApp(id) });
    return (id) => cluster.node(id).app as HookedApp;
  }

  it('appends what prepareEntry returns, within the size limit', async () => {
    const app = await up();
    const leader = await cluster.leader();
    await cluster.write(leader, 'x');
    const ends = ['refuse', 'grow'].map((command) => watch(leader.group.write(bytes(command))));
    await cluster.clock.advance(200);
    expect(ends.map(({ ending }) => ending)).to.deep.equal(['INVALID_ARGUMENT', 'ENTRY_TOO_LARGE']);
    for (const id of cluster.nodes.keys()) expect(app(id).state.join()).to.match(new RegExp(`^\\d+:x@${leader.id}$`));
  });

  it('starts the work of a leader once, after the earlier terms, and ends it with the leadership', async () => {
    const app = await up();
    const first = await cluster.leader();
    const written = watch(app(first.id).host.write(bytes('x')));
    await cluster.until('the write', () => written.ending === 'done');
    watch(first.group.transferLeadership());
    await cluster.until('the transfer', () => first.group.status().role === 'follower');
    const second = await cluster.leader();
    expect(app(first.id).leaderships.map(({ signal }) => signal.aborted)).to.deep.equal([true]);
    const [work, ...more] = app(second.id).leaderships;
    expect([work?.term, work?.state.length, work?.signal.aborted, more]).to.deep.equal([2, 1, false, []]);

    const { host } = app(first.id);
    const refused = watch(host.write(bytes('y')));
    const read = watch(host.read(bytes(''), { signal: host.signal, timeout: 1000 }));
    await cluster.clock.advance(200);
    expect([refused.ending, text(read.value)]).to.deep.equal(['NOT_LEADER', work?.state[0]]);

    await cluster.stop(second.id);
    expect([work?.signal.aborted, app(second.id).host.signal.aborted]).to.deep.equal([true, true]);
  });

  it('stops the group if attachToHost throws', async () => {
    cluster = new SnapshotCluster(['a']);
    const app = new HookedApp('a');
    app.attachToHost = () => {
      throw new Error('no');
    };
    expect((await cluster.start('a', { app })).group.failure?.code).to.equal('APP_FAILED');
  });

  it('describes a member that is loading, and not one that is silent or runs an older build', async () => {
    const app = await up();
    await cluster.write(await cluster.leader(), 'x');
    await cluster.clock.advance(200);
    const taken = watch(cluster.node('b').group.takeSnapshot());
    await cluster.until('a snapshot', () => taken.ending === 'done');
    await cluster.stop('b');
    const loading = new HookedApp('b2');
    let finishLoading = (): void => undefined;
    loading.beforeInstall = () => new Promise((resolve) => (finishLoading = resolve));
    await cluster.start('b', { app: loading });

    const describeAll = async (): Promise<(string | undefined)[]> => {
      const described = watch(app('a').host.describeMembers());
      await cluster.until('the descriptions', () => described.ending === 'done');
      return [...(described.value?.values() ?? [])].map(text);
    };
    expect(await describeAll()).to.deep.equal(['a', 'b2', 'c']);
    cluster.cuts.add('c>a');
    expect(await describeAll()).to.deep.equal(['a', 'b2', undefined]);
    cluster.heal();

    const { identity } = cluster.node('c');
    if (identity === undefined) throw new Error('c is down');
    cluster.node('a').handlers?.onPeerDown(identity, 'restarted');
    cluster.node('a').handlers?.onPeerUp({ ...identity, responds: false });
    cluster.sent.length = 0;
    expect(await describeAll()).to.deep.equal(['a', 'b2', undefined]);
    expect(cluster.sent.filter(({ to, message }) => to === 'c' && message.type === 'peerRequest')).to.deep.equal([]);
    finishLoading();
  });
});
