import { setTimeout as sleep } from 'node:timers/promises';
import { AnyClientTransport } from '../client/client-transport.js';
import { RaftClient } from '@lolraft/raft-client';
import { type MemberChange, nodeId, RaftError, UnavailableError } from '@lolraft/raft-core';
import { onAbort, resolveMember } from '@lolraft/raft-core/internal';
import type { ClientTlsOptions } from '@lolraft/transport-ws';
import type { Logger } from 'pino';

/** The timeout of one request, the total time for retries, and the delay between retries. */
const REQUEST_TIMEOUT_MS = 2_000;
const RETRY_TIMEOUT_MS = 5_000;
const RETRY_DELAY_MS = 200;

export interface LostSeatOptions {
  /** The node whose seat it is. */
  readonly id: string;
  readonly group: string;
  /** The addresses of some other members. */
  readonly endpoints: readonly string[];
  readonly tls: ClientTlsOptions | undefined;
  readonly log: Logger;
  /** Aborts all calls. */
  readonly signal: AbortSignal;
}

export interface CheckedSeat {
  /** The addresses of the other members. */
  readonly others: readonly string[];
  /** Undefined if the group has forgotten the directory already. */
  readonly isVoter: boolean | undefined;
}

/** Renews the seat of a node whose group has bound its id to a different data directory. */
export class LostSeat {
  readonly #options: LostSeatOptions;
  readonly #client: RaftClient;
  /** Whether a renewal has already begun, by an administrator or by an earlier run of this node. */
  #isForgotten = false;
  /** Whether the node with the original directory has responded. It keeps its seat even if it stops a moment later. */
  #hasSeenOriginal = false;
  #renewal: Promise<void> | undefined;

  constructor(options: LostSeatOptions) {
    const { tls, endpoints, group, signal } = options;
    this.#options = options;
    this.#client = new RaftClient({ transport: new AnyClientTransport(tls), endpoints, group });
    onAbort(signal, () => void this.#client.close());
  }

  get group(): string {
    return this.#options.group;
  }

  /**
   * Waits until it is safe to abandon the directory: all other voters respond, one is the leader, one knows that the
   * directory is an old copy, and the original is not running. The copy then has no data that they lack.
   *
   * @throws {RaftError} that names the unmet condition.
   */
  check(): Promise<CheckedSeat> {
    return this.#retry(async (call) => {
      const { id } = this.#options;
      const { membership } = await this.#client.status(undefined, call);
      // An empty directory would join as replica 0, which is not this member.
      const own = resolveMember(membership.members, nodeId(id));
      if (own !== id) throw unsafe(`${own} is a later replica of its group: replace it by hand`);
      const seat = membership.members.find((member) => member.id === id);
      this.#hasSeenOriginal ||= await this.#responds(seat?.address, call);
      if (this.#hasSeenOriginal) throw unsafe(`another ${id} runs`);
      const others = membership.members.filter((member) => member !== seat);
      const voters = others.filter(({ role }) => role !== 'learner');
      const statuses = await Promise.all(voters.map(({ address }) => this.#client.status(address, call)));
      const failed = statuses.find(({ failure }) => failure !== undefined);
      if (failed !== undefined) throw unsafe(`${failed.id} has failed: ${failed.failure ?? ''}`);
      const views = statuses.flatMap(({ peers }) => peers.filter((peer) => peer.id === id));
      if (views.some(({ connected }) => connected)) throw unsafe(`another ${id} runs`);
      this.#isForgotten = seat !== undefined && seat.store === undefined;
      if (!this.#isForgotten && !views.some(({ oldCopy }) => oldCopy === true))
        throw unsafe('no member knows a later start of the directory');
      const isVoter = this.#isForgotten ? undefined : seat?.role !== 'learner';
      return { others: others.map(({ address }) => address), isVoter };
    });
  }

  /** Probes the original directly: the others may just have lost their connection to it, because of this very node. */
  async #responds(address: string | undefined, call: { timeout: number; signal: AbortSignal }): Promise<boolean> {
    if (address === undefined) return false;
    return this.#client.status(address, call).then(
      () => true,
      () => false,
    );
  }

  /** Has the group forget the directory. Resolves when the node can join with an empty one; call `finish` then. */
  async renew(): Promise<void> {
    if (this.#isForgotten) return;
    this.#renewal = this.#change('renew');
    const begun = this.#retry(async (call) => {
      const { membership } = await this.#client.status(undefined, call);
      const seat = membership.members.find(({ id }) => id === this.#options.id);
      if (seat?.store !== undefined) throw unsafe('the cluster keeps the old directory');
    });
    await Promise.race([begun, this.#renewal]);
  }

  /**
   * Waits until the node has its former role. The renewal restores the vote, unless its leader or this process stops
   * first. The node is then a learner, and requests its own promotion.
   * @returns False if the node stops first.
   */
  async finish(isVoter: boolean): Promise<boolean> {
    const { log, signal } = this.#options;
    if (!isVoter) await this.#renewal?.catch(() => undefined);
    for (let renewal = this.#renewal; isVoter; renewal = undefined) {
      try {
        await (renewal ?? this.#change('promote'));
        log.info('this node has its vote again');
        break;
      } catch (error) {
        if (signal.aborted) return false;
        if (error instanceof RaftError && error.code === 'INVALID_ARGUMENT') break; // already a voter
        log.warn({ err: error }, 'this node has no vote yet, and asks for it again');
      }
      await sleep(RETRY_DELAY_MS, undefined, { signal }).catch(() => undefined);
    }
    await this.#client.close();
    return isVoter || !signal.aborted;
  }

  async #change(type: 'renew' | 'promote'): Promise<void> {
    const change: MemberChange = { type, id: nodeId(this.#options.id) };
    await this.#client.changeMembership([change], { signal: this.#options.signal });
  }

  /** Retries an attempt for up to `RETRY_TIMEOUT_MS`, and then throws its last error. */
  async #retry<T>(attempt: (call: { timeout: number; signal: AbortSignal }) => Promise<T>): Promise<T> {
    const { signal } = this.#options;
    const end = performance.now() + RETRY_TIMEOUT_MS;
    for (;;) {
      try {
        return await attempt({ timeout: REQUEST_TIMEOUT_MS, signal });
      } catch (error) {
        if (!(error instanceof RaftError) || signal.aborted || this.#hasSeenOriginal || performance.now() >= end)
          throw error;
      }
      await sleep(RETRY_DELAY_MS, undefined, { signal }).catch(() => undefined);
    }
  }
}

function unsafe(reason: string): UnavailableError {
  return new UnavailableError(reason, 'not_applied');
}
