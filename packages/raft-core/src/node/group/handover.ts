import { unstoredTime } from '../../consensus/log/log-time.js';
import { isVoter } from '../../consensus/quorum.js';
import { EntryKind } from '../../model/entry.js';
import { RaftError } from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import type { Attachment } from '../app/attachment.js';
import type { Comparison } from '../comparison/comparison.js';
import { type ComparisonDeps, followsLeader, intervalOf } from '../comparison/deps.js';
import type { Administration } from './administration.js';

/** Milliseconds for which a shutdown waits for the snapshot of a state that a replay may not reproduce. */
const SNAPSHOT_TIMEOUT = 60_000;

/**
 * The app's work continues only after a `transfer`. After `beforeStop`, the node still serves as a follower. A `drain`
 * is like that, except that a leader stays if the calls that its program still makes need its code.
 */
export type HandoverReason = 'transfer' | 'drain' | 'beforeStop' | 'stop';

interface HandoverDeps extends ComparisonDeps {
  readonly comparison: Comparison;
  readonly administration: Administration;
  /** Whether a majority of the voters is connected. */
  readonly hasProspect: boolean;
  readonly appWork: Attachment | undefined;
  prepareHandover(): Promise<void> | undefined;
}

/** What a group does before its node stops. */
export class Handover {
  /** Whether new writes stay queued, because no report or snapshot would have their results. */
  holdsWrites = false;
  readonly #deps: HandoverDeps;
  readonly #waits = new Set<() => void>();

  constructor(deps: HandoverDeps) {
    this.#deps = deps;
  }

  /** Lets the app's work end, and hands over. Resolves with false if a `drain` has left this node the leader. */
  async run(reason: HandoverReason): Promise<boolean> {
    const { appWork, consensus } = this.#deps;
    if (appWork === undefined) await this.#handOver(reason === 'stop');
    else if (reason === 'transfer') await appWork.whileDrained({}, () => this.#handOver(false));
    else {
      await appWork.drainToStop();
      const mayStay = reason === 'drain' && consensus.state.role === 'leader';
      if (mayStay && (await appWork.successors?.isIrreplaceable()) === true) return false;
      await this.#handOver(reason === 'stop');
      appWork.avoidLeading('stop', true);
    }
    return true;
  }

  /**
   * Reports the last results, and transfers leadership. A sole voter stores its log time instead.
   * @param isFinal whether the group stops afterwards.
   */
  async #handOver(isFinal: boolean): Promise<void> {
    const { comparison, consensus, snapshots } = this.#deps;
    const { state } = consensus;
    const policy = state.role === 'leader' ? this.#deps.appWork?.successors : undefined;
    const successor = policy && (await policy.choose());
    const prepared = this.#deps.prepareHandover();
    if (prepared !== undefined) await prepared;
    this.holdsWrites ||= isFinal && followsLeader(this.#deps);
    const { lastIndex } = state.log;
    if (this.#awaitsReport(lastIndex)) {
      comparison.writer.isFlushing = true;
      await this.#until(() => !this.#awaitsReport(lastIndex));
      comparison.writer.isFlushing = false;
    }
    if (this.#wouldLoseTime) await this.#storeTime();
    await this.#transfer(successor);
    if (!isFinal || snapshots === undefined || !comparison.mayLoseResults || comparison.refusal !== undefined) return;
    let isSettled = false;
    void snapshots.storeState().then(() => {
      isSettled = true;
      this.check();
    });
    await this.#until(() => isSettled, SNAPSHOT_TIMEOUT);
  }

  /** The group calls it when a wait may have ended. */
  check(): void {
    for (const check of this.#waits) check();
  }

  #awaitsReport(index: number): boolean {
    const { applier, comparison, consensus, hasProspect, host } = this.#deps;
    const { role, lacksState } = consensus.state;
    const canReport = role === 'leader' && !lacksState && hasProspect && !host.diskFull();
    return (
      canReport &&
      intervalOf(this.#deps) !== Infinity &&
      (applier.applied < index || comparison.firstUnreported <= index)
    );
  }

  /** If the target is stopping too, tries the next one. */
  async #transfer(first: NodeId | undefined): Promise<void> {
    const { state } = this.#deps.consensus;
    const end = this.#deps.host.now() + state.options.electionTimeoutMin;
    let target = first;
    for (let others = state.configuration.voters.length - 1; others > 0; others--) {
      const timeout = end - this.#deps.host.now();
      if (this.#deps.failure !== undefined || state.role !== 'leader' || timeout <= 0) return;
      try {
        await this.#deps.administration.transfer(target, { timeout });
        return;
      } catch (error) {
        // If no transfer succeeds, the other voters elect a leader after this node has stopped.
        if (!(error instanceof RaftError)) throw error;
        target = undefined;
      }
    }
  }

  /** Whether this node leads without another voter, which would keep the log time since the last entry. */
  get #wouldLoseTime(): boolean {
    const { consensus, failure, host } = this.#deps;
    const { state } = consensus;
    const { leadership, configuration, options } = state;
    if (leadership === undefined || failure !== undefined || host.diskFull()) return false;
    if (state.others().some(({ id }) => isVoter(configuration, id))) return false;
    return unstoredTime(state, leadership, host.now()) > options.electionTimeoutMin;
  }

  /** Appends a no-op, which carries the log time, and waits until it is durable. */
  #storeTime(): Promise<void> {
    const { log } = this.#deps.consensus.state;
    const proposals = [{ kind: EntryKind.Noop, session: 0, sequence: 0, payload: new Uint8Array(0) }];
    this.#deps.step({ type: 'propose', now: this.#deps.host.now(), proposals });
    const index = log.lastIndex;
    return this.#until(() => log.durableIndex >= index);
  }

  /** Resolves when the condition holds, the group has stopped, or `timeout` milliseconds have passed. */
  #until(condition: () => boolean, timeout = this.#deps.consensus.state.options.electionTimeoutMin): Promise<void> {
    return new Promise((resolve) => {
      const end = (): void => {
        timer.cancel();
        this.#waits.delete(check);
        resolve();
      };
      const check = (): void => {
        if (this.#deps.failure !== undefined || condition()) end();
      };
      const timer = this.#deps.host.clock.setTimer(timeout, end);
      this.#waits.add(check);
      this.#deps.wake();
      check();
    });
  }
}
