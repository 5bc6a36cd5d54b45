import { attempt, Violation } from '../world/world.js';
import type { Reading, Write } from './app.js';
import type { Hosts } from './hosts.js';

export const KEYS: readonly string[] = ['a', 'h', 'p', 'x'];

/** The most bytes of a key's rows. It is not imported, so that a higher limit fails the check. */
const MAX_KEY_BYTES = 1024 * 1024;
const TIMEOUT = 5_000;

interface Acknowledged {
  readonly write: Write;
  readonly idempotencyKey: string | undefined;
  /** The token in the write's response. Undefined if replicas may have produced different tokens. */
  readonly token: string | undefined;
}

/** What callers know at some moment. */
interface Knowledge {
  readonly writes: Acknowledged[];
  /** By key and table: the value that the migration has given it. */
  readonly migrated: Map<string, number>;
}

/** The callers of the ledger. They compare each reading with what they have been told before it. */
export class Users {
  readonly #hosts: Hosts;
  #known: Knowledge = { writes: [], migrated: new Map() };
  #lastId = 0;

  constructor(hosts: Hosts) {
    this.#hosts = hosts;
  }

  /** Writes to a key, and returns whether the write was acknowledged. */
  async write(key: string): Promise<boolean> {
    const { world, client, mayDiffer } = this.#hosts;
    const { random } = world;
    const write = { key, id: ++this.#lastId, delay: random.chance(0.2) ? 1 + random.int(2_000) : undefined };
    const idempotencyKey = random.chance(0.5) ? String(write.id) : undefined;
    const token = await attempt(client.commands.add(write, { timeout: TIMEOUT, idempotencyKey }));
    world.log(`write ${write.id} to ${key}: ${String(token)}`);
    if (token === undefined) return false;
    this.#known.writes.push({ write, idempotencyKey, token: mayDiffer ? undefined : token });
    world.count('write');
    return true;
  }

  /** Reads a key, and checks the result. Returns undefined if the call has failed. @throws {Violation} */
  async read(key: string): Promise<Reading | undefined> {
    const { writes, migrated } = this.now();
    const reading = await attempt(this.#hosts.client.queries.read({ key }, { timeout: TIMEOUT }));
    if (reading === undefined) return undefined;
    const tokens = new Map(reading.rows.map(({ id, token }) => [id, token]));
    for (const { write, token = tokens.get(write.id) } of writes)
      if (write.key === key && (token === undefined || tokens.get(write.id) !== token))
        throw new Violation(`lost write: ${write.id} has ${String(tokens.get(write.id))}, and had ${String(token)}`);
    if (reading.writes !== tokens.size)
      throw new Violation(`wrong count: ${key} has ${tokens.size} rows for ${reading.writes} writes`);
    if (reading.padding > MAX_KEY_BYTES) throw new Violation(`large key: ${key} has ${reading.padding} bytes`);
    for (const table of ['tag', 'note'] as const) {
      const [name, value] = [`the ${table} of ${key}`, reading[table]];
      if (migrated.has(name) && migrated.get(name) !== value)
        throw new Violation(`migrated value changed: ${name} is ${String(value)}, and was ${migrated.get(name)}`);
      if (value !== undefined) this.#known.migrated.set(name, value);
    }
    return reading;
  }

  async writeAll(): Promise<void> {
    const { world } = this.#hosts;
    await Promise.all(KEYS.map((key) => world.until(`${key} takes a write`, () => this.write(key))));
  }

  readAll(): Promise<Reading[]> {
    return Promise.all(
      KEYS.map(async (key) => {
        let reading: Reading | undefined;
        await this.#hosts.world.until(`${key} is served`, async () => (reading = await this.read(key)) !== undefined);
        return reading as Reading;
      }),
    );
  }

  /** Calls `keys` while the work runs. @param pause the most milliseconds between two calls. */
  async during<T>(work: Promise<T>, pause: number, keys = KEYS): Promise<T> {
    const { world } = this.#hosts;
    const { random } = world;
    const calls: Promise<unknown>[] = [];
    let [isOver, open] = [false, 0];
    const ended = work.finally(() => (isOver = true));
    const load = async (): Promise<void> => {
      for (; !isOver; await Promise.race([ended, world.sleep(random.between(0, pause))])) {
        // Calls pile up while a group has no leader, and would only cost time.
        if (open > 2) continue;
        open++;
        const key = random.pick(keys);
        const call = (random.chance(0.25) ? this.read(key) : this.write(key)).finally(() => open--);
        world.spawn(call);
        calls.push(call);
      }
      await Promise.all(calls);
    };
    return (await Promise.all([ended, load()]))[0];
  }

  /** Returns what callers know now. A backup that begins now must have all of it. */
  now(): Knowledge {
    const { writes, migrated } = this.#known;
    return { writes: [...writes], migrated: new Map(migrated) };
  }

  /** Resets what callers know to an earlier moment, after a restore. */
  returnTo(known: Knowledge): void {
    this.#known = known;
  }

  /** Checks the final state. All hosts must run the newest release, and be ready. @throws {Violation} */
  async audit(): Promise<void> {
    const { world, client, newest } = this.#hosts;
    await world.until('the tasks end', async () => {
      const status = await attempt(client.status());
      return status?.timers === 0 && status.effects === 0;
    });
    const readings = await this.readAll();
    for (const [position, { upgrades, migrations }] of readings.entries())
      if (upgrades !== newest.version - 1 || migrations !== Number(newest.migration !== undefined))
        throw new Violation(`migration count: ${KEYS[position]} has had ${upgrades} old and ${migrations} named ones`);
    const rows = new Map(readings.flatMap(({ rows }) => rows.map((row) => [row.id, row])));
    for (const { write, idempotencyKey, token } of this.#known.writes) {
      const { fired, mailed } = rows.get(write.id) ?? {};
      if (write.delay !== undefined && !(fired && mailed)) throw new Violation(`lost task: write ${write.id}`);
      if (idempotencyKey === undefined || token === undefined || !world.random.chance(0.2)) continue;
      const again = await attempt(client.commands.add(write, { idempotencyKey }));
      if (again !== undefined && again !== token) throw new Violation(`applied twice: write ${write.id}, by its key`);
      world.count('repeated key');
    }
  }
}
