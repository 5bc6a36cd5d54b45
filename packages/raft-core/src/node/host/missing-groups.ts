import type { GroupId, NodeId } from '../../model/ids.js';
import type { ReceivedEnvelope } from '../../model/messages.js';
import type { Events, HostEvents } from '../events.js';

/** The maximum number of groups reported per peer. Further ones are ignored. */
const MAX_REPORTED = 1024;

/** Emits `groupMissing` for messages to groups that do not run here, once per group and connection. */
export class MissingGroups {
  readonly #events: Events<HostEvents>;
  readonly #stateOf: (group: GroupId) => HostEvents['groupMissing']['state'];
  readonly #reported = new Map<NodeId, Map<GroupId, { readonly isBootstrapping: boolean }>>();

  constructor(events: Events<HostEvents>, stateOf: (group: GroupId) => HostEvents['groupMissing']['state']) {
    this.#events = events;
    this.#stateOf = stateOf;
  }

  onMessage(group: GroupId, peer: NodeId, message: ReceivedEnvelope['message']): void {
    const isBootstrapping = 'standing' in message && message.standing === 'none';
    const reported = this.#reported.get(peer) ?? new Map<GroupId, { readonly isBootstrapping: boolean }>();
    const former = reported.get(group);
    const isNew = former === undefined && reported.size < MAX_REPORTED;
    const hasBootstrapped = former?.isBootstrapping === true && !isBootstrapping;
    if (!isNew && !hasBootstrapped) return;
    this.#reported.set(peer, reported.set(group, { isBootstrapping }));
    const state = this.#stateOf(group);
    this.#events.emit('groupMissing', { group, peer, state, ...(isBootstrapping && { isBootstrapping }) });
  }

  /** Forgets a group that now runs here. */
  found(group: GroupId): void {
    for (const reported of this.#reported.values()) reported.delete(group);
  }

  /** The connection with the peer has closed. */
  forget(peer: NodeId): void {
    this.#reported.delete(peer);
  }
}
