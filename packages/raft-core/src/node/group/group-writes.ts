import type { Configuration } from '../../model/configuration.js';
import type { Consensus } from '../../consensus/consensus.js';
import type { Effect, Refusal } from '../../consensus/effects.js';
import { needsReserve } from '../../consensus/replication/needs-reserve.js';
import type { ConsensusState } from '../../consensus/state.js';
import type { AccessRole } from '../../model/access.js';
import { isBytes } from '../../internal/is-bytes.js';
import { bytesError } from '../../model/copy-bytes.js';
import { copyForCall } from '../../model/copy-for-call.js';
import type { EntryDraft } from '../../model/entry-draft.js';
import { EntryKind, MAX_WINDOW, type Proposal } from '../../model/entry.js';
import {
  AppVersionError,
  ClusterVersionError,
  EntryTooLargeError,
  InternalError,
  InvalidArgumentError,
  invariant,
  type LeaderHint,
  LeadershipLostError,
  NotLeaderError,
  type Outcome,
  OverloadedError,
  RaftError,
  StorageFullError,
  UnavailableError,
} from '../../model/errors.js';
import type { GroupId } from '../../model/ids.js';
import type { SessionOperation } from '../../model/service.js';
import { floorOf } from '../../model/versions.js';
import type { RaftApp } from '../../ports/app.js';
import type { CallContext } from '../../ports/transport.js';
import { sessionIdAt } from '../../sessions/session-id.js';
import { sessionPayload } from '../../sessions/session-payload.js';
import { ownResponse } from '../app/own-response.js';
import type { Applied } from '../../sessions/session-table.js';
import { retryDuringChanges } from '../calls/retry-during-changes.js';
import type { Applier } from './applier.js';
import { ApplyWaiters } from './apply-waiters.js';
import { bounded, errorBeforeStart } from '../calls/bounded-call.js';
import { commandRefused, notApplied, refusalError, unknownOutcome } from '../calls/call-errors.js';
import { CallMeter } from '../calls/call-meter.js';
import type { CallerOptions, SessionOptions, ClientSessionInfo, WriteOptions } from '../calls/call-options.js';
import { largestCommand } from '../message-size.js';
import type { Comparison } from '../comparison/comparison.js';
import type { HostServices } from '../host/host-services.js';
import type { HostLimits } from '../limits.js';
import { Evaluation } from './evaluation.js';
import { Proposals, type PendingProposal, type WriteCaller, type WriteResult } from './proposals.js';
import { SessionCapacity } from './session-capacity.js';

const DISK_FULL_MESSAGE = 'the disk of the leader is full: make room, or wait for compaction';
const PEERS_FULL_MESSAGE = 'no majority of the nodes has free disk space: free some on the followers';

/** The dependencies that a group provides to `GroupWrites`. */
export interface WriteDeps {
  readonly group: GroupId;
  readonly host: HostServices;
  readonly app: RaftApp;
  readonly consensus: Consensus;
  readonly applier: Applier;
  readonly comparison: Pick<Comparison, 'refusal' | 'mayServeCached'>;
  /** Why the group has stopped, if it has. */
  readonly failure?: RaftError | undefined;
  /** Schedules the group for the end of the turn. */
  wake(): void;
  stop(error: RaftError): void;
}

/**
 * Whether applying lags so far behind the commit index that new writes must be refused. Pending writes have their own
 * limit. This one covers entries without a waiting caller: from former leaders, abandoned calls, or a restart.
 */
function applyLags(
  { commitIndex, appliedIndex, log, uncommitted }: Readonly<ConsensusState>,
  limits: HostLimits,
): boolean {
  const lag = commitIndex - appliedIndex;
  if (lag > limits.maxApplyLag) return true;
  return lag > 0 && log.bytesAfter(appliedIndex) - uncommitted.bytes > limits.maxApplyLagBytes;
}

/** The writes of one group: admits or refuses commands, proposes them once per turn, and settles each call. */
export class GroupWrites {
  readonly #deps: WriteDeps;
  readonly #proposals: Proposals;
  readonly #evaluation: Evaluation | undefined;
  readonly #meter: CallMeter;
  readonly #forwarded: ApplyWaiters;
  readonly sessionRoom: SessionCapacity;
  /** See `RaftGroup.endCommands`. */
  takesCommands = true;
  #nextSpaceProbe = -Infinity;

