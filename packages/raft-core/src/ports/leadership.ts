import type { NodeId } from '../model/ids.js';

/** Lets an app choose among the voters. It never affects an election. */
export interface SuccessorPolicy {
  /** Whether this leader may hand over to a voter with a higher priority. Never rejects. */
  allows(target: NodeId): Promise<boolean>;
  /** The voter that a stopping leader tries first. Never rejects. */
  choose(): Promise<NodeId | undefined>;
  /** Whether no other voter could serve the calls of this node's own program. Never rejects. */
  isIrreplaceable(): Promise<boolean>;
  /** A member has called `LeadershipControl.notifyLeader`. */
  notified(): void;
}

/** See `AppHost.controlLeadership`. */
export interface LeadershipControl {
  /** Drains the app's work, and hands over. @throws {RaftError} */
  transfer(target: NodeId): Promise<unknown>;
  /** False while this node avoids leading, or its disk is full or hangs. A transfer to it would hold writes in vain. */
  canLead(): boolean;
  /** The message may be lost. */
  notifyLeader(): void;
}
