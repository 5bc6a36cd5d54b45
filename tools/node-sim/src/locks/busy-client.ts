import { type Held, type Lock, type LockClient, LockError } from '@lolraft/lock-client';
import { RaftError } from '@lolraft/raft-core';
import { onAbort } from '@lolraft/raft-core/internal';
import type { SimRandom } from '@lolraft/raft-testkit';
import type { LockCall, Share } from '@lolraft/raft-testkit/internal';
import type { WorldProcess } from '../world/world.js';
import type { SimContext } from './context.js';
import { ALONE, READER } from './lock-queue.js';
import { newClient } from './new-client.js';
import { TIMER_SLACK } from './scenario.js';

const ELECTION = 'election';

type Limit = { readonly wait?: number; readonly signal?: AbortSignal };

/**
 * A server that puts many overlapping calls into the own session of one real `LockClient`. It campaigns twice, so at
 * least one campaign is always a standby.
 */
export class BusyClient {
  readonly process: WorldProcess;
  readonly calls: LockCall[] = [];
  readonly ttl: number;
  readonly #id: string;
  readonly #client: LockClient;
  readonly #context: SimContext;
  readonly #random: SimRandom;
  readonly #holds = new Set<NonNullable<LockCall['hold']>>();
  #hasMadeAllCalls = false;
  /** Whether all calls of this client have ended. */
  isDone = false;

  constructor(context: SimContext, id: string) {
    const { world } = context.cluster;
    this.#id = id;
    this.#context = context;
    this.#random = world.kernel.random.fork();
    this.ttl = this.#random.pick(context.scenario.ttls);
    ({ process: this.process, client: this.#client } = newClient(context, this.#random, { owner: id, ttl: this.ttl }));
    this.process.input(() => world.spawn(this.#run()));
  }

  /** Pauses the process, and records its holds as ended, because the grace period does not protect paused work. */
  pause(time: number): void {
    for (const hold of this.#holds) hold.to = Math.min(hold.to, this.#context.cluster.world.now);
    this.process.block(time);
  }

  close(): Promise<void> {
    return this.process.run(() => this.#client.close());
  }

  async #run(): Promise<void> {
    const { scenario, cluster } = this.#context;
    // Only a client that has reached its cluster waits through an outage.
    while (
      !(await this.#succeeds(
        this.#client.session().then((session) => session.close()),
        true,
      ))
    )
      await cluster.world.sleep(100);
    const campaigns = [this.#lead(), this.#lead()];
    const tasks = Array.from({ length: scenario.busy.tasks }, async () => {
      while (!this.#context.isOver || this.calls.length < scenario.busy.calls) {
        await cluster.world.sleep(this.#random.between(0, 100));
        await this.#call();
      }
    });
    await Promise.all([...campaigns, Promise.all(tasks).then(() => (this.#hasMadeAllCalls = true))]);
    this.isDone = true;
  }

  async #succeeds(call: Promise<unknown>, mayFail: boolean): Promise<boolean> {
    try {
      await call;
      return true;
    } catch (error) {
      if (!(error instanceof LockError || error instanceof RaftError) || error.code === 'INTERNAL') throw error;
      const isResized = error.code === 'SIZE_MISMATCH' && this.#context.scenario.version !== 'new';
      const isExpected = error.code === 'LOCK_LOST' || isResized || (mayFail && error.code !== 'QUOTA_EXCEEDED');
      if (!isExpected) this.#context.cluster.world.fail(`service: a call of ${this.#id} fails with ${String(error)}`);
      return false;
    }
  }

  #record(name: string, share: Share, rules: Pick<LockCall, 'mayFail' | 'isOrdered'>): LockCall {
    const call = { client: this.#id, name, ...share, ...rules };
    this.calls.push(call);
    this.#context.cluster.world.count('busy calls');
    return call;
  }

  /** Campaigns for leadership, and records each period as the leader as one call. */
  async #lead(): Promise<void> {
    const record = (): LockCall => this.#record(ELECTION, ALONE, { mayFail: false, isOrdered: false });
    let first: LockCall | undefined = record();
    await this.#client.lead(ELECTION, (held) => {
      const call = first ?? record();
      first = undefined;
      return this.#work(call, held, () => this.#hasMadeAllCalls);
    });
  }

  #drawLimit(): Limit {
    if (this.#random.chance(0.7)) return {};
    if (this.#random.chance(0.5)) return { wait: this.#random.pick([0, 30, 300]) };
    const controller = new AbortController();
    this.process.clock.setTimer(this.#random.between(0, this.#random.pick([5, 300])), () => controller.abort());
    return { signal: controller.signal };
  }

  async #call(): Promise<void> {
    const { scenario, cluster } = this.#context;
    const [client, random] = [this.#client, this.#random];
    const kind = random.pick(['mutex', 'rwlock', 'semaphore']);
    const name = `${kind} ${random.int(scenario.busy.names)}`;
    const limit = this.#drawLimit();
    const isLimited = Object.keys(limit).length > 0;
    // Below cluster version 11, the requests for a semaphore race, and one with another size is refused.
    const isOld = kind === 'semaphore' && scenario.version !== 'new';
    const size = { permits: random.pick([3, 3, 3, 4]), weight: random.pick([1, 1, 2]) };
    const share = kind === 'semaphore' ? size : kind === 'rwlock' && random.chance(0.7) ? READER : ALONE;
    const call = this.#record(name, share, { mayFail: isLimited || isOld, isOrdered: !isOld });
    const work = (held: Held): Promise<void> => this.#work(call, held, () => true);
    const hold = async (acquiring: Promise<Lock>): Promise<void> => {
      await using lock = await acquiring;
      await work(lock);
    };
    const run = (): Promise<void> => {
      if (kind === 'semaphore') return hold(client.semaphore(name, { ...size, ...limit }));
      if (kind === 'rwlock')
        return hold(share === READER ? client.readLock(name, limit) : client.writeLock(name, limit));
      return random.chance(0.5) ? client.using(name, work, limit) : hold(client.acquire(name, limit));
    };
    if (!(await this.#succeeds(run(), isLimited)) && call.hold === undefined) cluster.world.count('given up');
  }

  /** Works until `isEnough`. After the signal, it needs a while to end, and at times more than the grace. */
  async #work(call: LockCall, { token, signal }: Held, isEnough: () => boolean): Promise<void> {
    const { scenario, cluster, log } = this.#context;
    const { world } = cluster;
    const grace = Math.floor(this.ttl / 2);
    const place = log
      .queue(call.name)
      .holders.find((each) => each.token === token && log.session(each.session)?.terms.owner === this.#id);
    if (place === undefined && !scenario.isWild)
      world.fail(`mutual exclusion: ${this.#id} gets ${call.name} with token ${token}, which the log does not have`);
    const session = scenario.version === 'new' ? place?.session : undefined;
    const hold = { token, session, from: world.now, to: scenario.isWild ? world.now : Infinity };
    call.hold = hold;
    this.#holds.add(hold);
    const stopListening = onAbort(signal, () => {
      hold.to = Math.min(hold.to, world.now + grace / (1 + scenario.drift) - TIMER_SLACK);
      if (signal.reason instanceof LockError) world.count('lost holds');
    });
    do await world.sleep(this.#random.between(0, call.name === ELECTION ? 200 : 20));
    while (!isEnough() && !signal.aborted);
    if (signal.aborted) await world.sleep(this.#random.between(0, 1.3 * grace));
    stopListening();
    hold.to = Math.min(hold.to, world.now);
    this.#holds.delete(hold);
  }
}
