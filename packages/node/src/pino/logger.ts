import { withAdvice } from '@lolraft/raft-client/internal';
import { type DestinationStream, type Logger, pino, stdTimeFunctions } from 'pino';
import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { LogOutput } from './log-output.js';
import { REDACTED, SECRET_FIELDS, withoutCredentials } from '../log/secrets.js';

export const LOG_LEVELS = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];

export interface LogOptions {
  readonly level: LogLevel;
  /** The node's id, included in every line. */
  readonly node: string;
  /** Default: standard output, see `LogOutput`. */
  readonly destination?: DestinationStream;
}

const MAX_CAUSE_DEPTH = 4;
const STANDARD_OUTPUT = 1;

/** Serializes only an error's standard properties: others may hold a request with its credentials. */
function plainError(error: unknown, causes = MAX_CAUSE_DEPTH): object {
  if (!(error instanceof Error)) return { message: withoutCredentials(String(error)) };
  return {
    type: error.name,
    ...('code' in error && typeof error.code === 'string' ? { code: error.code } : undefined),
    message: withoutCredentials(withAdvice(error)),
    stack: withoutCredentials(error.stack ?? ''),
    ...(error.cause === undefined || causes === 0 ? undefined : { cause: plainError(error.cause, causes - 1) }),
  };
}

/** Creates a logger that writes one JSON object per line, with level, time and node. */
export function createLog(options: LogOptions): Logger {
  warnOfUnknownOptions('createLog', options, { level: true, node: true, destination: true });
  const { level, node, destination } = options;
  const log: Logger = pino(
    {
      level,
      base: { node },
      timestamp: stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label }) },
      serializers: { err: (error: unknown) => plainError(error) },
      redact: { paths: [...SECRET_FIELDS], censor: REDACTED },
    },
    destination ??
      new LogOutput(STANDARD_OUTPUT, (lines) => log.warn({ lines }, 'log lines were lost: they could not be written')),
  );
  return log;
}
