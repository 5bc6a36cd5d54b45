import process from 'node:process';

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;
/** How the nodes of this process end. */
const running = new Set<() => Promise<void>>();

/**
 * Waits until every node has ended, and then ends the process by the same signal, as it would have without us. If the program
 * listens to the signal too, its end is left to the program. A second signal ends it at once.
 */
async function heard(signal: NodeJS.Signals): Promise<void> {
  listen(false);
  for (const { status, ...end } of await Promise.allSettled([...running].map((close) => close())))
    if (status === 'rejected') console.error('a node could not end well:', 'reason' in end ? end.reason : undefined);
  if (process.listenerCount(signal) === 0) process.kill(process.pid, signal);
}

function onSignal(signal: NodeJS.Signals): void {
  void heard(signal);
}

function listen(wanted: boolean): void {
  for (const signal of SIGNALS) {
    process.removeListener(signal, onSignal);
    if (wanted) process.on(signal, onSignal);
  }
}

/** At the first SIGINT or SIGTERM `close` is called, and then the process ends. Returns what ends the watch. */
export function endOnSignal(close: () => Promise<void>): () => void {
  running.add(close);
  listen(true);
  return () => {
    running.delete(close);
    if (running.size === 0) listen(false);
  };
}
