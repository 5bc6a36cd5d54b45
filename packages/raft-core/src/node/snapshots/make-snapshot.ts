import { TimeSlicer } from '../../internal/time-slicer.js';
import { settingsOf } from '../../model/configuration.js';
import { AbortedError, InvalidArgumentError } from '../../model/errors.js';
import { tagged } from '../../model/snapshot-record.js';
import type { SnapshotRecord, TaggedRecord } from '../../model/state.js';
import type { AppliedCommand, RaftApp, SnapshotSource } from '../../ports/app.js';
import type { DurableState } from '../../ports/durable-state.js';
import { drawNonce } from '../../ports/snapshot-names.js';
import { SessionTable, type FrozenSessions } from '../../sessions/session-table.js';
import { encodeSessions } from '../../sessions/table-codec.js';
import { OUTCOMES_SINCE, storeOutcomes } from '../feed/stored-outcomes.js';
import { classifyBatch } from '../group/classify-batch.js';
import { beginCheckpoint } from './durable/begin-checkpoint.js';
import { BlockBuffer } from './format/block-buffer.js';
import { encodeSummedResource, type ResourceHeader, versionOfResource } from './format/resource.js';
import type { SnapshotDeps } from './deps.js';
import type { SnapshotRetention } from './snapshot-retention.js';
import { RecordedSnapshot, type StoreHooks, storePieces } from './stored.js';

/**
 * Makes a snapshot of the applied state and stores it. The view is taken synchronously, so the app must be idle.
 * Writing runs in the background. A failure leaves nothing behind.
 * @param method A durable state gives a checkpoint instead.
 * @param retention Undefined for a snapshot that the group does not retain. It is stored in one piece.
 * @param maxClusterVersion Lowers the version in the header, for a backup that an older build must restore.
 */
export function makeSnapshot(
  deps: SnapshotDeps,
  method: 'copy' | 'fold' | DurableState,
  signal: AbortSignal,
  retention: SnapshotRetention | undefined,
  hooks: StoreHooks,
  maxClusterVersion = Infinity,
): Promise<TaggedRecord> {
  const { consensus, applier, owner } = deps;
  const index = applier.applied;
  const { term, configuration, configurationIndex } = consensus.describe(index);
  const hasOutcomes =
    deps.app.hasPrivateLog !== true && Math.min(configuration.clusterVersion, maxClusterVersion) >= OUTCOMES_SINCE;
  const header: ResourceHeader = {
    cluster: owner.cluster,
    group: deps.group,
    index,
    term,
    time: applier.appliedTime,
    configuration:
      configuration.clusterVersion > maxClusterVersion
        ? { ...configuration, clusterVersion: maxClusterVersion }
        : configuration,
    configurationIndex,
    ...deps.comparison.storeDigests(),
    ...(hasOutcomes && { outcomes: storeOutcomes(applier.outcomes) }),
  };
  let source: SnapshotSource;
  let checkpoint: ResourceHeader['checkpoint'];
  try {
    if (typeof method === 'string') source = beginSource(deps, method, index, signal);
    else ({ source, header: checkpoint } = beginCheckpoint(deps, method, signal));
  } catch (error) {
    return Promise.reject(error instanceof Error ? error : new Error(String(error)));
  }
  return store(deps, { ...header, checkpoint }, applier.sessions.freeze(), source, signal, retention, hooks);
}

/** Whether the app's snapshots are copies. `method` decides only if it can also fold. */
export function copies(app: RaftApp, method: 'copy' | 'fold'): app is RaftApp & Required<Pick<RaftApp, 'snapshot'>> {
  return app.snapshot !== undefined && (method === 'copy' || app.fold === undefined);
}

function beginSource(deps: SnapshotDeps, method: 'copy' | 'fold', index: number, signal: AbortSignal): SnapshotSource {
  const { app } = deps;
  if (copies(app, method)) return app.snapshot();
  if (app.fold === undefined)
    throw new InvalidArgumentError('the app makes no snapshots: it has no snapshot() and no fold()');
  const { snapshot } = deps.consensus.state;
  const record = tagged(snapshot);
  const old = record === undefined ? undefined : new RecordedSnapshot(deps.store, deps.clock, record, signal);
  return app.fold(old, commandsBetween(deps, snapshot, old, index, signal));
}

/** The commands that `apply` saw, found by replaying the log against the old snapshot's session table. */
async function* commandsBetween(
  deps: SnapshotDeps,
  base: SnapshotRecord,
  old: RecordedSnapshot | undefined,
  to: number,
  signal: AbortSignal,
): AsyncGenerator<readonly AppliedCommand[], void, undefined> {
  const table = old === undefined ? new SessionTable(settingsOf(base.configuration)) : await old.table();
  const slicer = new TimeSlicer(deps.clock);
  for (let next = base.index + 1; next <= to; ) {
    if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
    const batch = await deps.entries(next, to, deps.maxReadBytes);
    batch.verify();
    const { commands } = classifyBatch(table, batch);
    table.forgo(batch.lastIndex);
    if (commands.length > 0) yield commands;
    next = batch.lastIndex + 1;
    await slicer.yieldIfDue();
  }
}

async function store(
  deps: SnapshotDeps,
  header: ResourceHeader,
  sessions: FrozenSessions,
  source: SnapshotSource,
  signal: AbortSignal,
  retention: SnapshotRetention | undefined,
  hooks: StoreHooks,
): Promise<TaggedRecord> {
  const { index, term, time, configuration, configurationIndex } = header;
  const described = { index, term, time, configuration, configurationIndex, version: versionOfResource(header) };
  const table = encodeSessions(sessions);
  const before = retention?.stopCollecting();
  try {
    if (source.readInParts !== undefined && retention !== undefined) {
      const parted = { header, sessions: table, parts: source.readInParts() };
      await before;
      const saved = await retention.parts.write({ ...parted, previous: retention.shareable }, signal, hooks);
      return { ...saved, ...described };
    }
    // Call the app first, so that no resource exists yet if it throws.
    const buffer = new BlockBuffer();
    const pieces = encodeSummedResource(header, table, source.read(buffer), buffer);
    await before;
    const nonce = drawNonce(() => deps.clock.random(), header.checkpoint === undefined ? 'plain' : 'checkpoint');
    const writer = await deps.store.create(deps.owner, { index, term, nonce }, signal);
    const saved = await storePieces(writer, deps.clock, pieces, signal, hooks);
    return { ...saved, ...described };
  } finally {
    source.release?.();
  }
}
