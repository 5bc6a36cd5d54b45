/*
 * Writes the lists by which a restore knows the groups of a cluster. `group-restore.ts` has the rule of a restore.
 *
 * 1. Only the leader of a term writes its lists: before its first upload of the log, after changes, and when it closes,
 *    also if it leads no more. So a list vouches for the rest of its term, and a term of another build has none.
 * 2. A list needs no other node. It has the names of this node, and of the list before it. A name counts as stored
 *    until a mark of deletion or a census says otherwise.
 * 3. A list is complete once a census has found all names and a complete restore. All later ones are complete too.
 */
import type { RaftClient } from '@lolraft/raft-client';
import type { Archive, GroupId } from '@lolraft/raft-core';
import { Semaphore } from '@lolraft/raft-core/internal';
import type { GroupFate } from '../backup/group-census.js';
import type { ArchiveDeps } from './deps.js';
import { type EntryId, tagOf } from './entry-id.js';
import {
  findLists,
  type GroupList,
  isSameList,
  type ListedState,
  type ListPart,
  newListPart,
  putList,
  readList,
} from './group-parts.js';
import type { LogUpload } from './log-upload.js';

/** What a node knows of the groups of its cluster. */
export interface GroupSource {
  /** The node's own client. Undefined while the node starts. */
  client(): RaftClient | undefined;
  /** All used names, each with `deleted`, `removed`, the voters and app version of this node's replica, or ''. */
  names(): Promise<ReadonlyMap<GroupId, string>>;
}

/** The lists of one term in one history. */
export class GroupLister {
  readonly history: string;
  readonly term: number;
  /** Whether a census has found all names and a complete restore. See rule 3. */
  isSurveyed = false;
  /** The last list in the archive. */
  list: GroupList | undefined;
  readonly #archive: Archive;
  readonly #source: GroupSource;
  /** What a census has found. A name without a state was only seen at another node. */
  readonly #found = new Map<GroupId, ListedState | undefined>();
  readonly #turn = new Semaphore(1);
  /** The object of `list` in the archive, if it is of this term, and no later list may have been stored. */
  #part: ListPart | undefined;

  constructor(archive: Archive, source: GroupSource, history: string, term: number) {
    this.#archive = archive;
    this.#source = source;
    this.history = history;
    this.term = term;
  }

  addName(id: GroupId): void {
    this.#found.set(id, this.#found.get(id));
  }

  /** Takes the result of a census for the next list. */
  note(id: GroupId, fate: GroupFate): ListedState {
    // The nodes that have removed a group may have left since.
    const hasEnded = fate === 'ended' || (fate === 'lost' && this.list?.groups.get(id)?.state === 'ended');
    const state = hasEnded ? 'ended' : fate === 'unused' ? fate : 'stored';
    this.#found.set(id, state);
    return state;
  }

  /**
   * Stores a list, unless this term has one that is still true.
   * @param entryOf gives the entry to which it is bound. It is called after the names were read.
   */
  async store(entryOf: (isFirst: boolean) => Promise<EntryId | undefined>, signal: AbortSignal): Promise<void> {
    using turn = new DisposableStack();
    turn.defer(await this.#turn.take(signal));
    if (this.list === undefined) {
      const previous = (await findLists(this.#archive, this.history, signal)).find(({ term }) => term <= this.term);
      this.list = previous && (await readList(this.#archive, previous, signal));
    }
    const list = this.#listOf(await this.#source.names());
    if (this.#part !== undefined && isSameList(list, this.list)) return;
    const entry = await entryOf(this.#part === undefined);
    // A list at an earlier entry would not count as the last one.
    if (entry?.term !== this.term || entry.index < (this.#part?.index ?? 0)) return;
    // The date orders the lists of one entry.
    const date = Math.max(Date.now(), entry.index === this.#part?.index ? this.#part.date + 1 : 0);
    const part = newListPart(this.history, { index: entry.index, tag: tagOf(entry), date }, this.term);
    this.#part = undefined;
    await putList(this.#archive, part, list, signal);
    [this.#part, this.list] = [part, list];
  }

  /** Reads the last list back, so that one that has vanished or is damaged becomes due again. */
  async audit(signal: AbortSignal): Promise<void> {
    const part = this.#part;
    if (part !== undefined && (await readList(this.#archive, part, signal)) === undefined) this.#part = undefined;
  }

  #listOf(local: ReadonlyMap<GroupId, string>): GroupList {
    const { isComplete = false, groups: before } = this.list ?? {};
    const names = new Set([...(before?.keys() ?? []), ...local.keys(), ...this.#found.keys()]);
    const entries = names.values().map((id) => {
      const previous = before?.get(id);
      const state = stateOf(local.get(id) ?? '', this.#found.get(id) ?? previous?.state);
      return [id, state === previous?.state ? previous : { state, since: Date.now() }] as const;
    });
    return { isComplete: isComplete || this.isSurveyed, groups: new Map(entries) };
  }
}

/** Follows the terms that a process leads, so that each gets its last list. See rule 1. */
export class TermLists {
  readonly #archive: Archive;
  readonly #source: GroupSource;
  /** The last term in which this process has led, and the last entry that it has applied. */
  #ledTerm: number | undefined;
  #lastApplied: EntryId | undefined;
  /** Once the node closes: the history that has this log, and the first entry since then of `#ledTerm`. */
  #closing: { history?: string; entry?: EntryId } | undefined;
  #lister: GroupLister | undefined;

  constructor(archive: Archive, source: GroupSource) {
    this.#archive = archive;
    this.#source = source;
  }

  listerOf(history: string, term: number): GroupLister {
    if (this.#lister?.history !== history || this.#lister.term !== term)
      this.#lister = new GroupLister(this.#archive, this.#source, history, term);
    return this.#lister;
  }

  noteLed(term: number): void {
    this.#ledTerm = term;
  }

  noteApplied(entry: EntryId): void {
    this.#lastApplied = entry;
    const closing = this.#closing;
    if (closing && entry.term === this.#ledTerm && entry.term !== closing.entry?.term) closing.entry = entry;
  }

  /** As `LogUpload.flush`. If this node has led the term of its last entry, it also lists the groups. */
  async flush({ group, history, signal }: ArchiveDeps, upload: LogUpload, knownEnd?: number): Promise<boolean> {
    const { appliedIndex } = group.status();
    // The entry is read first, so that the upload includes it.
    const entry =
      this.#lastApplied?.index === appliedIndex ? this.#lastApplied : await upload.ownLog.idOf(appliedIndex);
    const isStored = await upload.flush(knownEnd);
    if (isStored && entry !== undefined && entry.term === this.#ledTerm) await this.#storeAt(history, entry, signal);
    return isStored;
  }

  beginClose(): void {
    this.#closing = {};
  }

  /** Records the history that the last upload has gone into. */
  noteFlushed(history: string): void {
    if (this.#closing !== undefined) this.#closing.history = history;
  }

  /** Lists the last term that this node has led since `beginClose`, if any. */
  async storeAfterClose(signal: AbortSignal): Promise<void> {
    const { history, entry } = this.#closing ?? {};
    if (history !== undefined && entry !== undefined) await this.#storeAt(history, entry, signal);
  }

  #storeAt(history: string, entry: EntryId, signal: AbortSignal): Promise<void> {
    return this.listerOf(history, entry.term).store(() => Promise.resolve(entry), signal);
  }
}

function stateOf(local: string, known: ListedState | undefined): ListedState {
  if (local === 'deleted' || known === 'ended') return 'ended';
  return known === 'unused' && local === '' ? 'unused' : 'stored';
}
