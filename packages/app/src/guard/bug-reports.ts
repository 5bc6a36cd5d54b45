import { bugError, errorMessage, errorStack, isUnexpected, LIMIT_EXCEEDED } from '../errors.js';
import { type FailureLog, failureLog } from './failure-log.js';
import { refusals } from './call-limits.js';
import type { ErrorHook, FailedCall } from './error-hook.js';
import { describeEnd, type Incident, parseCode } from './incidents.js';
import { schemaResults } from '../schema.js';
import { isPlainObject } from '../state/check-value.js';

/** The part of a command's `CommandInfo` that identifies its entry. */
interface EntryId {
  readonly index: number;
  readonly seed: string;
}

interface BugReportsDeps {
  readonly log: (line: string) => void;
  readonly onError: ErrorHook | undefined;
  /** Whether this node has written an entry with this seed since its start. */
  readonly isOwn: (seed: string) => boolean;
  readonly appliedIndex: () => number | undefined;
}

/** Logs each unexpected error of one group's code once, and passes it to `onError`. */
export class BugReports {
  readonly #deps: BugReportsDeps;
  readonly #log: FailureLog;
  /** A database or a repair may apply an entry again. */
  #reportedIndex = 0;

  constructor(deps: BugReportsDeps) {
    this.#deps = deps;
    this.#log = failureLog({ clock: performance, log: deps.log }, 'onError gets all');
  }

  /** For a call that only this node has run. */
  ofCall(kind: 'command' | 'query', name: string, error: unknown, ownIndex?: number): void {
    if (!isUnexpected(error) || refusals.has(error as object)) return;
    const index = ownIndex ?? this.#deps.appliedIndex();
    const what = `the ${kind} ${name}${index === undefined ? '' : ` at index ${index}`}`;
    const report = (cause: unknown): void => {
      this.#log(`${kind} ${name}`, `${what} has failed, and has changed nothing: ${describe(cause)}`);
      this.#deps.onError?.(cause, { kind, name, index });
    };
    const late = schemaResults.get(error as object);
    if (late === undefined) report(error);
    else void late.then(() => report(error), report);
  }

  /** For a promise that a call has dropped. The runner logs it. */
  ofPromise(name: string, error: unknown, command?: EntryId): void {
    if (command === undefined) this.ofWork('query', name, error);
    else if (this.#deps.isOwn(command.seed))
      this.#deps.onError?.(error, { kind: 'command', name, index: command.index });
  }

  /** For a command that fails on all nodes, and at each replay. The node that has written its entry reports it. */
  ofEntry(name: string, error: unknown, { index, seed }: EntryId): void {
    if (!this.#deps.isOwn(seed) || index <= this.#reportedIndex || !isUnexpected(error)) return;
    this.#reportedIndex = index;
    this.ofCall('command', name, error, index);
  }

  /** For background work, which logs its errors together with their consequences. */
  ofWork(kind: FailedCall['kind'], name: string, error: unknown): void {
    this.#deps.onError?.(error, { kind, name, index: this.#deps.appliedIndex() });
  }

  /** For the call during which the previous process has ended. */
  ofIncident(incident: Incident): void {
    const { code, cause, index } = incident;
    const { kind, name } = parseCode(code);
    const call = { kind: kind === 'query' ? kind : 'command', name, index: index || undefined } as const;
    if (cause === 'stuck') this.#deps.onError?.(bugError(LIMIT_EXCEEDED, describeEnd(incident)), call);
  }
}

/** The other properties of an error may have private data. Never throws. */
function describe(error: unknown): string {
  try {
    if (isPlainObject(error)) return errorMessage(`an object with ${Object.keys(error).join(', ')}: throw an Error`);
    const cause = error instanceof Error ? error.cause : undefined;
    return errorStack(error) + (cause === undefined ? '' : `\ncaused by ${errorStack(cause)}`);
  } catch {
    return errorStack(error);
  }
}
