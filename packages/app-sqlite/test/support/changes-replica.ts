import { changesApp } from './app.js';
import { TestReplica } from './test-replica.js';

/** A `TestReplica` of a `changesApp`. */
export class ChangesReplica extends TestReplica {
  override maxBytes = 65_536;

  static async migrated(
    migrations: Record<string, string>,
    storage?: 'file' | 'memory',
    parts?: object,
  ): Promise<ChangesReplica> {
    const test = new ChangesReplica(changesApp(migrations, parts), storage);
    await test.migrate();
    return test;
  }

  /** A replica of another build that has applied this log. By default, that build has no schema and no command. */
  async follower(migrations?: Record<string, string>, storage: 'file' | 'memory' = 'memory'): Promise<ChangesReplica> {
    const app =
      migrations === undefined ? changesApp({ none: '' }, { commands: { none: () => 0 } }) : changesApp(migrations);
    const follower = new ChangesReplica(app, storage);
    await follower.apply(this.log);
    return follower;
  }
}
