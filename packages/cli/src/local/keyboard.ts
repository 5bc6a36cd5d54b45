import { raise } from './signals.js';

/**
 * Handles single key presses if stdin is a TTY. Ctrl-C still sends SIGINT. Returns a function that stops listening.
 */
export function onKey(keys: Readonly<Record<string, () => void>>): () => void {
  const { stdin } = process;
  if (!stdin.isTTY) return () => undefined;
  const listener = (data: Buffer): void => {
    for (const key of data.toString()) {
      if (key === '\u0003') raise('SIGINT');
      else keys[key]?.();
    }
  };
  stdin.setRawMode(true);
  stdin.on('data', listener);
  stdin.resume();
  return () => {
    stdin.off('data', listener);
    stdin.setRawMode(false);
    stdin.pause();
  };
}