  constructor(deps: WriteDeps) {
    const { group, host } = deps;
    const evaluator = deps.app.entryEvaluator;
    this.#deps = deps;
    this.#proposals = new Proposals(evaluator !== undefined);
    this.#evaluation =
      evaluator &&
      new Evaluation(deps, evaluator, this.#proposals, (...payloads) => this.#refuseEvaluated(...payloads));
    this.#forwarded = new ApplyWaiters(host.clock);
    this.#meter = new CallMeter(() => host.now(), {
      isWatched: () => host.events.isWatched('writesDone') || host.events.isWatched('writeFailed'),
      onDone: (milliseconds) => {
        host.events.emit('writesDone', { group, milliseconds });
      },
      onFailed: (error) => {
        host.events.emit('writeFailed', { group, code: error.code, outcome: error.outcome, error });
      },
    });
    this.sessionRoom = new SessionCapacity(host.clock, () => {
      const { consensus, applier } = this.#deps;
      const { settings, log } = consensus.state;
      const { size: sessions, sequences } = applier.sessions;
      return { settings, sessions, sequences, coming: log.lastIndex - applier.applied + this.#proposals.queued };
    });
  }

  /** Writes that are not settled. */
  get count(): number {
    return this.#proposals.count;
  }

  get bytes(): number {
    return this.#proposals.bytes;
  }

  /** `origin` is the call's context if it came from a client. `caller` may be notified before this returns. */
  write(
    payload: Uint8Array,
    options: WriteOptions,
    failure: RaftError | undefined,
    origin: CallContext | undefined,
    caller: WriteCaller,
  ): void {
    const refused =
      bytesError(payload) ??
      refuseSequence(options) ??
      this.#refuseAnywhere(payload, options, failure) ??
      this.#submit(payload, options, origin, caller);
    if (refused === undefined) return;
    this.#meter.failed(refused);
    caller.reject(refused);
  }

