import type { AppReport } from '../status.js';
import type { LoggedCommand } from './logged-command.js';

/** The service behind `raftctl app`, which lacks the app's code. Requests and responses are JSON. */
export const INSPECT_SERVICE = 'lol.app.v1.Inspect';

/** What a client needs to call an app. */
export interface AppDescription {
  readonly name: string;
  /** Undefined from a host of shards that has no replica of the app, and so knows only its own code. */
  readonly cluster: string | undefined;
  /** The version in force at the responding node, or that of its code if none is. The other fields are about it. */
  readonly version: number;
  /** If set, the members may have different functions, and those of the leader count. */
  readonly replicate?: 'changes' | undefined;
  readonly storage: 'memory' | 'sqlite';
  readonly isSharded: boolean;
  readonly commands: readonly string[];
  readonly queries: readonly string[];
}

export interface GroupReport {
  readonly report: AppReport;
  readonly tables: readonly (readonly [name: string, rows: number])[];
}

export interface LogQuery {
  readonly limit: number;
  /** Only the commands with this name. */
  readonly name?: string | undefined;
  /** Only failures. Older builds ignore it. */
  readonly failed?: boolean | undefined;
  /** Only the entries below this index. */
  readonly before?: number | undefined;
  /** With a log of changes: `Meta.base` of the state before that index. */
  readonly base?: string | undefined;
}

export interface LogRecord extends LoggedCommand {
  readonly index: number;
  /** Equal in the entries of a call that its client has sent again. Only the first of them runs. */
  readonly call?: string | undefined;
  /** Set in place of an `input` that is too long to send: its characters. */
  readonly inputLength?: number | undefined;
}

export interface LogPage {
  /** The newest first. */
  readonly records: readonly LogRecord[];
  /** With a log of calls: the highest searched index of a command of which the node does not know the outcome. */
  readonly unknownUpTo?: number | undefined;
  /** The `before` of the next page. Undefined at the start of the log. */
  readonly next?: number | undefined;
  /** The `base` of the next page. */
  readonly base?: string | undefined;
}

/** The request and the response of each method. Only shards need the name of a `group`. */
export interface InspectMethods {
  Describe(request: object): AppDescription;
  /** `input` is encoded by the codec. */
  ShardKey(request: { readonly name: string; readonly input: string }): string;
  Report(request: { readonly group: string }): GroupReport;
  /** Gives `SqlRows`, encoded by the codec. */
  Select(request: { readonly group: string; readonly sql: string }): string;
  Log(request: { readonly group: string } & LogQuery): LogPage;
}
