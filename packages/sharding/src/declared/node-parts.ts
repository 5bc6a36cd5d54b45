import type { Background, DeclaredApp } from '@lolraft/app';
import type { CallHold, LocalReport, RestorePlan } from '@lolraft/app/internal';
import type { ClientTransport, RaftHost, RestoreSource, SnapshotPart } from '@lolraft/raft-core';
import { joinShards } from '../backup/join-shards.js';
import { type ReadShardsOptions, SHARD_TIMEOUT } from '../backup/read-shards.js';
import { saveBackup } from '../backup/save-backup.js';
import { ShardClient } from '../client/shard-client.js';
import { FailureReporter } from '../host/failure-reporter.js';
import { type ShardComposition, shardComposition } from '../host/shard-composition.js';
import { HostNote } from '../host/host-note.js';
import { ShardRuntime } from '../host/shard-runtime.js';
import type { ShardRuntimeOptions } from '../host/shard-runtime-options.js';
import { tlsOnly } from '../host/tls-only.js';
import { namesText } from '../survey/diagnose.js';
import { hostShardedApp } from './host-sharded-app.js';
import { planOfBackup } from './restore-plan.js';
import type { AppWithKeys } from './shard-keys.js';
import { readShardOptions, type ShardOptions } from './shard-options.js';

interface ComposeOptions extends Pick<ShardRuntimeOptions, 'initial' | 'members'> {
  /** A result of `convertBackup`. */
  readonly restore: RestoreSource | undefined;
  readonly clients: ClientTransport;
  readonly credential: string | undefined;
  readonly usesTls: boolean;
}

/** What `start` of lolraft needs to run one node of a sharded app. */
export interface NodeParts<A extends DeclaredApp> extends Pick<Background<A>, 'handle' | 'cron'> {
  readonly localReport: () => LocalReport;
  /** Names the groups on this node whose last migration has failed. */
  readonly failedMigrations: () => string;
  readonly pauseWork: () => void;
  readonly callHold: (key: string | undefined, isClosing: boolean) => CallHold | undefined;
  /** What the code would do with a result of `convertBackup`. It reads the entire result. @throws {RaftError} */
  readonly planOfBackup: (converted: RestoreSource) => Promise<RestorePlan | undefined>;
  /** Turns a backup into the snapshot of the first group. `warn` receives what the conversion drops. */
  readonly convertBackup: (backup: RestoreSource, warn: (text: string) => void) => RestoreSource;
  readonly compose: (options: ComposeOptions) => ShardComposition & {
    readonly saveShards: (
      signal: AbortSignal,
      options?: Pick<ReadShardsOptions, 'onSaved'>,
    ) => AsyncIterable<SnapshotPart>;
    readonly attach: (host: RaftHost) => Promise<() => Promise<void>>;
  };
  /** Whether the host has read a map of shards, also before its last start. */
  readonly hasSeenMap: (host: RaftHost) => boolean;
  /** The addresses of the hosts that the node knew at its start. */
  readonly endpoints: () => readonly string[];
}

/** Caches a report for one turn. A dozen health checks read it at each survey, and it visits every local group. */
function oncePerTurn(read: () => LocalReport): () => LocalReport {
  let report: LocalReport | undefined;
  return () => {
    if (report === undefined) queueMicrotask(() => (report = undefined));
    return (report ??= read());
  };
}

/** @throws {InvalidArgumentError} */
export function nodeParts<A extends DeclaredApp>(
  sharded: AppWithKeys<A>,
  options: ShardOptions,
  log: (line: string) => void,
  others?: Parameters<typeof hostShardedApp>[1],
): NodeParts<A> {
  const { replicas, zone, policy, dropIdempotencyKeys } = readShardOptions(options, log);
  const splitAt = [...(options.splitAt ?? [])];
  const app = hostShardedApp(sharded, { ...others, log, dropIdempotencyKeys });
  const failures = new FailureReporter(log);
  let composed: ShardRuntime | undefined;
  const readReport = oncePerTurn(() => app.localReport(composed?.ownGroups));
  return {
    handle: app.handle,
    cron: app.cron,
    localReport() {
      const report = readReport();
      const obstacles = composed?.switchObstacles ?? [];
      if (obstacles.length === 0) return report;
      return { ...report, switchProblem: `the logs of calls cannot end yet, because ${obstacles.join('; ')}` };
    },
    pauseWork: app.pauseWork,
    callHold: app.callHold,
    failedMigrations: () => namesText(app.failedMigrations().sort()),
    convertBackup: (backup, warn) => joinShards(backup, app, warn),
    planOfBackup: (converted) => planOfBackup(sharded.app, converted),
    hasSeenMap: (host) => (composed?.directory?.known.epoch ?? 0) > 0 || new HostNote(host).mapId !== undefined,
    endpoints: () => composed?.endpoints ?? [],
    compose({ initial, members, restore, clients, credential, usesTls }) {
      const runtime = new ShardRuntime({
        initial,
        members,
        firstSnapshot: restore,
        app,
        replicas,
        zone,
        policy,
        log,
        cuts: () => splitAt,
        onTrouble: (what, error) => failures.add(what, error),
      });
      composed = runtime;
      const transport = usesTls ? tlsOnly(clients) : clients;
      return {
        ...shardComposition(runtime, 'text'),
        async *saveShards(signal, { onSaved } = {}) {
          await runtime.untilRestored(signal);
          await using shards = new ShardClient({ transport, credential, endpoints: runtime.endpoints });
          yield* saveBackup(shards, { signal, timeout: SHARD_TIMEOUT, onSaved });
        },
        async attach(host) {
          await runtime.begin(host, { clients: transport, credential });
          return () => runtime.close();
        },
      };
    },
  };
}
