const TERMINATION_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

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
