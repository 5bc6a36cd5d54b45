import { decode } from './state/codec.js';

/** The replicated status of a declared app. */
export interface AppStatus {
  readonly name: string;
  /** The version in force; 0 while the class app before it runs. */
  readonly version: number;
  /**
   * Only if the code has `previous`: the oldest version that a member may still need. The code can drop older ones,
   * unless a backup needs them. `raftctl compact` raises it.
   */
  readonly oldestVersionNeeded?: number;
  /** Why the last migration has failed. The old version stays in force, and the leader tries again. */
  readonly upgradeError: string | undefined;
  /** The number of timers that have not fired. */
  readonly timers: number;
  /** The number of effects that are not done. */
  readonly effects: number;
  /** The number of timers, effects and cron runs that have failed permanently. */
  readonly failures: number;
  /** Only for an app in SQLite: the binding, version and options of each member that has responded lately. */
  readonly sqlite?: Readonly<Record<string, string>>;
}

/** A timer, effect or cron run that has failed permanently. It is kept until `retry` or `dismiss`. */
export interface Failure {
  readonly key: string;
  readonly kind: 'timer' | 'effect' | 'cron';
  /** The name of the command, effect or cron job. */
  readonly name: string;
  readonly input: unknown;
  readonly attempts: number;
  /** The last error's message. If a timer's command threw, only the error code: the leader has logged the message. */
  readonly error: string;
  readonly failedAt: Date;
}

/** A failure as a node sends it. Its input stays encoded, so that the value limits apply to each input separately. */
export type EncodedFailure = Failure & { readonly input: string };

export function decodeFailure(failure: EncodedFailure): Failure {
  const { kind, input } = failure;
  return { ...failure, input: kind === 'cron' ? new Date(Number(input)) : decode(input) };
}
