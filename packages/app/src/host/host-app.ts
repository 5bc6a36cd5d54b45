import { type CodedApp, InvalidArgumentError, type OptionsInput } from '@lolraft/raft-core';
import { readLog, checkOptionNames } from '@lolraft/raft-core/internal';
import type { DeclaredApp } from '../declaration.js';
import { versionOf } from '../define-app.js';
import type { EngineOptions } from '../machine/engine.js';
import { hasDatabase } from '../state/database.js';
import type { AppStatus, CallHold } from '../status.js';
import type { LocalReport } from '../group/call-counts.js';
import { Replica } from './replica.js';
import { type Background, Workers } from './workers.js';
import { type RestorePlan, restorePlan } from '../inspect/restore-plan.js';
import { errorHook, type ErrorHookOptions } from '../guard/error-hook.js';
import { Incidents } from '../guard/incidents.js';

/** A declared app as the `app` of one `RaftNode`. */
export interface HostedApp<A extends DeclaredApp> extends CodedApp<Uint8Array, Uint8Array>, Background<A> {
  /** The status as far as this node has applied its log, for metrics. */
  localStatus(): AppStatus;
  /** @internal */
  localReport(): LocalReport;
  /** @internal What this code would do with the installed backup. Call it after `install`. */
  restorePlan(): RestorePlan | undefined;
  /** @internal Whether the app logs changes, as far as this node has applied its log. */
  replicatesChanges(): boolean;
  /** @internal See `Deploy.callHold`. */
  callHold(isClosing: boolean): CallHold | undefined;
  /** @internal See `Workers.isPaused`. */
  pauseWork(): void;
  /** Closes the files of an app in SQLite. Call it after the node has stopped. */
  close(): Promise<void>;
}

export interface HostAppOptions {
  /** Gets warnings and errors, one line each, with control characters escaped. Default: standard error. */
  readonly log?: ((line: string) => void) | undefined;
}

/** Further options of `hostApp`. */
export interface SqliteOptions {
  /** For an app in SQLite: the module of the binding, `'node:sqlite'` or `'better-sqlite3'`, or its path. */
  readonly sqlite?: string | undefined;
  /** Lets a caller with the role `admin` read and write the database by `raftctl app sql`. Default: false. */
  readonly allowSql?: boolean | undefined;
  /**
   * The folder of the app's files, `state/GROUP` in the node's data directory. SQLite needs it. Without it, a node
   * does not remember the call that has ended its process, nor those that keep a log of calls from ending.
   */
  readonly folder?: string | undefined;
}

/**
 * Prepares a declared app for a node that you compose yourself. Call it once for each node.
 * @throws {InvalidArgumentError}
 */
export function hostApp<A extends DeclaredApp>(
  app: A,
  options: OptionsInput<HostAppOptions> & SqliteOptions & ErrorHookOptions = {},
): HostedApp<A> {
  const names = { log: true, sqlite: true, allowSql: true, folder: true, onError: true } as const;
  checkOptionNames('hostApp', options, names, { only: true });
  return hostedApp(app, options).hosted;
}

/** The result of `hostApp`, with its state machine. */
export function hostedApp<A extends DeclaredApp>(
  app: A,
  options: OptionsInput<HostAppOptions> & SqliteOptions & ErrorHookOptions & Pick<EngineOptions, 'takeDatabase'>,
): { readonly hosted: HostedApp<A>; readonly machine: Replica['machine'] } {
  const log = readLog(options.log, (line) => console.error(`${app.name}: ${line}`));
  const { sqlite, allowSql, folder, takeDatabase } = options;
  if (hasDatabase(versionOf(app).app) && (typeof folder !== 'string' || folder === ''))
    throw new InvalidArgumentError(`the state of ${app.name} is SQLite, so hostApp needs the option folder`);
  const workers = new Workers(app);
  const [onError, incidents] = [errorHook(options.onError, log), new Incidents(folder, log)];
  const replica = new Replica(app, { onError, incidents, log, workers, sqlite, allowSql, folder, takeDatabase });
  const hosted: HostedApp<A> = {
    ...replica.app,
    localStatus: () => replica.requests.status(),
    localReport: () => ({
      ...replica.report(),
      calls: workers.calls.list(),
      errors: workers.calls.errors.list(),
      oftenBlocking: incidents.oftenBlocking(),
    }),
    restorePlan: () => restorePlan(replica.machine),
    replicatesChanges: () => replica.machine.mode === 'changes',
    callHold: (isClosing) => replica.modes.changes.deploy?.callHold(isClosing),
    pauseWork: () => workers.pause(),
    close: () => replica.machine.close(),
    handle: workers.handle.bind(workers),
    cron: workers.cron.bind(workers),
    lead: workers.lead.bind(workers),
  };
  return { hosted, machine: replica.machine };
}
