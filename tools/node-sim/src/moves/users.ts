import { RaftError } from '@lolraft/raft-core';
import { checkLinearizability, type MapInput, type MapOutput, mapModel, type Operation } from '@lolraft/raft-testkit';
import { connect } from 'lolraft';
import type { Cluster } from '../world/cluster.js';
import { Violation, WorldProcess } from '../world/world.js';
import { KEYS, MAP_APP } from './app.js';

type Client = ReturnType<typeof MAP_APP.createClient>;
type Input = Extract<MapInput, { type: 'get' | 'put' | 'cas' }>;

async function send({ commands, queries }: Client, input: Input): Promise<MapOutput> {
  if (input.type === 'get') return { value: await queries.get(input.key) };
  return input.type === 'put' ? { value: await commands.put(input) } : { done: await commands.cas(input) };
}

/** The clients of the map, and the history of their calls. */
export class Users {
  /** Milliseconds that the longest call took. */
  longest = 0;
  readonly #cluster: Cluster;
  readonly #padding: number;
  readonly #history: Operation<MapInput, MapOutput>[] = [];
  #values = 0;

  /** @param padding how many characters a value has at most. Large ones move in more than one piece. */
  constructor(cluster: Cluster, padding: number) {
    this.#cluster = cluster;
    this.#padding = padding;
  }

  /** Runs one client until the time `end`, and then reads all keys. */
  run(name: string, end: number): Promise<void> {
    const { world, endpoints } = this.#cluster;
    return new WorldProcess(world).run(async () => {
      const client = connect(MAP_APP, endpoints, {
        timeout: 3_000,
        attemptTimeout: 500,
        log: (line: string) => world.log(line),
      });
      while (world.now < end) {
        await this.#call(name, client, this.#draw());
        await world.sleep(world.random.between(0, 200));
      }
      for (const key of KEYS) await this.#call(name, client, { type: 'get', key });
    });
  }

  check(): void {
    const result = checkLinearizability(mapModel(), this.#history, 2_000_000);
    if (result.type === 'violation') throw new Violation(`not linearizable: key ${String(result.key)}`);
  }

  #draw(): Input {
    const { random } = this.#cluster.world;
    const key = random.pick(KEYS);
    const value = `${++this.#values}${'.'.repeat(random.pick([0, this.#padding]))}`;
    const last = this.#history.findLast(({ input }) => input.key === key && input.type === 'put')?.input;
    const expected = last?.type === 'put' ? last.value : null;
    return random.pick<Input>([
      { type: 'get', key },
      { type: 'put', key, value },
      { type: 'cas', key, expected, value },
    ]);
  }

  async #call(process: string, client: Client, input: Input): Promise<void> {
    const { world } = this.#cluster;
    const called = world.now;
    try {
      const output = await send(client, input);
      this.#history.push({ process, input, output, called, returned: world.now });
      this.longest = Math.max(this.longest, world.now - called);
    } catch (error) {
      // Only timeouts and expired sessions may surface. The client retries everything else.
      if (!(error instanceof RaftError) || !['DEADLINE_EXCEEDED', 'SESSION_EXPIRED'].includes(error.code))
        world.fail(`surfaced error: ${process} has received ${String(error)}`);
      else if (error.outcome === 'unknown')
        this.#history.push({ process, input, output: undefined, called, returned: Infinity });
    }
  }
}
