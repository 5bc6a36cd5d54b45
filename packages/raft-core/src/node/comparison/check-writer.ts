import { isTransferring } from '../../consensus/election/transfer.js';
import { isVoter } from '../../consensus/quorum.js';
import { EntryKind } from '../../model/entry.js';
import { invariant } from '../../model/errors.js';
import { PeerTopic } from '../../model/messages.js';
import {
  type Check,
  decodeCheck,
  type Digest,
  encodeCheck,
  hasSupport,
  isOfSnapshot,
  type Round,
} from './check-entry.js';
import { type ComparisonDeps, followsLeader, intervalOf } from './deps.js';
import type { Divergence } from './divergence.js';
import { CONTESTED } from './messages.js';
import type { ResultDigest } from './result-digest.js';
import type { SnapshotScan } from './snapshot-scan.js';
import type { StateScanner } from './state-scanner.js';
import { asVote, Tally } from './tally.js';

/** A report waits this part of `electionTimeoutMin` for a scan, and for votes if the leader is about to hand over. */
const GRACE_FRACTION = 1 / 4;

/** The leader's own replica. */
interface Replica {
  readonly results: ResultDigest;
  readonly scanner: StateScanner;
  readonly snapshotScan: SnapshotScan;
  readonly isDisputed: boolean;
  readonly lacksEntry: boolean;
  readonly divergence: Divergence;
}

/** The votes that the leader collects for one report. */
interface Collection {
  readonly rounds: readonly [Round, ...Round[]];
  readonly tally: Tally;
  readonly startedAt: number;
  pending: number;
}

/**
 * The leader's part of the comparison. It appends a mark soon after a command, collects the voters' digests at that
 * mark, and appends a report. A scan that takes long gets a second report.
 */
export class CheckWriter {
  /** When `update` must run again, if nothing wakes the group before. */
  deadline = Infinity;
  /** Whether the next mark gets a scan, whatever that costs. */
  isScanWanted = false;
  /** Whether a shutdown waits for the report of the last commands. */
  isFlushing = false;
  readonly #deps: ComparisonDeps;
  readonly #replica: Replica;
  /** Since when a mark is needed. */
  #neededAt = Infinity;
  /** The last check entry that this node has appended, and the end of the pause after a refused one. */
  #last = { term: 0, index: 0, at: -Infinity, retryAt: -Infinity };
  #collections: readonly Collection[] = [];

  constructor(deps: ComparisonDeps, replica: Replica) {
    this.#deps = deps;
    this.#replica = replica;
  }

