import { errorMessage } from '../internal/error-message.js';
import { printableLog } from '../internal/printable.js';
import { hasMethods, isUnset, type Rule, rule } from './option-rules.js';

/** A function that gets each line, or a logger such as `console` or one of pino. */
export type LogOption = ((line: string) => void) | { warn(line: string): void; error?(line: string): void };

/** Logs one line. The default level is `warn`. */
export type LineLog = (line: string, level?: 'warn' | 'error') => void;

export const aLog: Rule<LogOption> = rule(
  'a function, or a logger such as console or pino()',
  // `pino` itself would take each line for the name of a file.
  (value) => (typeof value === 'function' && !hasMethods(value, 'pino')) || hasMethods(value, 'warn'),
);

/**
 * Reads the option `log`. The result escapes control characters, and never throws: a log must not end a node.
 * @param fallback Gets the lines if there is no such option, and those for which it fails.
 * @throws {InvalidArgumentError}
 */
export function readLog(option: unknown, fallback: (line: string) => void): LineLog {
  const log = isUnset(option) ? fallback : aLog(option, 'log', fallback);
  const write = (line: string, level: 'warn' | 'error'): unknown =>
    typeof log === 'function' ? log(line) : log[hasMethods(log, level) ? level : 'warn']?.(line);
  return (text, level = 'warn') => {
    const onError = (error: unknown): void =>
      printableLog(fallback)(`${text} (the option log has failed: ${errorMessage(error)})`);
    try {
      printableLog((line) => void Promise.resolve(write(line, level)).catch(onError))(text);
    } catch (error) {
      onError(error);
    }
  };
}
