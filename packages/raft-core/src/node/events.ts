import type { Configuration } from '../model/configuration.js';
import type { ErrorCode, Outcome, RaftError } from '../model/errors.js';
import type { GroupId, NodeId } from '../model/ids.js';
import type { ReadLevel, Role } from '../model/service.js';
import type { RefusalDetails } from '../ports/transport.js';

/** The events that a host emits. */
export interface HostEvents {
  /** Role, term or leader of a group changed on this node. */
  state: { readonly group: GroupId; readonly role: Role; readonly term: number; readonly leader: NodeId | undefined };
  /** Another configuration is in effect: appended, not necessarily committed. */
  configuration: { readonly group: GroupId; readonly configuration: Configuration; readonly index: number };
  /** A group has stopped on this node, and stays stopped until it is started again. */
  stopped: { readonly group: GroupId; readonly error: RaftError };
  /** A group was started, stopped or removed on request. Not emitted when the host itself starts or closes. */
  groupChanged: { readonly group: GroupId; readonly change: 'started' | 'stopped' | 'removed' };
  /**
   * A peer sent a message for a group that does not run here. `state` says why, and is undefined if the group was
   * never here. Emitted once per group and connection. If the group should have a member here, create it with
   * `initial: 'existing'`.
   */
  groupMissing: {
    readonly group: GroupId;
    readonly peer: NodeId;
    readonly state: 'stopped' | 'removed' | undefined;
    /**
     * The peer has yet to bootstrap the group automatically. A replica with `initial: 'existing'` would never vote for
     * that. The event comes once more when the peer has the group's bootstrap record.
     */
    readonly isBootstrapping?: true;
  };
  peerUp: { readonly peer: NodeId };
  /** `kind` is `PLANNED_CLOSE` if the peer stops or moves. */
  peerDown: { readonly peer: NodeId; readonly reason: string; readonly kind?: string };
  /** A member, possibly this node, responded at this address instead of its configured one. */
  memberFound: { readonly node: NodeId; readonly address: string };
  messagesDropped: { readonly peer: NodeId; readonly messages: number };
  connectionRefused: { readonly reason: string; readonly remote: string } & RefusalDetails;
  /**
   * `peer` reports that the cluster already exists, and this node's store is new. The group waits until a leader
   * admits or refuses it.
   */
  latecomer: { readonly group: GroupId; readonly peer: NodeId };
  /** @internal This node has asked the leader to renew it: see `HostOptions.autoRenew`. It retries after a refusal. */
  renewal: { readonly group: GroupId; readonly leader: NodeId; readonly refusal: string | undefined };
  /** The group does not bootstrap without `peer`, at whose address another cluster runs. */
  bootstrapBlocked: { readonly group: GroupId; readonly peer: NodeId };
  /** A peer broke the protocol; its message was ignored. */
  peerFault: { readonly group: GroupId; readonly peer: NodeId; readonly why: string };
  /** One write took this many milliseconds, more than half of electionTimeoutMin. */
  diskSlow: { readonly milliseconds: number };
  /** A snapshot of the local state was recorded. */
  snapshotTaken: {
    readonly group: GroupId;
    readonly index: number;
    readonly size: number;
    readonly milliseconds: number;
  };
  /** A snapshot is being fetched from another node. */
  snapshotProgress: {
    readonly group: GroupId;
    readonly from: NodeId;
    readonly index: number;
    readonly received: number;
    readonly size: number;
  };
  /** The app has the state of a snapshot. */
  snapshotInstalled: {
    readonly group: GroupId;
    readonly index: number;
    readonly size: number;
    /** How long the app took to install the snapshot. */
    readonly milliseconds: number;
  };
  /** Bytes of a snapshot went to a peer. */
  snapshotServed: { readonly group: GroupId; readonly peer: NodeId; readonly bytes: number };
  /** A snapshot operation failed and will be retried. The state and the log are unchanged. */
  snapshotFailed: {
    readonly group: GroupId;
    readonly what: 'take' | 'fetch' | 'read' | 'serve' | 'delete';
    readonly error: unknown;
  };
  /** A replica of the group differs from the others, or from its own log. */
  diverged: {
    readonly group: GroupId;
    /** The first index at which the replicas may differ. */
    readonly index: number;
    /** Whether this node has stopped serving, and waits for the snapshot of a peer or for `keepState`. */
    readonly repairing: boolean;
    /** A complete text for the log: what differs, and what to do. */
    readonly message: string;
  };
  /** The replica on this node agrees with the majority again, or an operator has kept it, as of `index`. */
  repaired: { readonly group: GroupId; readonly index: number; readonly message: string };
  /** The scan of the state has failed, so only the results are compared. Not repeated before it has worked again. */
  digestFailed: { readonly group: GroupId; readonly index: number; readonly error: unknown };
  /** Work of `lead` or of `AppHost.onLeadership` has failed. It is called again while this node leads. */
  leadFailed: {
    readonly group: GroupId;
    /** The name of the function. */
    readonly name: string;
    /** The last entry that this node had applied. */
    readonly index: number;
    readonly error: unknown;
  };
  /** Free disk space has fallen to the reserve (`true`), or is available again. */
  diskFull: { readonly full: boolean };

