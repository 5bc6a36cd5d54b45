import type { ConsensusState } from '../../consensus/state.js';
import { membersOf } from '../../model/configuration.js';
import type { GroupId, NodeId } from '../../model/ids.js';
import { hostOfReplica } from '../../model/replica-ids.js';
import type { Revocations } from './revocations.js';

type State = Readonly<ConsensusState>;
type Groups = ReadonlyMap<GroupId, { readonly consensus: { readonly state: State } }>;

/** Whether a node is one of the hosts that groups are placed on. Undefined while those are not known. */
export type HostCheck = (node: NodeId) => boolean | undefined;

function hasMember({ configuration }: State, node: NodeId): boolean {
  return membersOf(configuration).some(({ id }) => hostOfReplica(id) === node);
}

/** Decides which node certificates have the rights of a member at a host. */
export class CurrentMembers {
  /** Set if replicas move between hosts. Two members then need not share a group. */
  isHost: HostCheck | undefined;
  readonly #self: NodeId;
  readonly #groups: Groups;
  readonly #revocations: Revocations;

  constructor(self: NodeId, groups: Groups, revocations: Revocations) {
    this.#self = self;
    this.#groups = groups;
    this.#revocations = revocations;
  }

  /** See `TransportHandlers.isMember`. */
  has(node: NodeId, certificateDate: number): boolean | undefined {
    const isHost = this.isHost?.(node);
    if (isHost === true) return true;
    let knowsMembers = false;
    for (const [group, { consensus }] of this.#groups) {
      if (!this.#revocations.counts(group)) continue;
      const { state } = consensus;
      // A stopped replica learns of no removal. The host's own calls go on, to fail with the cause of the stop.
      if (state.stopped && node !== this.#self) continue;
      if (hasMember(state, node) && !this.#revocations.excludes(group, { node, certificateDate })) return true;
      // A replica that joins, or is cut off, may lack the entry that has added the caller.
      knowsMembers ||= state.stopped || (state.leader !== undefined && hasMember(state, this.#self));
    }
    if (this.isHost !== undefined) return isHost;
    return knowsMembers ? false : undefined;
  }
}
