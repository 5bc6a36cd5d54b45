// The bundle wraps two classes of the product in these functions, so that checks reach objects that `start` hides.
import type { Replica } from '@lolraft/app/internal';
import type { ShardApp } from '@lolraft/sharding';
import { type Runtime, runtime } from '../runtime/current.js';

/** By process: what is called for each new object. */
export const probes = new WeakMap<Runtime, { replica?(replica: Replica): void; shard?(app: ShardApp): void }>();

export function probeReplica(Base: typeof Replica): typeof Replica {
  return class extends Base {
    constructor(...[app, options]: ConstructorParameters<typeof Replica>) {
      // Without a folder, SQLite stays in memory, and needs no thread. Nor does the watchdog write a file.
      const hasLimits = 'replicate' in app;
      super(app, {
        ...options,
        folder: undefined,
        incidents: hasLimits ? options.incidents && Object.assign(options.incidents, { file: undefined }) : undefined,
      });
      probes.get(runtime())?.replica?.(this);
    }
  };
}

export function probeShardApp(Base: typeof ShardApp): typeof ShardApp {
  return class extends Base {
    constructor(...parameters: ConstructorParameters<typeof ShardApp>) {
      super(...parameters);
      probes.get(runtime())?.shard?.(this);
    }
  };
}