  // ---- frequent events: emitted in batches, and measured only while there is a listener ----

  /** This node, as the leader, appended callers' writes to its log from `firstIndex` on. */
  writesProposed: { readonly group: GroupId; readonly firstIndex: number; readonly writes: number };
  /** Writes have succeeded. Has the latency of each. */
  writesDone: { readonly group: GroupId; readonly milliseconds: readonly number[] };
  /** A write has failed: it was refused, or its outcome is unknown. */
  writeFailed: {
    readonly group: GroupId;
    readonly code: ErrorCode;
    readonly outcome: Outcome;
    /** @internal */
    readonly error?: RaftError;
  };
  /** Reads of one level have succeeded. Has the latency of each. */
  readsDone: {
    readonly group: GroupId;
    readonly level: ReadLevel['type'];
    readonly milliseconds: readonly number[];
  };
  readFailed: {
    readonly group: GroupId;
    readonly level: ReadLevel['type'];
    readonly code: ErrorCode;
    /** @internal */
    readonly error?: RaftError;
  };
  /** One write of the storage, over `groups` groups, is durable; housekeeping alone has no entries. */
  diskWritten: {
    readonly milliseconds: number;
    readonly groups: number;
    readonly entries: number;
    readonly bytes: number;
  };
  /** The app has applied entries up to `index`, of which some were commands, in one call. */
  batchApplied: {
    readonly group: GroupId;
    readonly index: number;
    readonly entries: number;
    readonly commands: number;
    readonly milliseconds: number;
  };
}

type Listener<T> = (event: T) => void;

/**
 * A typed event emitter that calls listeners synchronously. A listener's error is rethrown as an uncaught exception,
 * and affects neither the emitter nor the other listeners.
 */
export class Events<M> {
  readonly #listeners = new Map<keyof M, Set<Listener<never>>>();

  /** Returns the function that ends the subscription. */
  on<K extends keyof M>(name: K, listener: Listener<M[K]>): () => void {
    let set = this.#listeners.get(name);
    if (set === undefined) {
      set = new Set();
      this.#listeners.set(name, set);
    }
    const listeners = set;
    listeners.add(listener);
    return () => {
      listeners.delete(listener);
    };
  }

  /** Whether the event has a listener. If not, the work to produce it can be skipped. */
  isWatched(name: keyof M): boolean {
    const set = this.#listeners.get(name);
    return set !== undefined && set.size > 0;
  }

  emit<K extends keyof M>(name: K, event: M[K]): void {
    const set = this.#listeners.get(name);
    if (set === undefined) return;
    for (const listener of [...set]) {
      try {
        (listener as Listener<M[K]>)(event);
      } catch (error) {
        queueMicrotask(() => {
          throw error;
        });
      }
    }
  }

  clear(): void {
    this.#listeners.clear();
  }
}
