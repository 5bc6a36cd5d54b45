import { withBackpressure } from '../large-writes.js';
import { nextKey, type RangeRequest } from '@lolraft/kvs-client';
import {
  type CallerOptions,
  type GroupId,
  GroupNotFoundError,
  type RaftGroup,
  type ReadLevel,
} from '@lolraft/raft-core';
import type { HttpStore, ListedPage, OpenedSession, OpenStore, RevokedLease } from './http-store.js';
import { CALL_MS, type KvsGroup, type Lessor, parseSessionNumber, LocalStore } from '../../service/local-store.js';

export type SessionGroup = KvsGroup & Pick<RaftGroup, 'session'>;

/** A store without shards: one of the groups of this node. */
export function groupStores(groups: ReadonlyMap<GroupId, SessionGroup>, lessor: Lessor): OpenStore {
  return (name, signal) => {
    const group = groups.get(name as GroupId);
    if (group === undefined) throw new GroupNotFoundError(name);
    return new GroupStore(name, group, lessor, signal);
  };
}

class GroupStore extends LocalStore implements HttpStore {
  readonly #group: SessionGroup;
  readonly #options: CallerOptions;

  constructor(name: string, group: SessionGroup, lessor: Lessor, signal: AbortSignal) {
    super(name, withBackpressure(group), lessor, signal);
    this.#group = group;
    this.#options = { signal, timeout: CALL_MS };
  }

  openSession(): Promise<OpenedSession> {
    return this.#group.session('open', undefined, this.#options);
  }

  async keepSession(session: string): Promise<number> {
    return (await this.#group.session('keep', parseSessionNumber(session), this.#options)).ttl;
  }

  async closeSession(session: string): Promise<void> {
    await this.#group.session('close', parseSessionNumber(session), this.#options);
  }

  async revokeLease(id: number): Promise<RevokedLease> {
    const { revision, result } = await this.write({ type: 'leaseRevoke', id });
    return { revision, deleted: result.deleted };
  }

  async page(range: RangeRequest, level?: ReadLevel['type']): Promise<ListedPage> {
    const { revision: now, result } = await this.read(range, level);
    const revision = range.revision === 0 ? now : range.revision;
    const last = result.more ? result.kvs.at(-1) : undefined;
    const key = last && nextKey(last.key);
    return { revision, result, next: key && { ...range, key, revision } };
  }
}
