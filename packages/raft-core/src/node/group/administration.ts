import type { Consensus } from '../../consensus/consensus.js';
import type { Effect, Input } from '../../consensus/effects.js';
import { membersOf } from '../../model/configuration.js';
import { TransferFailedError, type RaftError } from '../../model/errors.js';
import type { GroupId, NodeId } from '../../model/ids.js';
import type { ConfigurationChange } from '../../model/membership.js';
import { resolveMember } from '../../model/replica-ids.js';
import { checkAppVersionRaise } from '../app/app-version.js';
import { bounded, errorBeforeStart, type Settle } from '../calls/bounded-call.js';
import { notApplied, unknownOutcome } from '../calls/call-errors.js';
import type { CallerOptions } from '../calls/call-options.js';
import type { HostServices } from '../host/host-services.js';
import { checkLost } from './renewal.js';

export interface ChangeOptions extends CallerOptions {
  /** Makes the change only if the configuration still has this index (see `NodeStatus.membership`). */
  readonly expected?: number | undefined;
  /** Promotes a learner as soon as it knows that it is one, and ignores unreachable voters. Default: false. */
  readonly force?: boolean;
}

/** Options for changing replicated group settings. */
export type TuneOptions = Omit<ChangeOptions, 'force'>;

/** The configuration of `index` is committed. */
export interface ChangedMembership {
  readonly index: number;
}

export interface AddReplicaOptions extends CallerOptions {
  /**
   * The new number must be above this one. Pass `GroupRemovedError.replica` if the host has had a replica that the
   * group does not know of.
   */
  readonly after?: number | undefined;
}

/** The host is a member in the committed configuration of `index`. */
export interface AddedReplica extends ChangedMembership {
  /** The number of the host's replica, for `NewGroupOptions.replica`. */
  readonly replica: number;
}

export interface TransferredLeadership {
  readonly leader: NodeId;
  readonly term: number;
}

type AdminEffect = Extract<
  Effect,
  { type: 'membershipChanged' | 'membershipRefused' | 'transferBegun' | 'transferFailed' }
>;

interface PendingTransfer {
  readonly settle: Settle<TransferredLeadership>;
  target: NodeId | undefined;
}

/** The default timeout of a transfer, as a multiple of the maximum election timeout. */
const TRANSFER_TIMEOUT_FACTOR = 5;

/** The member addresses that the changes introduce. */
function addressesOf(changes: readonly ConfigurationChange[]): string[] {
  return changes.flatMap((change) => {
    if (change.type === 'replace') return change.by.address;
    return change.type === 'add' || change.type === 'move' ? change.address : [];
  });
}

/** The dependencies that a group provides to `Administration`. */
export interface AdministrationDeps {
  readonly id: GroupId;
  readonly host: Pick<HostServices, 'clock' | 'checkAddress' | 'now' | 'requests' | 'events'>;
  readonly consensus: Consensus;
  step(input: Input): void;
}

/** A group's pending membership changes and leadership transfers. */
export class Administration {
  readonly #deps: AdministrationDeps;
  /** The changes whose callers still wait. */
  readonly #changes = new Map<number, Settle<ChangedMembership>>();
  readonly #transfers = new Map<number, PendingTransfer>();
  #lastCallId = 0;

  constructor(deps: AdministrationDeps) {
    this.#deps = deps;
  }

