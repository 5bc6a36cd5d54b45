import process from 'node:process';
import type { Logger } from 'pino';

/** Each SIGUSR2 toggles between the initial log level and `debug`. Returns a function that stops listening. */
export function switchLevelOnSignal(log: Logger): () => void {
  const initialLevel = log.level;
  const toggle = (): void => {
    log.level = log.level === 'debug' ? initialLevel : 'debug';
    log.info({ logLevel: log.level }, 'log level');
  };
  process.on('SIGUSR2', toggle);
  return () => {
    process.removeListener('SIGUSR2', toggle);
  };
}
