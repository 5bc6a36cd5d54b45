/** The fields of a log line. An error is in `err`. */
export type LogFields = Readonly<Record<string, unknown>>;

/** The levels at which a node logs. */
export type LineLevel = 'trace' | 'debug' | 'info' | 'warn' | 'error' | 'fatal';

/** The log of a node. A logger of pino is one. */
export type Log = Readonly<Record<LineLevel, (fields: LogFields, message: string) => void>>;