  /** Changes the configuration: its members or its replicated settings. */
  change(
    changes: readonly ConfigurationChange[],
    { expected, force = false, ...caller }: ChangeOptions,
  ): Promise<ChangedMembership> {
    const ended = errorBeforeStart(caller);
    if (ended !== undefined) return Promise.reject(ended);
    return new Promise((resolve, reject) => {
      for (const address of addressesOf(changes)) this.#deps.host.checkAddress(address);
      const id = ++this.#lastCallId;
      const { clock } = this.#deps.host;
      const fail = (error: RaftError): void => {
        this.#changes.delete(id);
        reject(error);
      };
      this.#changes.set(id, bounded(clock, caller, 'unknown', { resolve, reject: fail }));
      const { state } = this.#deps.consensus;
      const checks = state.leadership === undefined ? [] : changes.flatMap((change) => this.#askMembers(change) ?? []);
      if (checks.length === 0) {
        this.#begin(id, changes, expected, force);
        return;
      }
      // The result of the check holds only for the members and stores of this configuration.
      const { index } = state.configurations.current;
      Promise.all(checks).then(
        () => this.#changes.has(id) && this.#begin(id, changes, expected ?? index, force),
        (error: unknown) => this.#changes.get(id)?.reject(error as RaftError),
      );
    });
  }

  /** The check that a change needs before consensus gets it, if any. */
  #askMembers(change: ConfigurationChange): Promise<unknown> | undefined {
    const { configuration } = this.#deps.consensus.state;
    if (change.type === 'renew') return checkLost(this.#deps, resolveMember(membersOf(configuration), change.id));
    if (change.type !== 'appVersion') return undefined;
    const isRaise = change.version > (configuration.appVersion ?? 0);
    return isRaise ? checkAppVersionRaise(this.#deps, change.version) : undefined;
  }

  #begin(id: number, changes: readonly ConfigurationChange[], expected: number | undefined, force: boolean): void {
    const { consensus, host } = this.#deps;
    // A change continues after its caller has left, but only until another one is requested.
    const running = consensus.state.leadership?.change?.id;
    const supersedes = running !== undefined && !this.#changes.has(running) ? running : undefined;
    this.#deps.step({ type: 'changeMembership', now: host.clock.now(), id, changes, expected, force, supersedes });
  }

  /** Transfers leadership, always with a timeout: only a new leader shows the result, and there may never be one. */
  transfer(named: NodeId | undefined, { signal, timeout }: CallerOptions): Promise<TransferredLeadership> {
    const target = named && resolveMember(membersOf(this.#deps.consensus.state.configuration), named);
    const caller = {
      signal,
      timeout: timeout ?? TRANSFER_TIMEOUT_FACTOR * this.#deps.consensus.state.options.electionTimeoutMax,
    };
    const ended = errorBeforeStart(caller);
    if (ended !== undefined) return Promise.reject(ended);
    return new Promise((resolve, reject) => {
      const id = ++this.#lastCallId;
      const settle = bounded(this.#deps.host.clock, caller, 'unknown', { resolve, reject });
      this.#transfers.set(id, { settle, target });
      this.#deps.step({ type: 'transfer', now: this.#deps.host.clock.now(), id, target });
    });
  }

  perform(effect: AdminEffect): void {
    switch (effect.type) {
      case 'membershipChanged':
        this.#take(this.#changes, effect.id)?.resolve({ index: effect.index });
        return;
      case 'membershipRefused':
        this.#take(this.#changes, effect.id)?.reject(effect.error);
        return;
      case 'transferBegun': {
        const pending = this.#transfers.get(effect.id);
        if (pending !== undefined) pending.target = effect.target;
        return;
      }
      case 'transferFailed':
        this.#take(this.#transfers, effect.id)?.settle.reject(effect.error);
        return;
    }
  }

  #take<T>(pending: Map<number, T>, id: number): T | undefined {
    const call = pending.get(id);
    pending.delete(id);
    return call;
  }

  /** Settles pending transfers by whether the new leader, which may be this node again, is their target. */
  leaderChanged(leader: NodeId | undefined, term: number): void {
    if (leader === undefined) return;
    for (const [id, { target, settle }] of [...this.#transfers]) {
      this.#transfers.delete(id);
      if (leader === target) settle.resolve({ leader, term });
      else settle.reject(new TransferFailedError(`${leader} leads term ${term}`));
    }
  }

  /** Fails all pending calls when the group stops. */
  failAll(error: RaftError): void {
    for (const settle of this.#changes.values()) settle.reject(unknownOutcome(error));
    for (const { settle } of this.#transfers.values()) settle.reject(notApplied(error));
    this.#changes.clear();
    this.#transfers.clear();
  }
}