  /** Forwards a command, responds from its session's cache, or appends it. @returns the error if it is refused. */
  #submit(
    payload: Uint8Array,
    options: WriteOptions,
    origin: CallContext | undefined,
    caller: WriteCaller,
  ): RaftError | undefined {
    const { session = 0, sequence = 0, acknowledge = 'apply' } = options;
    const window = options.window ?? (session === 0 ? 0 : 1);
    const { group, host } = this.#deps;
    const forward = this.#isLeader ? undefined : host.forwarder?.to(this.#leaderElsewhere, origin);
    if (forward !== undefined) {
      // Copy the payload: forwarding may wait for a connection, and the caller may reuse its buffer at once.
      const command = copyForCall(payload);
      const request = { type: 'write', group, session, sequence, window, payload: command, acknowledge } as const;
      const waits = acknowledge === 'apply' && host.forwarder?.readYourWrites === true;
      // Below the floor, the leader has the release before. Its app may raise the version for this command, and refuses
      // it until then. A remote caller retries by itself.
      const mayRaise =
        origin === undefined && this.#versions.clusterVersion < floorOf(this.#deps.consensus.state.build);
      const result = mayRaise
        ? retryDuringChanges(host.clock, options, (remaining) => forward(request, remaining))
        : forward(request, options);
      relayResult(result, waits ? this.#afterLocalApply(caller, options, origin) : caller);
      return undefined;
    }
    const refused = this.#refuseHere(payload);
    if (refused !== undefined) return refused;
    if (!this.takesCommands) return new UnavailableError('the leader is stopping', 'not_applied');
    const cached = session === 0 ? undefined : this.#cachedResult(session, sequence);
    if (cached instanceof RaftError) return cached;
    if (cached !== undefined) {
      caller.resolve(cached);
      return undefined;
    }
    // The app may refuse now what it has applied before, so the cache comes first.
    const invalid = this.#refuseCommand(payload);
    if (invalid !== undefined) return this.#refusalOfAttempt(invalid, session, sequence);
    const overCapacity = session === 0 ? undefined : this.sessionRoom.refuseCommand(window);
    if (overCapacity !== undefined) return overCapacity;
    const prepared = this.#prepare(payload, options);
    if (prepared instanceof RaftError) return this.#refusalOfAttempt(prepared, session, sequence);
    const noSpace = this.#takeSpace(prepared.length);
    if (noSpace !== undefined) return noSpace;
    const proposal = { kind: EntryKind.Command, session, sequence, window, payload: prepared };
    this.#append(proposal, options, acknowledge, caller);
    return undefined;
  }

  /** Wraps the caller of a forwarded write, so that it gets the response only when this node has applied the write. */
  #afterLocalApply(caller: WriteCaller, options: CallerOptions, origin: CallContext | undefined): WriteCaller {
    const { host } = this.#deps;
    const deadline = host.now() + (origin?.remaining ?? options.timeout ?? Infinity);
    return {
      reject: (error) => caller.reject(error),
      resolve: (result) => {
        const { applier, failure } = this.#deps;
        const signal = origin?.signal ?? options.signal;
        // A node that is cut off from the leader may never apply the write.
        const timeout = Math.min(deadline - host.now(), host.limits.readTimeout);
        const ended = failure ?? errorBeforeStart({ signal, timeout });
        if (result.index <= applier.applied) caller.resolve(result);
        else if (ended !== undefined) caller.reject(unknownOutcome(ended));
        else this.#forwarded.add(result, { signal, timeout }, caller);
      },
    };
  }

  /** The bytes that enter the log for a command, or why none do. The size limits hold for these bytes too. */
  #prepare(payload: Uint8Array, options: CallerOptions): Uint8Array | RaftError {
    const { app } = this.#deps;
    if (app.prepareEntry === undefined) return payload;
    try {
      const prepared = app.prepareEntry(payload);
      if (!(prepared instanceof Uint8Array)) throw new TypeError('prepareEntry() of the app must return a Uint8Array');
      return this.#refuseAnywhere(prepared, options, undefined) ?? this.#refuseHere(prepared) ?? prepared;
    } catch (error) {
      return commandRefused(error);
    }
  }

  #refuseEvaluated(evaluated: Uint8Array, before: Uint8Array): RaftError | undefined {
    if (evaluated.length <= before.length) return undefined;
    return this.#refuseAnywhere(evaluated, {}, undefined) ?? this.#takeSpace(evaluated.length - before.length);
  }

  /** Opens, keeps or closes a session, through the log. */
  async operate(
    operation: SessionOperation,
    session: number,
    options: SessionOptions,
    failure: RaftError | undefined,
    origin: CallContext | undefined,
  ): Promise<ClientSessionInfo> {
    const payload = sessionPayload(operation);
    const sequence = options.acknowledged ?? 0;
    const invalid = refuseSession(operation, session, sequence);
    if (invalid !== undefined) throw invalid;
    const impossible = this.#refuseAnywhere(payload, options, failure);
    if (impossible !== undefined) throw impossible;
    const { group, host } = this.#deps;
    const forward = this.#isLeader ? undefined : host.forwarder?.to(this.#leaderElsewhere, origin);
    if (forward !== undefined) {
      const request = { type: 'session', group, operation, session, acknowledged: sequence } as const;
      const { type: _, ...info } = await forward(request, options);
      return info;
    }
    const refused = this.#refuseHere(payload) ?? this.#takeSpace(payload.length);
    if (refused !== undefined) throw refused;
    const overCapacity = operation === 'open' ? this.sessionRoom.refuseSession() : undefined;
    if (overCapacity !== undefined) throw overCapacity;
    // A client's close is acknowledged on append: if the entry is lost, the session expires anyway. So clients do not
    // wait for the disk, and successive closes share a write. Local and forwarded calls wait for the apply, because
    // their callers may rely on the session being closed.
    const acknowledge = operation === 'close' && origin?.forwarded === false ? 'append' : 'apply';
    const { index } = await new Promise<WriteResult<unknown>>((resolve, reject) =>
      this.#append({ kind: EntryKind.Session, session, sequence, payload }, options, acknowledge, { resolve, reject }),
    );
    const { sessionTtl, sessionWindow } = this.#deps.applier.sessions.settings;
    const id = operation === 'open' ? sessionIdAt(index, this.#deps.consensus.state.term) : session;
    return { session: id, index, ttl: sessionTtl, window: sessionWindow };
  }

  get #versions(): Pick<Configuration, 'clusterVersion' | 'appVersion'> {
    return this.#deps.consensus.state.configuration;
  }

  /** Queues a proposal for the end of the turn. Copies the payload before it returns. */
  #append(
    proposal: Proposal,
    options: CallerOptions,
    acknowledge: PendingProposal['acknowledge'],
    caller: WriteCaller,
  ): void {
    const settle = bounded(this.#deps.host.clock, options, 'unknown', this.#meter.begin(caller));
    this.#proposals.queue(proposal, settle, acknowledge, this.#versions);
    this.#deps.wake();
  }

  /** The cached result of an already applied command. Undefined if there is none, or while the applier is busy. */
  #cachedResult(session: number, sequence: number): WriteResult | RaftError | undefined {
    const { applier, comparison } = this.#deps;
    return applier.busy || !comparison.mayServeCached
      ? undefined
      : applier.sessions.answered(session, sequence, applier.applied);
  }

  /** The app's refusal promises that the command has no effect, which may be untrue for a retry. */
  #refusalOfAttempt(error: RaftError, session: number, sequence: number): RaftError {
    const isRetry = session !== 0 && this.#mayHaveCommand(session, sequence);
    return isRetry ? new UnavailableError('an earlier attempt may be in progress: retry', 'unknown') : error;
  }

  /** Whether an earlier attempt of a command that has no cached result may take effect. */
  #mayHaveCommand(session: number, sequence: number): boolean {
    const { applier, consensus } = this.#deps;
    return (
      this.#proposals.isQueued(session, sequence) ||
      applier.sessions.answered(session, sequence, Infinity) !== undefined ||
      consensus.state.log.mayHaveCommand(applier.applied + 1, session, sequence)
    );
  }

  get #isLeader(): boolean {
    return this.#deps.consensus.state.role === 'leader';
  }

  get #leaderElsewhere(): LeaderHint | undefined {
    return this.#deps.consensus.state.leaderElsewhere;
  }

  /** The checks that apply even to a write that will be forwarded. */
  #refuseAnywhere(payload: Uint8Array, options: CallerOptions, failure: RaftError | undefined): RaftError | undefined {
    const { host } = this.#deps;
    const { limits } = host;
    if (failure !== undefined) return notApplied(failure);
    const ended = errorBeforeStart(options);
    if (ended !== undefined) return ended;
    if (payload.length > limits.maxEntryBytes) return new EntryTooLargeError(payload.length, limits.maxEntryBytes);
    const carried = largestCommand(host.maxMessageBytes);
    if (payload.length > carried)
      return new EntryTooLargeError(
        payload.length,
        carried,
        'more does not fit in a message between nodes (maxMessageBytes)',
      );
    return undefined;
  }

  /** The checks for appending a write on this node. */
  #refuseHere(payload: Uint8Array): RaftError | undefined {
    const { host, consensus } = this.#deps;
    const { limits } = host;
    if (!this.#isLeader) return new NotLeaderError(this.#leaderElsewhere);
    const refusal = this.#deps.comparison.refusal;
    if (refusal !== undefined) return refusal;
    if (
      this.#proposals.count >= limits.maxPendingWrites ||
      this.#proposals.bytes + payload.length > limits.maxPendingWriteBytes
    ) {
      return new OverloadedError('too many writes are waiting');
    }
    if (applyLags(consensus.state, limits))
      return new OverloadedError('the app of the leader is too far behind what is committed');
    return undefined;
  }

  /** Claims disk space for an entry. Call it only once for each: on a full disk, it counts against a budget. */
  #takeSpace(bytes: number): StorageFullError | undefined {
    const { host, consensus } = this.#deps;
    if (host.admitToDisk(bytes, needsReserve(consensus.state))) return undefined;
    return host.diskFull() ? this.#refuseForSpace() : new StorageFullError(PEERS_FULL_MESSAGE);
  }

  /** A leader that uses its reserve learns only from a new entry that the others have space, so it appends no-ops. */
  #refuseForSpace(): StorageFullError {
    const { host, consensus } = this.#deps;
    const { diskFull, options } = consensus.state;
    if (!diskFull && host.now() >= this.#nextSpaceProbe) {
      this.#nextSpaceProbe = host.now() + options.electionTimeoutMax;
      const noop = { kind: EntryKind.Noop, session: 0, sequence: 0, payload: new Uint8Array(0) };
      const ignore = (): void => undefined;
      this.#proposals.queue(noop, { resolve: ignore, reject: ignore }, 'append', this.#versions);
      this.#deps.wake();
    }
    return new StorageFullError(DISK_FULL_MESSAGE);
  }

  #refuseCommand(payload: Uint8Array): RaftError | undefined {
    const { clusterVersion, appVersion = 0 } = this.#versions;
    try {
      this.#deps.app.validate?.(payload, { clusterVersion, appVersion });
    } catch (error) {
      return commandRefused(error);
    }
    return undefined;
  }

  /** @throws {RaftError} */
  roleOfCommand(payload: Uint8Array): AccessRole {
    try {
      return this.#deps.app.roleOfCommand?.(payload) ?? 'write';
    } catch (error) {
      throw commandRefused(error);
    }
  }

  /** @throws {RaftError} */
  roleOfQuery(request: Uint8Array): AccessRole {
    return this.#deps.app.roleOfQuery?.(request) ?? 'read';
  }

  /** See `Evaluation.keep`. */
  stateMayBeRejectedAt(index: number): void {
    if (this.#evaluation !== undefined) this.#evaluation.keep = { term: this.#deps.consensus.state.term, index };
  }

  get hasQueued(): boolean {
    return this.#proposals.queued > 0;
  }

  /**
   * Proposes all queued writes through `stepConsensus`. Returns the effects, which the caller must perform.
   * @param failure why the group had already stopped, if it had.
   */
  propose(
    stepConsensus: (proposals: EntryDraft) => readonly Effect[] | undefined,
    failure: RaftError | undefined,
  ): readonly Effect[] {
    const evaluation = this.#evaluation;
    if (evaluation === undefined)
      return this.#proposeDraft(this.#recheckVersions(this.#proposals.takeQueued()), stepConsensus, failure);
    const refusal = failure ?? this.#deps.comparison.refusal;
    if (refusal !== undefined) this.#proposals.failQueued(() => notApplied(refusal));
    else if (!this.#isLeader) this.#proposals.failQueued(() => new NotLeaderError(this.#leaderElsewhere));
    const batch = this.hasQueued ? evaluation.takeBatch() : [];
    const effects = batch.length === 0 ? [] : this.#proposeDraft(batch, stepConsensus, failure);
    evaluation.proposed();
    return effects;
  }

  #proposeDraft(
    queued: readonly PendingProposal[],
    ...[stepConsensus, failure]: Parameters<GroupWrites['propose']>
  ): readonly Effect[] {
    const { draft } = this.#proposals;
    const effects = stepConsensus(draft);
    draft.clear();
    if (effects === undefined) {
      const error = failure !== undefined ? notApplied(failure) : unknownOutcome(new InternalError('consensus failed'));
      for (const proposal of queued) this.#proposals.refuse(proposal, error);
      return [];
    }
    this.#recordProposed(queued, effects);
    return effects;
  }

  /**
   * Refuses commands that were validated under a higher version, of the cluster or the app, than the current one. A
   * version drops if the entry that raised it is overwritten.
   */
  #recheckVersions(queued: PendingProposal[]): PendingProposal[] {
    const { clusterVersion, appVersion = 0 } = this.#versions;
    const isAhead = ({ versions }: PendingProposal): boolean =>
      versions.clusterVersion > clusterVersion || (versions.appVersion ?? 0) > appVersion;
    if (!queued.some(isAhead)) return queued;
    this.#proposals.draft.filter((at) => queued[at] === undefined || !isAhead(queued[at]));
    return queued.filter((proposal) => {
      if (!isAhead(proposal)) return true;
      const was = proposal.versions;
      const text = (now: number, then = 0): string => `version is ${now} again, and was ${then} when the command came`;
      const error =
        was.clusterVersion > clusterVersion
          ? new ClusterVersionError(`the cluster ${text(clusterVersion, was.clusterVersion)}`)
          : new AppVersionError(`the app ${text(appVersion, was.appVersion)}`);
      this.#proposals.refuse(proposal, error);
      return false;
    });
  }

  #recordProposed(queued: readonly PendingProposal[], effects: readonly Effect[]): void {
    let taken = 0;
    let refusal: Refusal = { reason: 'overloaded' };
    for (const effect of effects) {
      if (effect.type === 'proposalRefused') refusal = effect.refusal;
      if (effect.type !== 'proposed') continue;
      const { firstIndex, count: writes } = effect;
      this.#deps.host.events.emit('writesProposed', { group: this.#deps.group, firstIndex, writes });
      this.#proposals.appended(firstIndex, queued.slice(0, writes));
      taken = writes;
    }
    for (const proposal of queued.slice(taken)) {
      this.#proposals.refuse(proposal, refusalError(refusal, 'too many bytes are not committed'));
    }
  }

  /** Everything up to `index` is committed. */
  committed(index: number): void {
    this.#proposals.committed(index);
    this.#meter.flush();
  }

  /** Settles the writes from `firstIndex` on with their results. */
  applied(firstIndex: number, results: readonly (Applied | undefined)[]): void {
    this.#proposals.takeUpTo(firstIndex + results.length - 1, (caller, index) => {
      const result = this.#deps.app.entryEvaluator?.responseToCaller?.(index) ?? results[index - firstIndex];
      invariant(result !== undefined, () => `no response at ${index}, where a command was proposed`);
      if (isBytes(result)) caller.resolve({ index, value: ownResponse(this.#deps.app, result) });
      else if (result instanceof RaftError) caller.reject(result);
      else caller.resolve(result);
    });
    this.#forwarded.applied(firstIndex + results.length - 1);
    if (this.#evaluation !== undefined && this.hasQueued) this.#deps.wake();
    this.#meter.flush();
    this.sessionRoom.look();
  }

  /** Everything up to `index` has come as a part of a snapshot, without responses. */
  installed(index: number): void {
    this.#forwarded.applied(index);
    this.#proposals.failAppendedUpTo(
      index,
      () => new LeadershipLostError('the command was committed, but its response is with the former leader'),
    );
  }

  /**
   * Fails the writes above `committed`, which another leader's entries may replace. If the app hangs, it fails the
   * committed ones too, so that their clients ask the next leader for the responses.
   */
  leadershipLost(committed: number): void {
    const kept = this.#deps.consensus.state.isApplyStalled ? 0 : committed;
    this.#proposals.failAppendedAbove(kept, () => new LeadershipLostError());
    this.sessionRoom.failAll(() => new NotLeaderError(this.#deps.consensus.state.leaderElsewhere));
  }

  /** Fails the writes above `committed`, because the disk has been full for too long. */
  withoutRoom(committed: number): void {
    this.#proposals.failAppendedAbove(committed, () => unknownOutcome(new StorageFullError(DISK_FULL_MESSAGE)));
    if (this.#evaluation !== undefined) this.#proposals.failQueued(() => new StorageFullError(DISK_FULL_MESSAGE));
  }

  /** Fails all pending writes when the group stops. */
  failAll(error: RaftError): void {
    this.failOpen((outcome) => (outcome === 'unknown' ? unknownOutcome(error) : notApplied(error)));
  }

  /** Fails every write that is not settled. */
  failOpen(error: (outcome: Outcome) => RaftError): void {
    this.#proposals.failQueued(() => error('not_applied'));
    this.sessionRoom.failAll(() => error('not_applied'));
    this.#proposals.failAppendedAbove(0, () => error('unknown'));
    this.#forwarded.failAll(() => error('unknown'));
  }
}

/** Passes the leader's response to the caller. */
function relayResult(forwarded: Promise<WriteResult<Uint8Array | undefined>>, caller: WriteCaller): void {
  forwarded.then(
    ({ index, value }) => caller.resolve({ index, value }),
    (error: unknown) => caller.reject(error as RaftError),
  );
}

function isIntegerAtLeast(value: number, min: number): boolean {
  return Number.isSafeInteger(value) && value >= min;
}

function refuseSequence({ session = 0, sequence = 0, window, acknowledge }: WriteOptions): RaftError | undefined {
  if (!isIntegerAtLeast(session, 0))
    return new InvalidArgumentError('session must be the number of a session, or 0 for none');
  if (session === 0)
    return sequence === 0 && (window ?? 0) === 0
      ? undefined
      : new InvalidArgumentError('a sequence and a window belong to a session');
  if (acknowledge === 'commit')
    return new InvalidArgumentError('a write of a session is acknowledged when it is applied, not before');
  if (!isIntegerAtLeast(sequence, 1)) return new InvalidArgumentError('sequence must be an integer of at least 1');
  if (window === undefined || (isIntegerAtLeast(window, 1) && window <= MAX_WINDOW && window <= sequence))
    return undefined;
  return new InvalidArgumentError(`window must be an integer from 1 to ${MAX_WINDOW}, and not above the sequence`);
}

function refuseSession(operation: SessionOperation, session: number, acknowledged: number): RaftError | undefined {
  if (operation === 'open' ? session !== 0 : !isIntegerAtLeast(session, 1))
    return new InvalidArgumentError('session must be the number of a session, or 0 to open one');
  return isIntegerAtLeast(acknowledged, 0)
    ? undefined
    : new InvalidArgumentError('acknowledged must be a sequence number, or 0');
}
