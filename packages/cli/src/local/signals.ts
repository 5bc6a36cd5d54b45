const TERMINATION_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Calls this process's listeners of a signal, or terminates the process if it has none. On Windows, `process.kill`
 * would skip the listeners.
 */
export function raise(signal: (typeof TERMINATION_SIGNALS)[number]): void {
  if (!process.emit(signal, signal)) process.kill(process.pid, process.platform === 'win32' ? 'SIGTERM' : signal);
}

/**
 * Calls `first` on the first termination signal, and `again` on later ones. Returns a function that stops listening.
 */
export function onEndingSignal(first: (signal: NodeJS.Signals) => void, again: () => void): () => void {
  let seen = false;
  const listener = (signal: NodeJS.Signals): void => {
    if (seen) {
      again();
      return;
    }
    seen = true;
    first(signal);
  };
  for (const signal of TERMINATION_SIGNALS) process.on(signal, listener);
  return () => {
    for (const signal of TERMINATION_SIGNALS) process.off(signal, listener);
  };
}
