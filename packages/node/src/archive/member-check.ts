import { hasJoined, phaseOf } from '@lolraft/raft-client/internal';
import { eraOf, membersOf } from '@lolraft/raft-core/internal';
import { type ArchiveDeps, checkIntervalOf, pauseAfter, repeat } from './deps.js';
import { matchHistory } from './history-match.js';
import { historyOf, listMarked, type MarkedHistory, storesOf } from './own-history.js';
import type { OwnLog } from './own-log.js';
import { endOf, lastSegments, listBackups } from './parts.js';
import { type RecordOptions, RecordWriter } from './record-writer.js';

/** The longest pause after a failed check, in milliseconds. */
const MAX_RETRY = 10_000;
/** The most milliseconds between two looks at the members, which send no request unless a check is due. */
const POLL_INTERVAL = 250;
/** Without new entries, checks are this many times rarer. */
const IDLE_FACTOR = 10;
/** While a member is missing, the pause between checks is this share of the time since the members changed. */
const RETRY_SHARE = 0.1;

export interface MemberOptions extends RecordOptions {
  readonly cluster: string;
  /** The id of this node's data directory. */
  readonly store: string;
  readonly ownLog: OwnLog;
  readonly hasShards: boolean;
}

/** Finds the history of this cluster in the archive, and checks that all members share it. It runs for one era. */
export class MemberCheck {
  /** The id of this cluster's history. Undefined until it is found. */
  history: string | undefined;
  readonly records: RecordWriter;
  readonly #deps: Omit<ArchiveDeps, 'history'>;
  readonly #options: MemberOptions;
  readonly #startedAt = Date.now();
  /** What the archive must have from a time of `performance.now` on. */
  #expected = { index: 0, at: -Infinity };
  #leaderTerm: number | undefined;
  #isLoading = false;
  #isLagging = false;
  #present: readonly string[] = [];
  #checked = { index: 0, at: -Infinity };
  #members = { key: '', since: 0 };
  /** The history that this node has left as the leader of that term, until it has another. */
  #diverged: { readonly id: string; readonly term: number } | undefined;
  /** What comparisons have shown in one term: the histories with another log, and the newest if it has this log. */
  #compared: { readonly term: number; readonly foreign: Set<string>; own?: string } = { term: -1, foreign: new Set() };

  constructor(deps: Omit<ArchiveDeps, 'history'>, options: MemberOptions) {
    this.#deps = deps;
    this.#options = options;
    this.records = new RecordWriter(deps.archive, options, deps.signal);
  }

  /**
   * The term in which this node has confirmed `history` as the leader. An earlier leader may have begun another.
   * Undefined while the node loads a snapshot: the leader's work would time out, and blame the archive.
   */
  get leaderTerm(): number | undefined {
    return this.#isLoading ? undefined : this.#leaderTerm;
  }

  get isLoading(): boolean {
    return this.#isLoading;
  }

  run(): Promise<void> {
    const { logInterval } = this.#deps.schedule;
    return repeat(this.#deps, 'access', MAX_RETRY, () =>
      this.#check().then(() => Math.min(logInterval, POLL_INTERVAL)),
    );
  }

  /** Leaves a history in which the leader has found another log, so that the next check begins a new one. */
  leave(history: string): void {
    const term = this.#deps.group.log.lastTerm;
    this.#diverged = { id: history, term };
    this.#comparedIn(term).foreign.add(history);
    this.history = this.#leaderTerm = undefined;
  }

