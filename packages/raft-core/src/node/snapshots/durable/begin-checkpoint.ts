import { AppFailedError, InvalidArgumentError } from '../../../model/errors.js';
import type { MaybePromise, SnapshotSource } from '../../../ports/app.js';
import type { AppliedPosition, AppliedState, DurableState } from '../../../ports/durable-state.js';
import type { SnapshotDeps } from '../deps.js';
import { type CheckpointHeader, isPosition, limitFiles } from '../format/checkpoint-header.js';

/** The app's durable state, if it and the applied cluster version allow checkpoints. */
export function activeDurableState({
  app: { durableState: durable },
  consensus,
  applier,
}: SnapshotDeps): DurableState | undefined {
  if (durable === undefined || durable.isSuspended?.() === true) return undefined;
  const { clusterVersion } = consensus.state.configurations.at(applier.applied).configuration;
  return clusterVersion >= (durable.sinceClusterVersion ?? 0) ? durable : undefined;
}

/** Returns a checked copy of the app's position. @throws {InvalidArgumentError} */
export function positionOf(applied: AppliedState): AppliedPosition {
  const position = applied.position();
  if (isPosition(position)) return { id: position.id, index: position.index, term: position.term };
  throw new InvalidArgumentError('position() must return an id of at most 128 characters, an index and a term');
}

/** The calls of `Checkpoint.sync` that still run. An aborted checkpoint does not wait for its own. */
const syncs = new WeakMap<DurableState, Promise<unknown>>();

function trackSync(durable: DurableState, sync: MaybePromise<void>): MaybePromise<void> {
  const all: Promise<unknown> = Promise.allSettled([syncs.get(durable), sync]).then(
    () => syncs.get(durable) === all && syncs.delete(durable),
  );
  syncs.set(durable, all);
  return sync;
}

/** Resolves when the app no longer syncs its files. Undefined if it does not sync now. */
export function runningSync({ app: { durableState } }: SnapshotDeps): Promise<unknown> | undefined {
  return durableState && syncs.get(durableState);
}

export interface BegunCheckpoint {
  readonly header: CheckpointHeader;
  /** Syncs the app's files before it yields anything, so that no checkpoint is recorded ahead of them (rule 25). */
  readonly source: SnapshotSource;
}

/** The app must be idle. @throws what the app throws. */
export function beginCheckpoint(deps: SnapshotDeps, durable: DurableState, signal: AbortSignal): BegunCheckpoint {
  const index = deps.applier.applied;
  const position = durable.applied && positionOf(durable.applied);
  const checkpoint = durable.checkpoint(index);
  const source: SnapshotSource = {
    async *read(written) {
      signal.throwIfAborted();
      try {
        await trackSync(durable, checkpoint.sync());
      } catch (error) {
        deps.stop(new AppFailedError(index, error));
        throw error;
      }
      // An aborted checkpoint is already released.
      if (!signal.aborted) yield* checkpoint.read(written);
    },
    release: () => checkpoint.release?.(),
  };
  return { header: { position, files: checkpoint.files && limitFiles(checkpoint.files) }, source };
}
