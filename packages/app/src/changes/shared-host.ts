import type { Semaphore } from '@lolraft/raft-core/internal';

/** On shards: what the groups of one host share. */
export interface SharedHost {
  /** Held while a group migrates here. The memory limit leaves space for the copies of only one migration. */
  readonly migrations: Semaphore;
  /** Held while a group asks for the leadership to migrate, so that the calls of the others need not wait for it. */
  readonly invitations: Semaphore;
  /** `hasEnded`: some group has ended its takeover. A replica that begins later is no part of the host's start. */
  readonly start: { hasEnded: boolean };
  /** The heap bytes that the states of the other groups take. */
  otherBytes(): number;
}