  /** `history`, or what the archive shows if no check has found it yet. It writes nothing. @throws {RaftError} */
  async lookUpHistory(): Promise<string | undefined> {
    if (this.history !== undefined) return this.history;
    const { archive, group, signal } = this.#deps;
    const { cluster, store } = this.#options;
    const [term, stores] = [group.log.lastTerm, storesOf(group.configuration)];
    if (!stores.includes(store)) return undefined;
    const marked = await listMarked(archive, { cluster, term, stores }, signal);
    const ofEra = marked.filter(({ era }) => era === eraOf(term));
    return (await this.#choose(ofEra, term))?.id;
  }

  #comparedIn(term: number): { readonly foreign: Set<string>; own?: string } {
    if (this.#compared.term !== term) this.#compared = { term, foreign: new Set() };
    return this.#compared;
  }

  /**
   * The history that this node continues, of those that name a member. A leader keeps its own for its term, whatever a
   * clone begins. Otherwise it is the one that has most of this log, or else the newest that may have it.
   */
  async #choose(ofEra: readonly MarkedHistory[], term: number): Promise<MarkedHistory | undefined> {
    const { archive, signal } = this.#deps;
    const { ownLog } = this.#options;
    const compared = this.#comparedIn(term);
    const marked = ofEra.filter(({ hasMember }) => hasMember).reverse();
    const current = marked.find(({ id }) => id === this.history);
    if (current !== undefined && this.#leaderTerm === term) return current;
    const mayBeOwn = ({ id }: MarkedHistory): boolean => id !== this.#diverged?.id && !compared.foreign.has(id);
    const candidates = marked.filter(mayBeOwn);
    const [newest] = candidates;
    if (marked.length === 1 || newest?.id === compared.own) return newest;
    const { best, foreign } = await matchHistory(archive, candidates, ownLog, signal);
    for (const id of foreign) compared.foreign.add(id);
    if (best !== undefined && best === candidates.find(mayBeOwn)) compared.own = best.id;
    // A clone is at work, so a history that cannot be compared may be the one that it has just begun.
    return best ?? (this.#diverged?.term === term ? undefined : candidates.find(mayBeOwn));
  }

  async #check(): Promise<void> {
    const { group, report } = this.#deps;
    const status = group.status();
    this.#isLoading = phaseOf({ status }) === 'loading';
    // Only peers that have joined can be expected at the archive. `status` reports the others as loading, or down.
    const joined = status.peers.filter(hasJoined).map(({ id }) => id);
    const stores = storesOf(group.configuration);
    // The others recognize only a directory that the configuration names.
    if (!stores.includes(this.#options.store)) return;
    if (this.#isDue(stores, joined)) {
      const { appliedIndex: index } = status;
      this.#checked = { index, at: -Infinity };
      await this.#findHistory(stores);
      this.#isLagging = await this.#lags();
      this.#checked = { index, at: performance.now() };
    }
    const missing = membersOf(group.configuration).flatMap(({ id, store }) =>
      store === undefined || !joined.includes(id) || this.#present.includes(store) ? [] : id,
    );
    const advice = 'give each member the same option backup, with a bucket or a folder that all of them share';
    const absent = missing.length > 0 && `has not been reached by ${missing.join(', ')}:`;
    const problem = group.isLeader ? absent : this.#isLagging && 'gets nothing from the leader: see its status, and';
    report.set('members', problem === false ? undefined : `${problem} ${advice}`);
  }

  #isDue(stores: readonly string[], joined: readonly string[]): boolean {
    const { group, schedule } = this.#deps;
    const [now, key] = [performance.now(), `${group.log.lastTerm} ${stores.join()} ${joined.join()}`];
    if (key !== this.#members.key) this.#members = { key, since: now };
    if (group.isLeader && this.#leaderTerm !== group.log.lastTerm) return true;
    const [age, interval] = [now - this.#checked.at, checkIntervalOf(schedule)];
    if (this.#isLagging || stores.some((store) => !this.#present.includes(store)))
      return age >= Math.min(interval, Math.max(schedule.logInterval, RETRY_SHARE * (now - this.#members.since)));
    const isIdle = group.log.lastIndex === this.#checked.index && this.#expected.index === 0;
    return age >= (isIdle ? IDLE_FACTOR : 1) * interval;
  }

  async #findHistory(stores: readonly string[]): Promise<void> {
    const { archive, group, signal } = this.#deps;
    const { cluster, store, origin } = this.#options;
    const [{ isLeader }, { lastTerm: term }] = [group, group.log];
    const marked = await listMarked(archive, { cluster, term, stores }, signal);
    const ofEra = marked.filter(({ era }) => era === eraOf(term));
    const diverged = this.#diverged;
    let own = await this.#choose(ofEra, term);
    if (own === undefined) {
      if (ofEra.length > 0) this.history = this.#leaderTerm = undefined;
      // The history may belong to a member that a follower does not know yet, or that was added during the listing.
      if (ofEra.length > 0 && !(isLeader && stores.join() === storesOf(group.configuration).join())) return;
      const generation = (ofEra.at(-1)?.generation ?? -1) + 1;
      const id = historyOf(cluster, term, generation);
      // If a later request fails, the next check goes on with this history.
      this.#comparedIn(term).own = id;
      // The members of the old history have shown their access, and may look for the new one only minutes later.
      const known =
        ofEra.find((each) => each.id === diverged?.id)?.stores.filter((each) => stores.includes(each)) ?? [];
      for (const each of known) await archive.put(`members/${id}/${each}`, [Buffer.from('\n')], signal);
      own = { id, era: eraOf(term), generation, stores: known, hasMember: true };
    }
    if (!own.stores.includes(store)) await archive.put(`members/${own.id}/${store}`, [Buffer.from('\n')], signal);
    this.#present = [...own.stores, store];
    if (isLeader || (origin !== undefined && this.records.record === undefined))
      await this.records.ensure(own, marked.includes(own) ? marked.slice(0, marked.indexOf(own)) : marked, stores);
    if (this.#diverged !== diverged) return;
    this.#diverged = undefined;
    this.history = own.id;
    if (isLeader) this.#leaderTerm = term;
  }

  /** Whether the archive lags, as a follower sees it. Followers check, as a leader without `backup` reports nothing. */
  async #lags(): Promise<boolean> {
    const { archive, group, report, schedule, signal } = this.#deps;
    const { history } = this;
    const startedAt = performance.now();
    if (group.isLeader) this.#expected = { index: 0, at: -Infinity };
    if (group.isLeader || history === undefined) return !group.isLeader;
    if (startedAt < this.#expected.at) return this.#isLagging;
    const { index } = this.#expected;
    const { hasShards } = this.#options;
    const [segment] = hasShards ? [] : await lastSegments(archive, history, 1, signal);
    const [backup] = (segment?.index ?? -1) >= index ? [] : await listBackups(archive, history, signal);
    const end = endOf(backup, segment);
    const lags = hasShards
      ? Date.now() - Math.max(end?.date ?? 0, this.#startedAt) > 2 * schedule.every
      : (end?.index ?? 0) < index;
    const { role, appliedIndex } = group.status();
    if (role !== 'leader') report.newestEntry = lags ? end : undefined;
    const at = performance.now() + Math.max(checkIntervalOf(schedule), pauseAfter(startedAt));
    if (!lags) this.#expected = { index: hasShards || appliedIndex <= (end?.index ?? 0) ? 0 : appliedIndex, at };
    return lags;
  }
}
