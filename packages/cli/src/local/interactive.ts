import path from 'node:path';
import { onKey } from './keyboard.js';
import { LocalCluster } from './local-cluster.js';
import type { LocalApp } from './local-app.js';
import type { LocalOptions } from './options.js';
import { onEndingSignal, raise } from './signals.js';
import { EventReporter } from './event-reporter.js';
import { clock, instructions, nodeCount, nodeTable, seconds, statusPageList } from './text.js';

/** Starts the cluster, and prints its events until the user stops it. Resolves with the exit code. */
export async function runInteractive(app: LocalApp, options: LocalOptions): Promise<number> {
  const folder = path.resolve(options.data ?? app.folder);
  const reporter = new EventReporter((text) => {
    console.log(`${clock()}  ${text}`);
  });
  // Default ports only on a terminal: clusters that scripts start concurrently would race for them.
  const cluster = await LocalCluster.open(
    app,
    folder,
    { ...options, usualPorts: process.stdin.isTTY, statusPage: true },
    reporter,
  );
  const ended = new Promise<void>((resolve) => {
    onEndingSignal(
      () => {
        resolve();
      },
      () => {
        cluster.killAll();
      },
    );
  });
  try {
    console.log(`starting ${nodeCount(cluster.nodes.length)}; data and logs are in ${folder}`);
    const startedAt = performance.now();
    const outcome = await Promise.race([cluster.start().then(() => 'started'), ended.then(() => 'ended')]);
    if (outcome === 'started') {
      reporter.begin(cluster);
      console.log(`\nready after ${seconds(performance.now() - startedAt)}\n`);
      console.log(nodeTable(cluster.nodes));
      console.log(`\n${statusPageList(cluster)}`);
      console.log(`\n${instructions(cluster)}\n`);
      const restart = (): void => void reporter.restart();
      process.on('SIGUSR2', restart);
      const endKeys = onKey({ r: restart, q: () => raise('SIGTERM') });
      await ended;
      endKeys();
      process.off('SIGUSR2', restart);
    }
    console.log('\nending all nodes');
  } finally {
    await cluster.stop();
  }
  console.log(
    cluster.plan.storage === 'memory'
      ? 'all ended, and what was in memory is gone'
      : `all ended; the data stays in ${folder}`,
  );
  return 0;
}
