import { LocalCluster, LocalFailure, onEndingSignal, type LocalApp } from '@lolraft/cli/local/internal';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { DemoOptions } from './local-kvs.js';

/**
 * Runs a scenario on its own cluster, and then stops the cluster.
 * @param scenario Throws at the first failed check. Cleanups that it passes to `atEnd` run even after an interrupt.
 * @returns the exit code: 0 only if all checks passed.
 */
export async function runScenario(
  app: LocalApp,
  options: DemoOptions,
  scenario: (cluster: LocalCluster, atEnd: (close: () => Promise<unknown>) => void) => Promise<void>,
): Promise<number> {
  if (options.storage === 'memory')
    throw new LocalFailure('the demo restarts nodes, which needs durable storage: leave out --storage');
  const folder =
    options.data === undefined ? mkdtempSync(path.join(tmpdir(), 'lol-demo-')) : path.resolve(options.data);
  const cluster = await LocalCluster.open(
    app,
    folder,
    { ...options, statusPage: true },
    {
      onStatus: () => undefined,
      onExit: () => undefined,
    },
  );
  let interrupted: NodeJS.Signals | undefined;
  const interruption = new Promise<never>((_, reject) => {
    onEndingSignal(
      (signal) => {
        interrupted = signal;
        reject(new LocalFailure(`interrupted by ${signal}`));
      },
      () => {
        cluster.killAll();
      },
    );
  });
  const cleanups: (() => Promise<unknown>)[] = [];
  let failure: LocalFailure | undefined;
  try {
    await Promise.race([scenario(cluster, (close) => cleanups.push(close)), interruption]);
    if (options.stay) {
      console.log('\nThe nodes keep running. Ctrl-C ends all.');
      // All checks have passed, so the signal is no failure now.
      await Promise.allSettled([interruption]);
    }
  } catch (error) {
    failure = error instanceof LocalFailure ? error : new LocalFailure(String(error), { cause: error });
  }
  for (const close of cleanups.reverse()) await close();
  await cluster.stop();
  // The logs explain a failure, and its message may name them.
  const hasFailed = failure !== undefined && interrupted === undefined;
  const kept = hasFailed || options.keep || options.data !== undefined;
  if (kept) console.log(`the data and logs stay in ${folder}`);
  else rmSync(folder, { recursive: true, force: true });
  if (failure === undefined) {
    console.log('\neverything held');
    return 0;
  }
  console.error(`\nFAILED: ${failure.message}`);
  return interrupted === undefined ? 1 : 130;
}
