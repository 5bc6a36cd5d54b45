import { TimeSlicer } from '../../../internal/time-slicer.js';
import { EntryCursor } from '../../../model/entry-cursor.js';
import { AbortedError, CorruptionError, InvalidArgumentError } from '../../../model/errors.js';
import type { AppliedPosition, AppliedState } from '../../../ports/durable-state.js';
import { checkAt } from '../../comparison/check-entry.js';
import { ResultDigest } from '../../comparison/result-digest.js';
import { classifyBatch } from '../../group/classify-batch.js';
import type { SnapshotDeps } from '../deps.js';
import type { LoadedState, RecordedSnapshot } from '../stored.js';
import { positionOf } from './begin-checkpoint.js';

/**
 * Opens the app's files, and recovers the sessions and digests at their position. After an abort it begins no call of
 * the app: `close` does not wait for this function, so the files may belong to another node by then.
 * @throws {CorruptionError} if the files are damaged, or do not belong to this checkpoint and log.
 */
export async function openCheckpoint(
  deps: SnapshotDeps,
  checkpoint: RecordedSnapshot,
  signal: AbortSignal,
): Promise<LoadedState> {
  const durable = deps.app.durableState;
  const base = await checkpoint.load();
  const recorded = checkpoint.position;
  if (durable === undefined || (durable.applied === undefined) !== (recorded === undefined))
    throw new InvalidArgumentError(
      'the data was written by an app that keeps its state in its own files, and this app cannot open them: ' +
        'start the previous app with its previous options',
    );
  throwIfAborted(signal);
  await durable.open(checkpoint);
  if (durable.applied === undefined || recorded === undefined) return base;
  throwIfAborted(signal);
  const position = positionOf(durable.applied);
  const mismatch = findMismatch(deps, position, recorded, base.index);
  if (mismatch !== undefined) throw new CorruptionError(`the files of the app ${mismatch}`);
  return position.index > base.index ? recoverUpTo(deps, durable.applied, base, position.index, signal) : base;
}

function throwIfAborted(signal: AbortSignal): void {
  if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
}

/** Rule 25: the files must be those of the checkpoint, changed only by commands of the local log. */
function findMismatch(
  { consensus }: SnapshotDeps,
  { id, index, term }: AppliedPosition,
  recorded: AppliedPosition,
  base: number,
): string | undefined {
  const { log } = consensus.state;
  if (id !== recorded.id) return 'belong to another node or cluster, or were replaced';
  if (index < recorded.index) return `are an old copy: they end at entry ${index}, and ${recorded.index} was synced`;
  if (index === recorded.index && term === recorded.term) return undefined;
  if (index > log.durableIndex) return `end at entry ${index}, and the log at ${log.durableIndex}`;
  if (index <= base || log.termAt(index) !== term)
    return `end with entry ${index} of term ${term}, which the log lacks`;
  return undefined;
}

/** Passes the entries after `base` through its session table, with the responses that the app has stored. */
async function recoverUpTo(
  deps: SnapshotDeps,
  applied: AppliedState,
  base: LoadedState,
  to: number,
  signal: AbortSignal,
): Promise<LoadedState> {
  const { sessions, outcomes } = base;
  const slicer = new TimeSlicer(deps.clock);
  let { index, time } = base;
  let unappliedIndex: number | undefined;
  const digest = new ResultDigest(index, deps.app.comparison, base.digests);
  while (index < to) {
    throwIfAborted(signal);
    const batch = await deps.entries(index + 1, to, deps.maxReadBytes);
    throwIfAborted(signal);
    batch.verify();
    const { decisions, commands } = classifyBatch(sessions, batch);
    const responses = commands.length === 0 ? [] : await applied.responses(commands);
    if (responses.length !== commands.length)
      throw new CorruptionError(`the app has stored ${responses.length} responses for ${commands.length} commands`);
    outcomes.add(deps.app, commands, responses);
    const entry = new EntryCursor(batch);
    let next = 0;
    for (const decision of decisions) {
      const command = decision.type === 'apply' ? commands[next] : undefined;
      const response = command && responses[next++];
      sessions.settle(entry, decision, response);
      const check = checkAt(batch, entry.index);
      if (response !== undefined) digest.add(entry.index, response);
      else if (check !== undefined) digest.pass(check, entry.index);
      if (command && deps.app.comparison?.hasFailed?.(command) === true) unappliedIndex ??= entry.index;
      // A replica passes only the decision to keep its own state.
      else if (check?.type === 'keep') unappliedIndex = undefined;
      entry.index++;
    }
    index = batch.lastIndex;
    time = batch.time(index);
    await slicer.yieldIfDue();
  }
  return { index, time, sessions, outcomes, digests: digest.store(), unappliedIndex };
}
