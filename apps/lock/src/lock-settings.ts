export interface LockSettings {
  /** The members' HTTP addresses, which a non-leader uses to direct requests to the leader. */
  readonly httpMembers: ReadonlyMap<string, string>;
}
