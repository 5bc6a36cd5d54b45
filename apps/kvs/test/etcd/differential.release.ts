import { makeDataFolder, Random } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { readFileSync } from 'node:fs';
import { Comparison } from './support/comparison.js';
import { buildEtcd } from './support/etcd-build.js';
import { KNOWN } from './support/known-differences.js';
import { MANY, type Message, RandomRequests, ROLES, USERS } from './support/random-requests.js';
import { leaderOf, serveEtcd, serveKvs, skipWithout } from './support/servers.js';

const SEED = Number(process.env['LOL_DIFFERENTIAL_SEED'] ?? 1);
const REQUESTS = Number(process.env['LOL_DIFFERENTIAL_REQUESTS'] ?? 900);
/** The release of etcd to build with Go, such as 3.7.1, or the path of a program. By default the installed one. */
const ETCD = process.env['LOL_DIFFERENTIAL_ETCD'] ?? 'etcd';
const IS_BUILT = /^[\d.]+$/.test(ETCD);
const MAX_WATCHES = 8;
/** Random requests delete users and change passwords, so the users are made anew after this many. */
const STEPS_PER_LOGIN = 150;

/** One seeded run. */
class Run {
  readonly #both: Comparison;
  readonly #random = new Random(SEED);
  readonly #requests = new RandomRequests(this.#random);
  #nextLease = 100n;

  constructor(both: Comparison) {
    this.#both = both;
  }

