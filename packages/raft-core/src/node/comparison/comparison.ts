import { isVoter } from '../../consensus/quorum.js';
import type { EntryBatch } from '../../model/entry-batch.js';
import { UnavailableError } from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import { PeerTopic } from '../../model/messages.js';
import type { DivergenceStatus } from '../../model/service.js';
import type { AppliedCommand, MaybePromise } from '../../ports/app.js';
import {
  areComparable,
  decodeCheck,
  type Digest,
  encodeCheck,
  fingerprint,
  type Report,
  type StoredChecks,
} from './check-entry.js';
import { CheckWriter } from './check-writer.js';
import type { ComparisonDeps } from './deps.js';
import { Divergence } from './divergence.js';
import { type DigestListener, ReplicaDigests } from './replica-digests.js';
import type { StoredResults } from './result-digest.js';
import type { Round } from './round.js';
import { asVote } from './tally.js';

const NO_PAYLOAD = new Uint8Array(0);

/** A leader's request for the digests at a mark that this replica has not applied yet. */
interface WaitingRequest {
  readonly mark: number;
  readonly resolve: () => void;
}

/**
 * Compares this node's replica of a group with the other replicas, and with its own history (`docs/comparison.md`).
 *
 * All decisions come from the log: the leader appends a mark, collects the digests that the voters have at that mark,
 * and appends a report of them. Each replica, the leader included, compares its own digests with the report when it
 * applies it. A replay does the same.
 */
export class Comparison implements DigestListener {
  readonly #deps: ComparisonDeps;
  readonly #stored: StoredChecks;
  readonly #digests: ReplicaDigests;
  readonly #writer: CheckWriter;
  /** Made at the first difference. */
  #divergence: Divergence | undefined;
  #waiting: WaitingRequest | undefined;
  /** The last mark at which the state was that of the majority. */
  #stateAgreedAt = 0;
  /** The state was loaded or replayed, and is to be compared once. */
  #wantsStateCheck: boolean;
  /** The last term in which this replica requested a state check. */
  #requestedInTerm = 0;

  constructor(deps: ComparisonDeps, stored: StoredChecks) {
    this.#deps = deps;
    this.#stored = stored;
    this.#digests = new ReplicaDigests(deps, stored, this);
    this.#writer = new CheckWriter(deps, this.#digests);
    this.#wantsStateCheck = deps.consensus.state.log.lastIndex > 0;
  }

  // ---- what the group may do ----

  get status(): DivergenceStatus | undefined {
    return this.#divergence?.status;
  }

  /** The error with which a diverged replica refuses to serve its state. Undefined if it serves. */
  get refusal(): UnavailableError | undefined {
    if (this.#deps.consensus.state.divergence === undefined) return undefined;
    return new UnavailableError(this.status?.message ?? 'this replica differs from the majority', 'not_applied');
  }

  /** Why reads and writes fail. During a replay that may end the divergence they wait instead: see `isVerifying`. */
  get callRefusal(): UnavailableError | undefined {
    return this.#replayEnd === undefined ? this.refusal : undefined;
  }

  /** The mark up to which an outvoted replica replays its log after a start; undefined if it does not. */
  get #replayEnd(): number | undefined {
    return this.#divergence?.isReplaying === true ? this.#deps.consensus.state.divergence?.mark : undefined;
  }

