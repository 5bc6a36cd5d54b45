import type { Leadership, LeadershipGroup } from '@lolraft/app/parts';
import type { Clock, RaftGroup } from '@lolraft/raft-core';
import type { KvsApp } from '../machine/app.js';

/** The subset of a local `RaftGroup` that the service uses. */
export type ServedGroup = LeadershipGroup & Pick<RaftGroup, 'id' | 'write' | 'log'>;

/** One store on this node. */
export interface StoreDeps {
  readonly group: ServedGroup;
  readonly app: KvsApp;
  readonly leadership: Leadership;
  readonly clock: Clock;
}
