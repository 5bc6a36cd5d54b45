import process from 'node:process';

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/** The two ways in which a node reacts to a signal. Neither rejects. */
export interface SignalTarget {
  /** The process ends after this has resolved. */
  stop(): Promise<void>;
  /** The program handles the signal itself, and may still need the node. */
  drain(): Promise<void>;
}

const targets = new Set<SignalTarget>();
/** Signals that have lost a listener in this turn. A `once` listener is removed before it runs, and may run first. */
const justRemoved = new Set<string | symbol>();

function onRemoveListener(event: string | symbol, listener: unknown): void {
  if (listener === onSignal) return;
  justRemoved.add(event);
  queueMicrotask(() => justRemoved.delete(event));
}

/** Removes its listeners at once, so a second signal does what it would do without lolraft. */
function onSignal(signal: NodeJS.Signals): void {
  listen(false);
  if (process.listenerCount(signal) > 0 || justRemoved.has(signal)) for (const target of targets) void target.drain();
  else void stopAndExit(signal);
}

async function stopAndExit(signal: NodeJS.Signals): Promise<void> {
  await Promise.all([...targets].map((target) => target.stop()));
  // The kernel drops a signal to process 1 of a container that has no handler for it.
  if (process.pid === 1) process.exit(0);
  process.kill(process.pid, signal);
}

function listen(wanted: boolean): void {
  process.removeListener('removeListener', onRemoveListener);
  for (const signal of SIGNALS) {
    process.removeListener(signal, onSignal);
    // First, because libraries such as signal-exit end the process only if no other listener is left.
    if (wanted) process.prependListener(signal, onSignal);
  }
  if (wanted) process.on('removeListener', onRemoveListener);
}

/** Notifies `target` of the first SIGINT or SIGTERM. Returns a function that unregisters it. */
export function endOnSignal(target: SignalTarget): () => void {
  targets.add(target);
  listen(true);
  return () => {
    targets.delete(target);
    if (targets.size === 0) listen(false);
  };
}
