// The bundle wraps classes of the product in these functions, so that checks reach objects that `start` hides.
import type { Replica, Watchdog } from '@lolraft/app/internal';
import type { ShardableApp, ShardApp } from '@lolraft/sharding';
import { type Runtime, runtime } from '../runtime/current.js';

interface Probes {
  replica?(replica: Replica): void;
  shard?(app: ShardApp, wrapped: ShardableApp): void;
  /** The node's service has accepted a notice of another member's watchdog. */
  notice?(payload: Uint8Array): void;
}

/** By process: what is called for each new object. */
export const probes = new WeakMap<Runtime, Probes>();

/** Gives each simulated process its own watchdog. */
export function probeWatchdog(Base: typeof Watchdog): typeof Watchdog {
  const watchdogs = new WeakMap<Runtime, Watchdog>();
  const get = (): Watchdog => {
    const known = watchdogs.get(runtime());
    if (known !== undefined) return known;
    const watchdog = Reflect.construct(Base, []) as Watchdog;
    // The watchdog's exit listener would keep the seed in memory.
    process.off('exit', process.listeners('exit').at(-1) as () => void);
    watchdogs.set(runtime(), watchdog);
    return watchdog;
  };
  return Object.defineProperty(Base, 'shared', { get });
}

export function probeReplica(Base: typeof Replica): typeof Replica {
  return class extends Base {
    constructor(...[app, options]: ConstructorParameters<typeof Replica>) {
      // Without a folder, SQLite stays in memory, and needs no thread. Nor does the watchdog write a file.
      super(app, {
        ...options,
        folder: undefined,
        incidents: options.incidents && Object.assign(options.incidents, { file: undefined }),
      });
      probes.get(runtime())?.replica?.(this);
    }
  };
}

export function probeShardApp(Base: typeof ShardApp): typeof ShardApp {
  return class extends Base {
    constructor(...parameters: ConstructorParameters<typeof ShardApp>) {
      super(...parameters);
      probes.get(runtime())?.shard?.(this, parameters[0]);
    }
  };
}

interface Closable {
  close(): void;
}

const openConnections = new Set<Closable>();

/** Tracks the connections to SQLite that are open, for `closeConnections`. */
export function probeConnection(Base: new (...parameters: unknown[]) => Closable): typeof Base {
  return class extends Base {
    constructor(...parameters: unknown[]) {
      super(...parameters);
      openConnections.add(this);
    }

    override close(): void {
      openConnections.delete(this);
      super.close();
    }
  };
}

/** Closes the connections that a seed has left open. The binding keeps their SQL functions, and so the whole seed. */
export function closeConnections(): void {
  for (const connection of openConnections) connection.close();
}
