import { type Lock, type LockClient, LockError, type Session } from '@lolraft/lock-client';
import { RaftError } from '@lolraft/raft-core';
import type { SimRandom } from '@lolraft/raft-testkit';
import type { SessionId } from '@lolraft/lock';
import type { WorldProcess } from '../world/world.js';
import { newClient } from './new-client.js';
import type { SimContext } from './context.js';

interface Section {
  readonly lock: Lock;
  readonly token: number;
  readonly session: SessionId;
  readonly ttl: number;
}

/** The workload of one real `LockClient`, on a simulated process, clock and network. */
export class User {
  readonly id: string;
  readonly process: WorldProcess;
  readonly #client: LockClient;
  readonly #world: SimContext;
  readonly #random: SimRandom;
  readonly #sessions = new Map<SessionId, Session>();
  #section: Section | undefined;
  /** Completes the history if the client is killed now. */
  #ifKilled: () => void = () => undefined;
  isDone = false;

  constructor(world: SimContext, id: string) {
    this.id = id;
    this.#world = world;
    this.#random = world.cluster.world.kernel.random.fork();
    ({ process: this.process, client: this.#client } = newClient(world, this.#random, { owner: id }));
  }

  /** Acquires locks in sessions until the load phase ends. */
  begin(): void {
    this.#does(async () => {
      while (!this.#world.isOver) await this.#live();
    });
  }

  /** Acquires each lock once in its own session, to check liveness. */
  takeEach(): void {
    this.#does(async () => {
      for (const name of this.#world.scenario.names) {
        const lock = await this.#client.acquire(name, { ttl: 10_000 });
        this.#world.checkHeld(name, lock, this.id);
        await lock.release();
      }
    });
  }

  close(): void {
    this.#does(() => this.#client.close());
  }

  /** Kills the client without closing its sessions. */
  kill(): void {
    this.process.kill();
    this.#ifKilled();
  }

  #does(what: () => Promise<void>): void {
    this.isDone = false;
    this.process.input(() => {
      what().then(
        () => {
          this.isDone = true;
        },
        (error: unknown) => this.#world.cluster.world.kernel.escaped(error),
      );
    });
  }

  #pause(most: number): Promise<void> {
    return new Promise((resolve) => {
      this.process.clock.setTimer(this.#random.between(1, most), resolve);
    });
  }

  /** Runs a call that a fault may fail. Any other error is a bug. */
  async #attempt<T>(what: () => Promise<T>): Promise<T | undefined> {
    try {
      return await what();
    } catch (error) {
      if (error instanceof LockError || error instanceof RaftError) return undefined;
      throw error;
    }
  }

  async #live(): Promise<void> {
    const ttl = this.#random.pick(this.#world.scenario.ttls);
    const session = await this.#attempt(() => this.#client.session({ ttl }));
    if (session === undefined) {
      await this.#pause(200);
      return;
    }
    const id = session.id as SessionId;
    this.#sessions.set(id, session);
    for (let left = 1 + this.#random.int(5); left > 0 && session.isAlive && !this.#world.isOver; left--) {
      if (this.#random.chance(0.2)) await this.#queryHolder();
      await this.#take(session);
      await this.#pause(50);
    }
    await this.#attempt(() => session.close());
    this.#sessions.delete(id);
  }

  /** Queries the holder of a lock. */
  async #queryHolder(): Promise<void> {
    const { history, cluster, scenario } = this.#world;
    const name = this.#random.pick(scenario.names);
    const called = cluster.world.now;
    const response = await this.#attempt(async () => ({ details: await this.#client.describe(name) }));
    if (response === undefined) return;
    const [holder] = response.details?.holders ?? [];
    history.sees(name, called, holder?.session ?? null, holder?.token);
  }

  async #take(session: Session): Promise<void> {
    const { history, cluster, scenario } = this.#world;
    const name = this.#random.pick(scenario.names);
    const id = session.id as SessionId;
    const timeout = this.#random.pick([{}, {}, { wait: 0 }, { wait: 300 }]);
    const acquisition = history.beginAcquire(name, id);
    this.#ifKilled = acquisition.fails;
    const lock = await this.#attempt(() => this.#client.acquire(name, { session, ...timeout }));
    // The hold may already be lost at the first check.
    if (lock?.isHeld !== true) {
      acquisition.fails();
      this.#ifKilled = () => undefined;
      return;
    }
    const { token } = lock;
    const section: Section = { lock, token, session: id, ttl: session.ttl };
    this.#section = section;
    const held = acquisition.holds(token);
    this.#ifKilled = held.isLost;
    const until = cluster.world.now + this.#random.between(0, scenario.holdMax * session.ttl);
    // Pause while holding the lock, as in a long garbage collection.
    if (this.#random.chance(scenario.stops)) await this.#pausePastTtl(section);
    let isHeld = this.#world.checkHeld(name, lock, id);
    while (isHeld && cluster.world.now < until && !this.#world.isOver) {
      held.isSeen();
      if (this.#random.chance(0.5)) await this.#add(name, section);
      else await this.#pause(60);
      isHeld = this.#world.checkHeld(name, lock, id);
    }
    if (isHeld) {
      held.isSeen();
      this.#ifKilled = () => undefined;
      const released = held.gives();
      const response = await this.#attempt(() => lock.release().then(() => true));
      // If the session ended first, the cluster has not confirmed the release.
      if (response === true && session.isAlive) released();
    } else held.isLost();
    this.#ifKilled = () => undefined;
    this.#section = undefined;
  }

  /** Checks the hold, then increments the register. Any time may pass after the check and in transit. */
  async #add(name: string, section: Section): Promise<void> {
    const { lock, token } = section;
    const register = this.#world.register(name);
    const isHeld = (): boolean => lock.isHeld;
    if (!isHeld()) return;
    const value = await this.#roundTrip(() => register.read(token));
    if (value === undefined || !isHeld()) return;
    // The worst moment for a pause: only the fencing token protects the register.
    if (this.#random.chance(this.#world.scenario.stops)) await this.#pausePastTtl(section);
    await this.#roundTrip(() => register.write(token, value + 1));
  }

  /** Pauses for long enough that the session expires. */
  #pausePastTtl({ ttl }: Section): Promise<void> {
    this.process.block(ttl * this.#random.between(0.5, 3));
    return new Promise((resolve) => {
      this.process.input(resolve);
    });
  }

  /** Simulates a round trip to the register. */
  #roundTrip<T>(call: () => T): Promise<T> {
    const { kernel } = this.#world.cluster.world;
    const delay = (): number => this.#random.between(0.5, this.#random.chance(0.1) ? 400 : 10);
    return new Promise((resolve) => {
      kernel.after(delay(), () => {
        const result = call();
        kernel.after(delay(), () => {
          this.process.input(() => {
            resolve(result);
          });
        });
      });
    });
  }

  /** Rechecks a hold after the lock was granted to another client. A paused process checks when it resumes. */
  recheck(name: string): void {
    const section = this.#section;
    if (section?.lock.name !== name) return;
    this.process.input(() => {
      if (this.#section === section) this.#world.checkHeld(name, section.lock, section.session);
    });
  }

  has(id: SessionId): boolean {
    return this.#sessions.has(id);
  }

  /** Checks that the client does not consider this expired session alive. */
  doubts(id: SessionId): void {
    const session = this.#sessions.get(id);
    if (session === undefined) return;
    this.process.input(() => {
      if (session.isAlive) this.#world.outlived(this.id, id);
    });
  }
}
