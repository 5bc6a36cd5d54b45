import { diskWarning, UsageError } from '@lolraft/tool-process-kit';
import { failureText } from './errors.js';
import { etcdVersion } from './etcd/etcd-cluster.js';
import { appRows } from './modes/app-rows.js';
import { archiveDays } from './modes/archive-days.js';
import { benchmark } from './modes/benchmark.js';
import { core } from './modes/core.js';
import { failover } from './modes/failover.js';
import { flame } from './modes/flame.js';
import { goClient } from './modes/go-client.js';
import { goals } from './modes/goals.js';
import { groups } from './modes/groups.js';
import { handover } from './modes/handover.js';
import { libraries } from './modes/libraries.js';
import { links } from './modes/links.js';
import { lock } from './modes/lock.js';
import { migrations } from './modes/migrations.js';
import { overview } from './modes/overview.js';
import { profile } from './modes/profile.js';
import { print, logProgress } from './modes/output.js';
import { shards } from './modes/shards.js';
import { soak } from './modes/soak.js';
import { start } from './modes/start.js';
import { state } from './modes/state.js';
import { watchers } from './modes/watchers.js';
import { writes } from './modes/writes.js';
import { DEFAULT_PROFILE_FOLDER, parseOptions, USAGE, type BenchOptions, type TargetName } from './options.js';

/** The requested targets that are installed. @throws {UsageError} if there are none. */
function available(options: BenchOptions): TargetName[] {
  const hasEtcd = etcdVersion() !== undefined;
  if (!hasEtcd && options.targets.includes('etcd')) {
    logProgress('etcd is not installed here (in Debian: etcd-server): going on without it');
  }
  const targets = options.targets.filter((target) => target !== 'etcd' || hasEtcd);
  if (targets.length === 0) throw new UsageError('nothing is left to measure');
  return targets;
}

async function main(): Promise<void> {
  // npm runs a script in the root of the checkout, but paths are relative to where the user typed the command.
  const { npm_lifecycle_event: script, INIT_CWD: typedIn } = process.env;
  if (script === 'bench' && typedIn !== undefined) process.chdir(typedIn);
  const options = parseOptions(process.argv.slice(2));
  if (options === 'help') print(USAGE);
  else if (options.flame !== undefined) await flame(options.flame, options.profile ?? DEFAULT_PROFILE_FOLDER);
  else if (options.core) await core(options);
  else if (options.state !== undefined) state(options, options.state);
  else {
    const warning = diskWarning(options.data);
    if (warning !== undefined) logProgress(`warning: ${warning}`);
    if (options.groups !== undefined) await groups(options, options.groups);
    else if (options.appRows !== undefined) await appRows(options, options.appRows);
    else if (options.migrations !== undefined) await migrations(options, options.migrations);
    else if (options.archiveDays !== undefined) await archiveDays(options, options.archiveDays);
    else if (options.start !== undefined) await start(options, options.start);
    else if (options.handover !== undefined) await handover(options, options.handover);
    else if (options.failover !== undefined) await failover(options, options.failover);
    else if (options.watchers !== undefined) await watchers(options, options.watchers);
    else if (options.repair !== undefined || options.split !== undefined) await shards(options);
    else if (options.goClient) await goClient(options);
    else if (options.lock !== undefined) await lock(available(options), options, options.lock);
    else if (options.libraries !== undefined) await libraries(options, options.libraries);
    else if (options.goals !== undefined) await goals(options, options.goals);
    else if (options.links !== undefined) await links(options, options.links);
    else if (options.writes !== undefined) await writes(options, options.writes);
    else if (options.overview) await overview(available(options), options);
    else if (options.profile !== undefined) await profile(options.profile, options);
    else if (options.idleElections !== undefined) await soak(available(options), options, options.idleElections);
    else await benchmark(available(options), options);
  }
}

// Exit handlers end the servers and remove their data.
for (const [signal, code] of [
  ['SIGINT', 130],
  ['SIGTERM', 143],
] as const) {
  process.once(signal, () => process.exit(code));
}

main().catch((error: unknown) => {
  if (error instanceof UsageError) logProgress(`${error.message}\n\n${USAGE}`);
  else logProgress(failureText(error));
  process.exitCode = error instanceof UsageError ? 2 : 1;
});
