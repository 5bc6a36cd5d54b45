import type { AppStatus, DeclaredApp, EffectRun } from '@lolraft/app';
import { shardApp } from '@lolraft/sharding/declared';
import { SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { connect, start } from 'lolraft';
import type { Launch } from '../world/cluster.js';
import { startOptions } from '../world/launch.js';
import { attempt, Violation, type World } from '../world/world.js';
import { type Account, type BankBuild, bankApp, type Order } from './bank-app.js';
import { type Client, type ClientTarget, type Contents, KEYS, keyOf, type Service } from './service.js';

/** What the clients and nodes have in common, with and without shards. */
interface Calls {
  readonly commands: Record<'order' | 'credit' | 'bid', (input: object, options?: object) => Promise<number>>;
  readonly queries: { account(input: object): Promise<Account> };
  status(): Promise<AppStatus>;
}

interface Workers extends Calls {
  handle(name: string, handler: (order: Order, run: EffectRun) => Promise<unknown>, options: object): void;
}

function sharded(app: DeclaredApp): ReturnType<typeof shardApp<DeclaredApp>> {
  const key = ({ account }: Order): string => account;
  return shardApp(app, { order: key, credit: key, bill: key, bid: key, account: key } as never);
}

/** A declared app, through `start` and `connect`. */
export class Bank implements Service {
  readonly hasShards: boolean;
  readonly inSqlite: boolean;
  /** The build with which nodes start from now on. */
  build: BankBuild = { version: 1, fee: 0 };
  mayDiffer = false;
  readonly #world: World;
  /** Whether some orders start the chain of billing timers. With these timers, a cluster is never idle. */
  readonly #bills: boolean;
  /** By key: the input of an effect, in all clusters. */
  readonly #effects = new Map<string, string>();

  constructor(world: World, kind: 'memory' | 'sqlite' | 'shards') {
    this.#world = world;
    this.hasShards = kind === 'shards';
    this.inSqlite = kind === 'sqlite';
    this.#bills = world.random.chance(0.5);
  }

  readonly launch: Launch = async (settings) => {
    const app = bankApp(this.build, this.inSqlite, () => settings.staging.checkTask('a timer'));
    const node = this.hasShards
      ? await start({ ...startOptions(settings), app: sharded(app), shards: { splitAt: ['m'] } })
      : await start({ ...startOptions(settings), app, sqlite: this.inSqlite ? SQLITE_BINDING : undefined });
    const workers = node as unknown as Workers;
    for (const name of ['pay', 'charge'])
      workers.handle(
        name,
        async (order, { key }) => {
          settings.staging.checkTask(`the effect ${name}`);
          this.#checkKey(key, `${name} ${order.id}`);
          if (name === 'pay') await workers.commands.credit(order);
        },
        { attempts: Infinity },
      );
    return { host: 'host' in node ? node.host : node.raft.host, close: () => node.close() };
  };

  #checkKey(key: string, input: string): void {
    const known = this.#effects.get(key) ?? input;
    if (known !== input) this.#world.fail(`one key for two effects: ${input} has the key of ${known}`);
    this.#effects.set(key, input);
  }

  calls({ endpoints, settings }: ClientTarget): Calls {
    const app = bankApp({ ...this.build, version: 1, isMigrated: false }, this.inSqlite);
    const options = { cluster: settings.name, log: (line: string) => this.#world.log(line) };
    return (this.hasShards
      ? connect(sharded(app), endpoints, options)
      : connect(app, endpoints, options)) as unknown as Calls;
  }

  connect(target: ClientTarget): Client {
    const world = this.#world;
    const calls = this.calls(target);
    const accounts = (): Promise<Account[]> => Promise.all(KEYS.map((account) => calls.queries.account({ account })));
    return {
      write: async (id) => {
        const order = { id, account: keyOf(id), to: keyOf(id + 2), bills: this.#bills && keyOf(id) === KEYS[0] };
        const send = (timeout: number): Promise<number> =>
          calls.commands.order(order, { idempotencyKey: `${id}`, timeout });
        return String((await attempt(send(world.random.pick([3, 2_000, 2_000, 2_000])))) ?? (await send(10_000)));
      },
      read: async () => contentsOf(await accounts()),
      async audit() {
        await world.until('the effects end', async () => (await attempt(calls.status()))?.effects === 0, 10 * 60_000);
        const total = (await accounts()).reduce((sum, { balance }) => sum + balance, 0);
        if (total !== 0)
          throw new Violation(
            `wrong total: the cluster at ${target.endpoints[0]} is off by ${total}, and has no pending effect`,
          );
      },
    };
  }
}

/** The bids count as the write 0, which no client makes. */
function contentsOf(accounts: readonly Account[]): Contents {
  const contents = new Map([[0, accounts.map(({ bids }) => bids).join()]]);
  for (const [id, fee] of accounts.flatMap(({ orders }) => orders)) {
    if (contents.has(id)) throw new Violation(`applied twice: order ${id}`);
    contents.set(id, String(fee));
  }
  return contents;
}