  get blocksApply(): boolean {
    const { applier, consensus } = this.#deps;
    if (consensus.state.divergence !== undefined && applier.applied >= (this.#replayEnd ?? 0)) return true;
    // A replay waits for its digest, so that it serves nothing before it has compared the state.
    return this.#digests.digesting?.mark === this.#stored.lastStateMark && this.#mayRepair;
  }

  /**
   * Whether the replay has yet to reach a committed report, or the mark at which the replica was outvoted. Until then
   * its results may be wrong, and are not served.
   */
  get isVerifying(): boolean {
    const { applier, consensus } = this.#deps;
    if (this.#replayEnd !== undefined) return true;
    return applier.applied < Math.min(this.#stored.lastReport, consensus.state.commitIndex) && this.#mayRepair;
  }

  /**
   * Whether no snapshot may be taken now. To a peer, a snapshot after a report implies that this replica agreed with
   * it. And a snapshot of a wrong replay would prevent a rollback to the previous code.
   * @param isRequested whether a caller requested the snapshot. It must not wait for reports that may never be
   * committed.
   */
  blocksSnapshot(isRequested: boolean): boolean {
    const { applier, consensus } = this.#deps;
    if (consensus.state.divergence !== undefined || this.isVerifying) return true;
    if (!this.#mayRepair) return false;
    if (this.#digests.digesting?.isReported === true) return true;
    return !isRequested && applier.applied < Math.min(this.#stored.lastReport, consensus.state.log.lastIndex);
  }

  get #isOn(): boolean {
    return (this.#deps.consensus.state.options.checkInterval ?? Infinity) !== Infinity;
  }

  get #mayRepair(): boolean {
    const { app, consensus } = this.#deps;
    return app.comparison?.repair === true && consensus.state.options.repair !== false && this.#isOn;
  }

  // ---- notifications from the group ----

  start(): void {
    const { divergence } = this.#deps.consensus.state;
    if (divergence === undefined) return;
    if (this.#mayRepair) this.#diverged.resume(divergence.index);
    else this.#deps.step({ type: 'divergenceEnded', now: this.#deps.host.now() });
  }

  limit(batch: EntryBatch): EntryBatch {
    const end = this.#replayEnd ?? Infinity;
    const part = batch.lastIndex > end ? batch.slice(batch.firstIndex, end) : batch;
    return this.#isOn ? this.#digests.limit(part) : part;
  }

  prepare(responses: readonly Uint8Array[]): Iterable<undefined> {
    return this.#isOn ? this.#digests.prepare(responses) : [];
  }

  applied(batch: EntryBatch, commands: readonly AppliedCommand[], responses: readonly Uint8Array[]): void {
    if (this.#isOn) {
      this.#digests.applied(batch, commands, responses);
      this.#writer.applied(batch.byteLength);
    } else this.#digests.restartAt(batch.lastIndex);
    if (batch.lastIndex >= (this.#waiting?.mark ?? Infinity)) this.#wakeRequest();
  }

  storeResults(): StoredResults | undefined {
    return this.#isOn ? this.#digests.storeResults() : undefined;
  }

  installed(index: number, results: StoredResults | undefined): void {
    this.#digests.restartAt(index, results);
    this.#wantsStateCheck = true;
    this.#requestedInTerm = 0;
    this.#wakeRequest();
    this.#divergence?.installed(index);
  }

  peerUp(peer: NodeId): void {
    if (isVoter(this.#deps.consensus.state.configuration, peer)) this.#writer.voterConnected();
  }

  get deadline(): number {
    return Math.min(this.#writer.deadline, this.#divergence?.deadline ?? Infinity);
  }

  /** The group calls it between its steps. */
  update(): void {
    this.#divergence?.update(this.#mayRepair);
    if (this.#wantsStateCheck) this.#requestStateCheck();
    this.#writer.update();
  }

  /** See `CheckWriter.flush`. */
  flush(): Promise<void> | undefined {
    return this.#writer.flush();
  }

  get isFlushing(): boolean {
    return this.#writer.isFlushing;
  }

  stop(): void {
    this.#digests.cancelState();
    this.#wakeRequest();
    this.#writer.update();
  }

  // ---- requests of peers ----

  /** Sends the request only once the replica has caught up, because a replica that is far behind skips the digest. */
  #requestStateCheck(): void {
    const { group, host, app, applier, consensus } = this.#deps;
    const { leader, term, commitIndex, log, lacksState, identity, options } = consensus.state;
    if (app.comparison?.state === undefined || !this.#isOn) this.#wantsStateCheck = false;
    if (!this.#wantsStateCheck || leader === undefined || this.#requestedInTerm === term || lacksState) return;
    if (applier.applied < commitIndex || log.termAt(commitIndex) !== term) return;
    this.#requestedInTerm = term;
    const request = { topic: PeerTopic.StateCheck, payload: NO_PAYLOAD };
    if (leader === identity.node) this.#writer.wantState();
    else void host.requests.request(leader, group, request, options.electionTimeoutMin);
  }

  /** A member has loaded its state, and wants it compared. */
  stateCheckRequested(): void {
    if (this.#deps.app.comparison?.state === undefined) return;
    this.#writer.wantState();
    this.#deps.wake();
  }

  /** The digests of this replica at the mark that the leader names, as soon as it has them. */
  digestsRequested(payload: Uint8Array): MaybePromise<Uint8Array | undefined> {
    const request = decodeCheck(payload);
    return request?.type === 'mark' ? this.#digestsAt(request.mark, request.withState) : undefined;
  }

  async #digestsAt(mark: number, withState: boolean): Promise<Uint8Array | undefined> {
    const { applier, consensus } = this.#deps;
    const { state } = consensus;
    if (applier.applied < mark && !state.lacksState && this.#deps.failure === undefined) {
      this.#wakeRequest();
      await new Promise<void>((resolve) => {
        this.#waiting = { mark, resolve };
      });
    }
    const { round } = this.#digests;
    if (round?.mark !== mark) return undefined;
    if (withState) await round.stateDigest;
    if (state.divergence !== undefined) return undefined;
    return encodeCheck({ type: 'report', mark, digests: asVote(round.digests, state.copiedAt) });
  }

  #wakeRequest(): void {
    this.#waiting?.resolve();
    this.#waiting = undefined;
  }

  // ---- DigestListener ----

  get isUrgent(): boolean {
    return this.#writer.isFlushing || this.blocksApply;
  }

  marked(mark: number, withState: boolean): void {
    // An earlier mark may have got its report without this replica.
    if (this.#digests.digesting?.mark === mark && this.#requestedInTerm > 0) this.#wantsStateCheck = false;
    this.#writer.marked(withState);
  }

  reported(round: Round, report: Report, index: number): void {
    if (round === this.#digests.round) this.#writer.reported(report, round);
    const compare = (own: Digest): boolean | undefined => {
      const reported = report.digests.find((digest) => areComparable(digest, own));
      if (reported === undefined) return undefined;
      if (own.kind !== 'order') this.#compare(round, own, reported, index <= this.#stored.lastReport);
      return reported.value === own.value && reported.support !== 'disputed';
    };
    const equal = new Map(round.digests.map((own) => [own.kind, compare(own)]));
    // Different values also change the key-order digest, but are already reported as a state difference.
    if (equal.get('order') === false && equal.get('state') === true)
      this.#deps.app.comparison?.keyOrder?.differs(round.mark);
  }

  #compare({ mark, firstCommand }: Round, own: Digest, reported: Digest, isReplay: boolean): void {
    const { kind, value, support } = reported;
    if (support === 'majority' && value === own.value) {
      if (kind === 'state') {
        this.#stateAgreedAt = mark;
        if (!isReplay) this.#wantsStateCheck = false;
        this.#agrees(mark);
      } else if (this.#deps.app.comparison?.state === undefined && firstCommand !== Infinity) this.#agrees(mark);
    }
    // An old dispute may be over. If it is not, the check after the start finds it again.
    if (support === 'disputed' ? isReplay : value === own.value) return;
    const index = kind === 'state' ? this.#stateAgreedAt + 1 : Math.min(Math.max(firstCommand, own.after + 1), mark);
    const finding = {
      kind,
      index,
      mark,
      expected: fingerprint(reported),
      isOutvoted: support === 'majority',
      isReplay,
    };
    this.#diverged.found(finding, this.#mayRepair);
  }

  /** The replica agrees with a majority at `mark`: in its state, or in its results if the app compares no state. */
  #agrees(mark: number): void {
    const { consensus, host } = this.#deps;
    if (mark > (consensus.state.copiedAt ?? Infinity)) this.#deps.step({ type: 'copyConfirmed', now: host.now() });
    this.#divergence?.agrees(mark);
  }

  get #diverged(): Divergence {
    this.#divergence ??= new Divergence(this.#deps, this.#digests);
    return this.#divergence;
  }
}
