import process from 'node:process';
import type { RaftError } from '@lolraft/raft-core';
import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import type { Log } from '../log/log.js';

/** A service that runs until the process is stopped. */
export interface Supervised {
  /** Resolves with the cause if the service cannot continue. */
  readonly failed: Promise<RaftError>;
  /** Shuts down gracefully: reports "not ready", transfers leadership, settles calls, and closes everything. */
  close(): Promise<void>;
}

export interface SuperviseOptions<S extends Supervised> {
  readonly log: Log;
  /** `signal` fires if a shutdown is requested during the start. */
  readonly start: (signal: AbortSignal) => Promise<S>;
  /** Called once the service has started. */
  readonly onStarted?: (service: S) => void;
  /** The time limit of the shutdown, in milliseconds. */
  readonly shutdownTimeout: number;
  /** The exit code if the shutdown times out, or a second signal interrupts it. */
  readonly cutShort: number;
}

/** How a service has ended. */
export type End =
  | { readonly type: 'signal'; readonly signal: NodeJS.Signals }
  | { readonly type: 'failure'; readonly error: RaftError };

const SIGNALS = ['SIGTERM', 'SIGINT'] as const;

const SUPERVISE_OPTIONS = { log: true, start: true, onStarted: true, shutdownTimeout: true, cutShort: true };

/**
 * Runs a service until SIGTERM, SIGINT or its own failure, and shuts it down gracefully. A second signal or the
 * timeout exits the process immediately with the code `cutShort`.
 * @throws any error from `start`, even after a signal.
 */
export async function supervise<S extends Supervised>(options: SuperviseOptions<S>): Promise<End> {
  warnOfUnknownOptions('supervise', options, SUPERVISE_OPTIONS);
  const { log, start, onStarted, shutdownTimeout, cutShort } = options;
  const stopRequest = new AbortController();
  const exitNow = (why: string): never => {
    log.fatal({ why }, 'ended at once');
    process.exit(cutShort);
  };
  let resolveSignalled: (signal: NodeJS.Signals) => void = () => undefined;
  const signalled = new Promise<NodeJS.Signals>((resolve) => {
    resolveSignalled = resolve;
  });
  const onSignal = (signal: NodeJS.Signals): void => {
    if (stopRequest.signal.aborted) exitNow(`a second signal, ${signal}`);
    startShutdownTimer();
    resolveSignalled(signal);
    stopRequest.abort(signal);
  };
  let timer: NodeJS.Timeout | undefined;
  const startShutdownTimer = (): void => {
    timer ??= setTimeout(() => exitNow(`the shutdown took longer than ${shutdownTimeout} ms`), shutdownTimeout);
  };
  for (const name of SIGNALS) process.on(name, onSignal);
  try {
    const service = await start(stopRequest.signal);
    if (!stopRequest.signal.aborted) onStarted?.(service);
    const end = await Promise.race([
      signalled.then((signal): End => ({ type: 'signal', signal })),
      service.failed.then((error): End => ({ type: 'failure', error })),
    ]);
    log.info(end.type === 'signal' ? { signal: end.signal } : { code: end.error.code }, 'closing');
    startShutdownTimer();
    await service.close();
    return end;
  } finally {
    clearTimeout(timer);
    for (const name of SIGNALS) process.removeListener(name, onSignal);
  }
}
