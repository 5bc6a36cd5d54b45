// Commands, timers and the other entries of tasks. A log of calls evaluates them on every node, when it applies them.
// A log of changes does so only at the leader, on a working copy of the state.
import { AppError, UnknownEntryError } from '@lolraft/raft-core';
import { encodeErrorWithData, encodeError } from '@lolraft/raft-core/internal';
import { FUNCTION_SUSPENDED, VERSION_PENDING } from '../errors.js';
import type { Refusal } from '../guard/incidents.js';
import type { StoredState } from '../state/stored-state.js';
import type { CommandInfo } from './context.js';
import { firstOutcome, freeSpace, storeOutcome } from './idempotency.js';
import { copyString } from '../state/copy-string.js';
import { keyClockAfter } from './key-clock.js';
import { MEMORY_FULL } from './memory.js';
import { type Entry, MAX_CLOCK_SKEW } from './messages.js';
import type { CommandResult } from './runner.js';
import type { Contents, Meta } from './snapshot.js';
import { begin, dismiss, retry, runNow, schedule, settle } from './task-entries.js';
import { nextSequence } from './task-order.js';
import { MAX_LAST_ERROR } from './tasks.js';

/** Milliseconds after which a timer fires again if its entry allows no ordering key. */
const ORDERING_DELAY = 5_000;
/** The longest delay of a timer after `mustWait`. A refusal may take an operator to end, and many timers may wait. */
const REFUSAL_DELAY = 60_000;

export const NO_RESPONSE = new Uint8Array();

/** Gets each command of the app that has run, or whose timer had an invalid input. */
export type CommandListener = (kind: 'command' | 'timer', name: string, info: CommandInfo, error?: AppError) => void;

/** The encoded result of a command, or an error. Other entries have no result. */
export type Outcome = string | AppError | undefined;

/** The state that an evaluation changes. */
export interface Target extends Contents {
  meta: Meta;
  state: StoredState;
  readonly onCommand: CommandListener | undefined;
}

/** The app's code for one kind of log. */
export interface Commands {
  /** Why a command cannot run now, although it may later. `version` is the version that validated its input. */
  pendingError(version: number, name?: string): AppError | undefined;
  /** See `Runner.command`. */
  run(name: string, input: string, info: CommandInfo): CommandResult | AppError;
}

/** The date of the state after an entry. */
export function dateAfter({ now }: Meta, entry: Entry): number {
  const behind = now - entry.now;
  return behind < 0 || behind > MAX_CLOCK_SKEW ? entry.now : now;
}

/** Gives the state the date of an entry. */
export function beginEntry(
  target: Target,
  entry: Entry,
  index: number,
  { maxExpired, spareKeys }: Pick<CommandInfo, 'maxExpired' | 'spareKeys'> = {},
): CommandInfo {
  const now = dateAfter(target.meta, entry);
  const keyClock = keyClockAfter(target.meta, entry);
  if (keyClock !== target.meta.keyClock) target.meta = { ...target.meta, now, keyClock };
  else if (now !== target.meta.now) target.meta = { ...target.meta, now };
  const { seed, key, ordering } = entry;
  const storesResult = entry.type === 'command' && entry.idempotency !== undefined;
  const trace = entry.type === 'command' ? entry.trace : undefined;
  const inputHash = entry.type === 'command' ? entry.inputHash : undefined;
  const identity = inputHash === undefined ? undefined : { inputHash };
  return { index, now, seed, key, trace, ordering, storesResult, maxExpired, spareKeys, identity };
}

/** The response for an outcome that is no result. */
export function responseWithoutResult(entry: Entry, error: AppError | undefined): Uint8Array {
  if (error === undefined) return NO_RESPONSE;
  return entry.type === 'command' && entry.data === true ? encodeErrorWithData(error) : encodeError(error);
}

/** @throws {UnknownEntryError} */
export function evaluate(target: Target, commands: Commands, entry: Entry, input: string, info: CommandInfo): Outcome {
  const { tasks } = target;
  switch (entry.type) {
    case 'command':
      return call(target, commands, entry, input, info);
    case 'fire':
      return fire(target, commands, entry, input, info);
    case 'begin':
      begin(tasks, entry, info);
      return undefined;
    case 'settle':
      settle(tasks, entry, info);
      return undefined;
    case 'schedule':
      schedule(tasks, entry, info);
      return undefined;
    case 'retry':
      return retry(tasks, entry.id, info);
    case 'dismiss':
      return dismiss(tasks, entry, info);
    case 'runNow':
      runNow(tasks, entry, info);
      return undefined;
    case 'expireKeys':
      return freeSpace(target, undefined, { ...info, spareKeys: undefined });
    case 'init':
      return undefined;
    default:
      throw new UnknownEntryError(`a declared app has written an entry of an unknown type: run a newer build of lol`);
  }
}