  /** Writes more than a page of keys. A watch gets their second values, and the first ones, in fragments. */
  async fill(): Promise<void> {
    const all = { key: Buffer.of(0), range_end: Buffer.of(0), start_revision: 1 };
    await this.#both.createWatch({ ...all, prev_kv: true, fragment: true });
    const write = (keys: readonly Buffer[], size: number): Promise<Message> =>
      this.#both.asRoot('KV.Txn', {
        success: keys.map((key) => ({ request_put: { key, value: Buffer.alloc(size, key) } })),
      });
    for (const size of [300_000, 300_001]) await write(MANY.slice(0, 4), size);
    for (let from = 0; from < MANY.length; from += 128) await write(MANY.slice(from, from + 128), 2_000);
    await this.#both.compareWatches();
    expect(this.#both.haveFragmented).to.deep.equal([true, true]);
  }

  async steps(count: number, userOf: () => string): Promise<void> {
    for (let i = 0; i < count; i++) {
      this.#requests.revision = this.#both.revision;
      const draw = this.#random.below(100);
      if (draw < 5) await this.#changeWatches();
      else if (draw < 6) await this.#contend(this.#random.pick(['Lock.Lock', 'Election.Campaign']));
      else await this.#request(userOf());
    }
    await this.#both.compareWatches();
  }

  async #request(user: string): Promise<void> {
    const drawn = this.#requests.next();
    // Only root can change the users.
    const request = { ...drawn, user: drawn.method.startsWith('Auth.') && this.#random.below(3) > 0 ? 'root' : user };
    if (this.#both.skips(request)) return;
    // A compaction ends a watch that is behind.
    if (request.method === 'KV.Compact') await this.#both.compareWatches();
    await this.#both.call(request);
  }

  async #changeWatches(): Promise<void> {
    const ids = this.#both.watchIds;
    if (this.#random.below(MAX_WATCHES) + 2 < ids.length) await this.#both.cancelWatch(this.#random.pick(ids));
    else await this.#both.createWatch(this.#requests.watch());
  }

  /** Two leases want a lock or a leadership. The second waits until the first gives it up or is revoked. */
  async #contend(method: string): Promise<void> {
    const both = this.#both;
    const call = (path: string, message: Message): Promise<Message> => {
      const request = { method: path, message, user: 'root', via: this.#requests.via() };
      return both.call(both.skips(request) ? { ...request, via: 'grpc' } : request);
    };
    const isLock = method === 'Lock.Lock';
    const name = Buffer.from(`z${this.#random.below(2)}`);
    const value = (text: string): Message => (isLock ? {} : { value: Buffer.from(text) });
    const giveUp = ({ key, leader }: Message): Promise<Message> =>
      isLock ? call('Lock.Unlock', { key }) : call('Election.Resign', { leader });
    const [first, second] = [String(this.#nextLease++), String(2n ** 62n + this.#nextLease++)];
    await call(method, { name, lease: first });
    for (const ID of [first, second]) await call('Lease.LeaseGrant', { ID, TTL: 9_000 });
    const held = await call(method, { name, lease: first, ...value('first') });
    if (this.#random.below(2) === 0) await call(method, { name, lease: first, ...value('again') });
    const waiting = call(method, { name, lease: second, ...value('second') });
    await Promise.race([waiting, both.untilExists(Buffer.from(`${name.toString()}/${BigInt(second).toString(16)}`))]);
    if (!isLock) await call('Election.Observe', { name });
    await (this.#random.below(2) === 0 ? giveUp(held) : call('Lease.LeaseRevoke', { ID: first }));
    const next = await waiting;
    if (!isLock) {
      for (const { leader } of [held, next, {}]) await call('Election.Proclaim', { leader, ...value('news') });
      await call('Election.Leader', { name });
    }
    for (const each of [held, next]) await giveUp(each);
    await call('Election.Leader', { name });
    for (const ID of [first, second]) await call('Lease.LeaseRevoke', { ID });
  }

  /** Makes a user anew, with a role that has some more permissions. */
  async #addUser(name: string, role: string): Promise<void> {
    const both = this.#both;
    await both.asRoot('Auth.UserDelete', { name });
    await both.asRoot('Auth.UserAdd', { name, password: 'secret', options: {} });
    await both.asRoot('Auth.RoleAdd', { name: role });
    for (let n = 0; n < 3 && role !== 'root'; n++) {
      const message = { name: role, perm: this.#requests.permission() };
      const request = { method: 'Auth.RoleGrantPermission', message, user: 'root' };
      if (!both.skips(request)) await both.call(request);
    }
    await both.asRoot('Auth.UserGrantRole', { user: name, role });
  }

  #logIn(name: string): Promise<Message> {
    return this.#both.asRoot('Auth.Authenticate', { name, password: 'secret' });
  }

  async all(): Promise<void> {
    const both = this.#both;
    await this.fill();
    await this.steps(REQUESTS / 2, () => 'root');
    await both.asRoot('Auth.AuthEnable');
    await this.#addUser('root', 'root');
    await both.withoutWatches(async () => {
      await both.asRoot('Auth.AuthEnable');
      await this.#logIn('root');
    });
    for (let done = 0; done < REQUESTS / 2; done += STEPS_PER_LOGIN) {
      for (const name of USERS) {
        await this.#addUser(name, this.#random.pick(ROLES));
        await this.#logIn(name);
      }
      await this.steps(STEPS_PER_LOGIN, () => this.#requests.user());
    }
    await this.#both.asRoot('Auth.AuthDisable');
    await this.#both.call({ method: 'KV.Range', message: { key: Buffer.of(0), range_end: Buffer.of(0) } });
  }
}

describe('random requests to etcd and to a follower of kvs', () => {
  it(`get the same responses and events, with seed ${SEED}`, async function () {
    skipWithout(this, IS_BUILT ? 'go' : ETCD, 'etcdctl');
    const folder = makeDataFolder(undefined, 'etcd-build');
    using _ = { [Symbol.dispose]: () => folder.remove() };
    const program = IS_BUILT ? buildEtcd(ETCD, folder.path) : ETCD;
    await using etcd = await serveEtcd([], { program });
    await using kvs = await serveKvs(3, [], { preloads: [new URL('support/quick-passwords.js', import.meta.url)] });
    const [endpoint = ''] = etcd.endpoints;
    const { etcdserver } = (await (await fetch(`http://${endpoint}/version`)).json()) as Message;
    const isNewest = Number(etcdserver.split('.')[1]) >= 7;
    using both = new Comparison(kvs.endpoints[((await leaderOf(kvs)) + 1) % 3] ?? '', endpoint, isNewest);
    await new Run(both).all();
    const counts = Object.values(both.counts);
    const [done, refused] = [0, 1].map((i) => counts.reduce((sum, count) => sum + (count[i] ?? 0), 0));
    console.log(`      etcd ${etcdserver}: ${counts.length} methods, ${done} responses, ${refused} errors`);
    expect(done, 'most requests succeed').to.be.above(refused ?? 0);
  });

  it('may differ only in ways that docs/reference/etcd.md lists', () => {
    const document = readFileSync(new URL('../../../../../docs/reference/etcd.md', import.meta.url), 'utf8');
    const words = KNOWN.flatMap((difference) => ('listed' in difference ? [difference.listed] : []));
    expect(words.filter((each) => !document.includes(each))).to.deep.equal([]);
  });
});
