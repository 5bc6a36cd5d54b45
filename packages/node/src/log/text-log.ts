import { withAdvice } from '@lolraft/raft-client/internal';
import { errorMessage, printable, type LineLog } from '@lolraft/raft-core/internal';
import type { Log, WriteLine } from './log.js';
import { withoutCredentials } from './secrets.js';

/**
 * A log that prints warnings, errors and notices, each as one line: `message (field: value): cause`.
 * @param soleGroup The only group of the node, which no line needs to name.
 */
export function textLog(print: LineLog, soleGroup?: string): Log {
  const write =
    (level: 'warn' | 'error'): WriteLine =>
    ({ err, why, reason, group, ...others }, message) => {
      const fields = Object.entries({ group: group === soleGroup ? undefined : group, ...others })
        .flatMap(([name, value]) => (value === undefined ? [] : `${name}: ${errorMessage(value)}`))
        .join(', ');
      const cause = err ?? why ?? reason;
      const line = message + (fields && ` (${fields})`) + (cause === undefined ? '' : `: ${errorMessage(cause)}`);
      // A peer chooses part of this text, and must not forge a line.
      print(printable(withoutCredentials(withAdvice(line))), level);
    };
  const omit: WriteLine = () => undefined;
  return {
    trace: omit,
    debug: omit,
    info: omit,
    routine: omit,
    notice: write('warn'),
    warn: write('warn'),
    error: write('error'),
    fatal: write('error'),
  };
}