function call(
  target: Target,
  commands: Commands,
  entry: Extract<Entry, { type: 'command' }>,
  input: string,
  info: CommandInfo,
): string | AppError {
  const { name, version, idempotency, refusal } = entry;
  const withoutRun =
    (idempotency && firstOutcome(target, idempotency, info)) ??
    (refusal && new AppError(refusal.appCode, refusal.message, { data: refusal.data })) ??
    commands.pendingError(version, name) ??
    freeSpace(target, idempotency, info);
  if (withoutRun !== undefined) return withoutRun;
  const result = run(target, commands, name, input, info);
  const isPending = result instanceof AppError && (result.appCode === VERSION_PENDING || mustWait(target, result));
  if (idempotency !== undefined && !isPending) storeOutcome(target, idempotency, info, result);
  target.onCommand?.('command', name, info, result instanceof AppError ? result : undefined);
  return result;
}

/** Whether the leader has refused a call that is not at fault. In a log of calls, these codes are the app's own. */
function mustWait({ meta }: Target, { appCode }: AppError): boolean {
  return meta.base !== undefined && (appCode === MEMORY_FULL || appCode === FUNCTION_SUSPENDED);
}

function run(target: Target, commands: Commands, name: string, input: string, info: CommandInfo): string | AppError {
  const result = commands.run(name, input, info);
  if (result instanceof AppError) return result;
  target.state = result.state;
  result.scope.commit((isOrdered) => {
    target.meta = { ...target.meta, sequence: nextSequence(target.meta.sequence, isOrdered ? info.now : 0) };
    return target.meta.sequence;
  });
  return result.response;
}

/** Fires a timer. An entry that another version has prepared has no effect, and the leader writes it again. */
function fire(
  target: Target,
  commands: Commands,
  entry: Extract<Entry, { type: 'fire' }>,
  input: string,
  info: CommandInfo,
): Outcome {
  const task = target.tasks.get(info.key ?? '', entry.id);
  if (task?.kind !== 'timer' || task.error !== undefined) return undefined;
  if (commands.pendingError(entry.version) !== undefined) return undefined;
  const wait = (lastError: string, seconds: unknown): Outcome => {
    const delay = typeof seconds === 'number' && seconds > 0 ? Math.min(1_000 * seconds, REFUSAL_DELAY) : REFUSAL_DELAY;
    target.tasks.put({ ...task, due: info.now + delay, lastError });
    return undefined;
  };
  target.tasks.delete(task.key, task.id);
  if (entry.refusedFor !== undefined) return wait(FUNCTION_SUSPENDED, entry.refusedFor);
  const timerInfo: CommandInfo = { ...info, isTimer: true, trace: task.trace };
  const result =
    entry.error === undefined
      ? run(target, commands, task.name, entry.hasInput === true ? input : task.input, {
          ...timerInfo,
          now: Math.max(info.now, task.due),
          timer: entry.derivesIds && task.id,
          hasInputKeys: entry.hasInputKeys,
          // A later timer may have the same id.
          identity: { input: `${task.id} ${task.sequence}`, isTimer: true },
        })
      : new AppError('INVALID_INPUT', entry.error);
  // Stored by 0.2.0 to 0.4.0: see `Stamp.ordering`.
  if (entry.ordering === false && result instanceof AppError && result.appCode === VERSION_PENDING) {
    target.tasks.put({ ...task, due: info.now + ORDERING_DELAY, lastError: result.message });
    return undefined;
  }
  target.onCommand?.('timer', task.name, timerInfo, result instanceof AppError ? result : undefined);
  if (!(result instanceof AppError)) return result;
  if (mustWait(target, result)) return wait(result.appCode, (result.data as Partial<Refusal> | undefined)?.seconds);
  // Only the code of a command's error is compared, because the message may differ between Node versions.
  const lastError = entry.error === undefined ? copyString(result.message.slice(0, MAX_LAST_ERROR)) : undefined;
  target.tasks.put({
    ...task,
    due: info.now,
    attempts: task.attempts + 1,
    error: entry.error ?? result.appCode,
    lastError,
  });
  return result;
}
