/** The fields of a log line. An error is in `err`. */
export type LogFields = Readonly<Record<string, unknown>>;

export type WriteLine = (fields: LogFields, message: string) => void;

/** The levels at which a node logs. */
export type LineLevel = 'trace' | 'debug' | 'info' | 'warn' | 'error' | 'fatal';

/** The log of a node. A logger of pino is one. */
export interface Log extends Readonly<Record<LineLevel, WriteLine>> {
  /** For a log that omits `info`: gets those lines of that level that request an action, or end a warning. */
  readonly notice?: WriteLine;
  /** Gets those warnings that a healthy cluster also has, when nodes restart or replicas move. Default: `warn`. */
  readonly routine?: WriteLine;
}

export function notice(log: Log, fields: LogFields, message: string): void {
  (log.notice ?? log.info).call(log, fields, message);
}
