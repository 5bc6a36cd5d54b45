import process from 'node:process';
import { withAdvice } from '@lolraft/raft-client/internal';
import { LocalFileError } from '../client/local-file-error.js';
import { AbortedError, InvalidArgumentError, RaftError, RemovedError, UnavailableError } from '@lolraft/raft-core';
import { createLog, switchLevelOnSignal } from '@lolraft/node/pino';
import { type End, supervise } from '@lolraft/node';
import { checkPorts } from '@lolraft/transport-kit/internal';
import type { Logger } from 'pino';
import { checkSettings } from '../settings/check-settings.js';
import { type Options, mergeWithFile, readConfig } from '../settings/config-file.js';
import type { NodeApp } from './node-app.js';
import { finishReplacement, replaceOldCopy, resumeReplacement } from '../cluster/old-copy.js';
import { markRemoved } from '../cluster/removed-mark.js';
import { dataPortsOf } from './data-ports.js';
import { checkFiles } from './security.js';
import { serve } from './serve.js';
import type { Settings } from '../settings/settings.js';
import { backupPeriodOf, checkLocations } from '../settings/check-locations.js';

const EXIT = { ended: 0, failed: 1, settings: 2, removedBefore: 3, cutShort: 4 } as const;

/**
 * Merges flags and environment over the configuration file, if any, and validates the result.
 * @param environment Keys of the options that come from the environment.
 * @throws {InvalidArgumentError}
 */
export function readSettings<Own extends object>(
  app: NodeApp<Own>,
  options: Readonly<Record<string, unknown>>,
  environment: readonly string[] = [],
): Settings & Own {
  const { config, checkConfig: _, ...values } = options;
  const file = typeof config === 'string' ? readConfig(config) : {};
  return checkSettings(app, mergeWithFile(file, { values, environment }));
}

function runOnce<Own extends object>(
  app: NodeApp<Own>,
  settings: Settings & Own,
  isReplacing: boolean,
  log: Logger,
): Promise<End> {
  return supervise({
    log,
    start: (signal) => serve(app, settings, log, signal),
    onStarted: ({ host }) => {
      const { address, clusterId: cluster } = host;
      log.info({ address, cluster, dataDir: settings.dataDir, pid: process.pid }, 'ready');
      if (isReplacing) finishReplacement(host, settings, log);
    },
    shutdownTimeout: settings.shutdownTimeout,
    cutShort: EXIT.cutShort,
  });
}

/** Runs the node until a signal or a failure ends it; resolves with the exit code. */
async function run<Own extends object>(app: NodeApp<Own>, settings: Settings & Own): Promise<number> {
  const log = createLog({ level: settings.logLevel, node: settings.id });
  const restoreLevel = switchLevelOnSignal(log);
  // Without a listener, SIGHUP would kill the process, and that would look like a deliberate stop.
  const onHangUp = (): void => {
    log.info('SIGHUP: certificates and access file are read anew, if configured');
  };
  process.on('SIGHUP', onHangUp);
  let end: End;
  try {
    for (let current: (Settings & Own) | undefined = await resumeReplacement(settings, log); ; ) {
      end = await runOnce(app, current, current !== settings, log);
      if (end.type === 'signal') break;
      // Replicas of placed groups can be replaced only by the app that places them.
      if (app.directory?.(current) !== undefined) break;
      current = await replaceOldCopy(current, end.error, log);
      if (current === undefined) break;
    }
  } catch (error) {
    return handleStartFailure(app.name, error, log);
  } finally {
    process.off('SIGHUP', onHangUp);
    restoreLevel();
  }
  if (end.type === 'signal') return EXIT.ended;
  if (end.error instanceof RemovedError) return handleRemoval(app.name, settings, end.error, log);
  process.stderr.write(`${app.name}: ${withAdvice(end.error)}\n`);
  return EXIT.failed;
}

function handleStartFailure(name: string, error: unknown, log: Logger): number {
  if (!(error instanceof RaftError || error instanceof LocalFileError)) throw error;
  // A signal has aborted the search for a cluster.
  if (error instanceof AbortedError) return EXIT.ended;
  log.fatal({ code: error.code }, withAdvice(error));
  process.stderr.write(`${name}: ${withAdvice(error)}\n`);
  if (error instanceof RemovedError) return EXIT.removedBefore;
  return error.code === 'INVALID_ARGUMENT' ? EXIT.settings : EXIT.failed;
}

/** Records and reports the node's removal. A removal is intentional, so the exit code is 0. */
function handleRemoval(name: string, settings: Settings, removed: RemovedError, log: Logger): number {
  try {
    markRemoved(settings, removed);
  } catch (error) {
    log.warn({ err: error }, 'cannot record the removal of this node: after a restart, it checks with the cluster');
  }
  log.info({ code: removed.code }, removed.message);
  process.stderr.write(`${name}: ${removed.code}: ${removed.message}\n`);
  return EXIT.ended;
}

/** Runs the `serve` command. Resolves with the exit code. */
export async function runServe<Own extends object>(
  app: NodeApp<Own>,
  { values, environment }: Options,
): Promise<number> {
  let settings: Settings & Own;
  try {
    settings = readSettings(app, values, environment);
    // `serve` checks the ports too, but an unfinished replacement of the data directory is resumed before it.
    checkPorts(dataPortsOf(app, settings));
    if (values['checkConfig'] === true) {
      checkFiles(settings, app.portFiles?.(settings));
      checkLocations(settings, (text) => process.stderr.write(`${app.name}: warning: ${text}\n`));
    }
  } catch (error) {
    if (!(error instanceof InvalidArgumentError) && !(error instanceof UnavailableError)) throw error;
    process.stderr.write(`${app.name}: ${error.message}\n`);
    return EXIT.settings;
  }
  if (values['checkConfig'] !== true) {
    // Make the node's files owner-only, regardless of the service manager's umask.
    process.umask(0o077);
    return await run(app, settings);
  }
  const printed = { ...settings, backupEvery: backupPeriodOf(settings), choosesManual: undefined };
  process.stdout.write(`${JSON.stringify(printed, undefined, 2)}\n`);
  return EXIT.ended;
}