  /** Appends the entry that is due, if any. The group calls this between its steps. */
  update(): void {
    const { consensus, applier, failure, host } = this.#deps;
    const { leadership, term, lacksState, options } = consensus.state;
    const { results, scanner } = this.#replica;
    const isNeeded = results.firstCommand !== Infinity || this.isScanWanted;
    this.#neededAt = isNeeded ? Math.min(this.#neededAt, host.now()) : Infinity;
    this.deadline = Infinity;
    if (this.#collections.length > 0)
      this.#collections = this.#collections.filter(
        ({ rounds: [round] }) => leadership !== undefined && (round === results.round || round === scanner.round),
      );
    if (leadership === undefined || failure !== undefined || lacksState || intervalOf(this.#deps) === Infinity) return;
    if (applier.applied < (this.#last.term === term ? this.#last.index : leadership.termStart)) return;
    const isLeaving = isTransferring(leadership);
    if (isLeaving && (!followsLeader(this.#deps) || leadership.transfer?.sent === true)) return;
    if (!this.#hasReached(this.#last.retryAt)) return;

    const grace = GRACE_FRACTION * options.electionTimeoutMin;
    const scan = scanner.running === undefined ? scanner.round : undefined;
    const { round } = results;
    if (round !== undefined) {
      // Results never wait for the scan of a snapshot, which gets a report of its own.
      const isScanned = scanner.round?.mark === round.mark && this.#deps.app.comparison?.state !== undefined;
      if (isScanned && scan === undefined && !isLeaving && !this.#hasReached(this.#last.at + grace)) return;
      this.#report(isScanned && scan ? [round, scan] : [round], isLeaving || this.isFlushing ? grace : Infinity);
    } else if (scan === undefined || !this.#report([scan], Infinity)) this.#markIfDue(isLeaving);
  }

  /** A mark that is needed now does not wait for `checkInterval`. */
  skipInterval(): void {
    this.#neededAt = -Infinity;
  }

  /** Whether `time` has come. If not, `update` runs again then. */
  #hasReached(time: number): boolean {
    if (this.#deps.host.now() >= time) return true;
    this.deadline = Math.min(this.deadline, time);
    return false;
  }

  #markIfDue(isLeaving: boolean): void {
    const { app, applier, consensus, host } = this.#deps;
    const { results, scanner } = this.#replica;
    const mayScan = (scanner.running ?? scanner.round) === undefined && !isLeaving;
    const isIdle = results.firstCommand === Infinity;
    if (isIdle && !(mayScan && this.isScanWanted)) return;
    if (isLeaving && applier.applied < consensus.state.log.lastIndex) return;
    if (isIdle && this.#isFollowerFetching) this.#neededAt = host.now();
    const isUrgent = !isIdle && (isLeaving || this.isFlushing);
    if (!isUrgent && !this.#hasReached(this.#neededAt + intervalOf(this.#deps))) return;
    const withState = mayScan && app.comparison?.state !== undefined && (this.isScanWanted || scanner.isDue);
    const withSnapshot = mayScan && !isIdle && !isUrgent && this.#replica.snapshotScan.isDue;
    if (!this.append({ type: 'mark', mark: 0, withState, withSnapshot })) return;
    this.#neededAt = Infinity;
    if (mayScan) this.isScanWanted = false;
  }

  /**
   * A follower requests a scan after each snapshot that it installs. That check's entries could make the leader
   * compact entries that another follower needs after its own snapshot, and so on forever. So an idle group waits.
   */
  get #isFollowerFetching(): boolean {
    const { leadership, options, isExporting } = this.#deps.consensus.state;
    const contactCutoff = this.#deps.host.now() - options.electionTimeoutMax;
    const followers = [...(leadership?.peers.values() ?? [])];
    return (
      isExporting || followers.some(({ offer, lastContact }) => offer !== undefined && lastContact > contactCutoff)
    );
  }

  /** Returns whether the entry was appended. With a full disk, only a transfer tries. */
  append(check: Check): boolean {
    const { consensus, host } = this.#deps;
    const { log, term, leadership } = consensus.state;
    const [index, now] = [log.lastIndex + 1, host.now()];
    const proposals = [{ kind: EntryKind.Noop, session: 0, sequence: 0, payload: encodeCheck(check) }];
    if (!host.diskFull() || leadership?.transfer !== undefined)
      this.#deps.step({ type: 'propose', now, proposals, duringTransfer: true });
    if (log.lastIndex >= index) this.#last = { term, index, at: now, retryAt: -Infinity };
    else this.deadline = this.#last.retryAt = now + intervalOf(this.#deps);
    return log.lastIndex >= index;
  }

  /** Appends the report once a majority agrees, all voters have responded, or `timeout` milliseconds have passed. */
  #report(due: Collection['rounds'], timeout: number): boolean {
    const collection = this.#collections.find(({ rounds }) => rounds[0] === due[0]) ?? this.#collect(due);
    const { rounds, tally, startedAt, pending } = collection;
    const own = rounds.flatMap(({ digests }) => digests);
    const open = own.filter((digest) => digest.kind !== 'order' && !tally.hasMajority(digest));
    if (open.length > 0 && pending > 0 && !this.#hasReached(startedAt + timeout)) return false;
    const [{ mark, firstCommand }] = rounds;
    if (!followsLeader(this.#deps) || own.some(isOfSnapshot))
      return this.append({ type: 'report', mark, digests: tally.byMajority() });
    // The leader of an earlier term may have acknowledged other results, so no majority may overwrite it.
    const isInherited = firstCommand < (this.#deps.consensus.state.leadership?.termStart ?? 0);
    // An inherited scan confirms no copy and ends no alarm, so another one follows.
    if (isInherited && own.some(({ kind }) => kind === 'state')) this.isScanWanted = true;
    // After `keep` or a new version, a report stops replicas again only once a majority agrees.
    const { isDisputed, lacksEntry, results, divergence } = this.#replica;
    // A leader that lacks an entry must not stop a voter that has applied it.
    const onlyWarns = isDisputed || lacksEntry || (results.disputedIn !== undefined && open.length > 0);
    const limit = onlyWarns ? 'unconfirmed' : isInherited ? 'inherited' : 'majority';
    const digests = own.flatMap((digest) => tally.byLeader(digest, limit));
    if (!isDisputed && !hasSupport({ digests }, 'disputed') && open.some((digest) => tally.hasRival(digest)))
      divergence.warn(Math.min(firstCommand, mark), CONTESTED, 'unique');
    return this.append({ type: 'report', mark, digests });
  }

  #collect(rounds: Collection['rounds']): Collection {
    const { group, host, consensus } = this.#deps;
    const { configuration, identity, options, copiedAt, leadership } = consensus.state;
    invariant(leadership !== undefined, 'only a leader collects votes');
    const [{ mark }] = rounds;
    const own = rounds.flatMap(({ digests }) => digests);
    const isCollected = ({ kind }: Digest): boolean => own.some((digest) => digest.kind === kind);
    const ofSnapshot = own.some(isOfSnapshot);
    const withState = ofSnapshot || own.some(({ kind }) => kind === 'state');
    const request = { topic: PeerTopic.Digests, payload: encodeCheck({ type: 'mark', mark, withState }) };
    const timeout = options.electionTimeoutMax + (withState ? 2 * (this.#replica.scanner.last?.duration ?? 0) : 0);
    const voters = consensus.state.others().filter(({ id }) => isVoter(configuration, id));
    const tally = new Tally(configuration);
    const collection = { rounds, tally, startedAt: host.now(), pending: 0 };
    const collect = async <T>(response: Promise<T>, use: (value: T) => void): Promise<void> => {
      collection.pending++;
      use(await response);
      collection.pending--;
      this.#deps.wake();
    };
    const isRandom = this.#deps.app.comparison?.isRandom?.() ?? false;
    if (isRandom !== false) void collect(isRandom, (value) => (tally.isRandom = value));
    tally.votes.set(identity.node, asVote(rounds, copiedAt));
    for (const { id } of voters)
      void collect(host.requests.request(id, group, request, timeout), (payload) => {
        const vote = payload && decodeCheck(payload);
        if (vote?.type === 'report' && vote.mark === mark) tally.votes.set(id, vote.digests.filter(isCollected));
        else if (vote?.type === 'report' && !ofSnapshot) tally.waiting.push(vote);
      });
    this.#collections = [...this.#collections, collection];
    return collection;
  }
}
