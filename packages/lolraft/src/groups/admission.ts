/**
 * A node changes the groups of other nodes only once a leader of `main` has reached this process.
 *
 * Calls that change groups go to the stored addresses, and name only stores. So a clone's would reach the original
 * cluster, and pass there. But that cluster refuses the clone as a peer, so the clone never learns of a leader.
 */
import { DEFAULT_GROUP, type RaftHost, type WaitOptions } from '@lolraft/raft-core';
import { mainMembership } from './report.js';

export const NOT_ADMITTED = 'no leader of main has reached this node since its start';

export class Admission {
  readonly #host: RaftHost;
  #hasSeenLeader = false;

  constructor(host: RaftHost) {
    this.#host = host;
    host.events.on('state', ({ group, leader }) => {
      this.#hasSeenLeader ||= group === DEFAULT_GROUP && leader !== undefined;
    });
  }

  get hasSeenLeader(): boolean {
    return (this.#hasSeenLeader ||= this.#host.groups.get(DEFAULT_GROUP)?.status().leader !== undefined);
  }

  /** Whether this node may change groups now. @throws {RaftError} if the cluster has refused its directory. */
  check(): boolean {
    const { storeId } = this.#host;
    // A new directory is no clone, and may join groups although `main` refuses it.
    if (!mainMembership(this.#host).members.some(({ store }) => store === storeId)) return true;
    const { failure } = this.#host.group(DEFAULT_GROUP);
    if (failure?.code === 'STORE_REFUSED') throw failure;
    return this.hasSeenLeader;
  }

  /** Resolves once this node may change groups. @throws {RaftError} */
  async wait(options: WaitOptions): Promise<void> {
    if (!this.check()) await this.#host.group(DEFAULT_GROUP).waitForLeader(options);
  }
}
