import { findMember, type Member } from '../model/configuration.js';
import {
  ChangeInProgressError,
  InvalidArgumentError,
  NotLeaderError,
  RaftError,
  TransferFailedError,
} from '../model/errors.js';
import type { NodeId } from '../model/ids.js';
import type { Input } from './effects.js';
import { hurryEntries, sendHeartbeats } from './replication.js';
import type { ConsensusState, Leadership, Transfer } from './state.js';

/** A wish of priority that came to nothing is tried again after so many of the longest election timeouts. */
const PRIORITY_TIMEOUTS = 10;

/**
 * Hands leadership over (thesis §3.10, rule 12): nothing new is appended, the target gets all of the log, and then one
 * message that lets it campaign at once.
 */
export function onTransfer(s: ConsensusState, input: Extract<Input, { type: 'transfer' }>): void {
  try {
    const l = s.leadership;
    if (l === undefined) throw new NotLeaderError(s.leaderElsewhere);
    if (l.transfer !== undefined) throw new ChangeInProgressError('leadership is being handed over already');
    const target = input.target ?? bestVoter(s, l)?.id;
    if (target === undefined) throw new TransferFailedError('no other voter is reached that could lead');
    if (target === s.identity.node) throw new InvalidArgumentError(`${target} leads already`);
    if (!s.configuration.voters.some((m) => m.id === target))
      throw new InvalidArgumentError(`${target} is not a voter, and cannot lead`);
    if (input.target !== undefined && l.peers.get(target)?.hasState === false && !s.lacksState)
      throw new TransferFailedError(
        `${target} is loading its state, and could answer nobody: ask again when it is done, or name another voter`,
      );
    s.emit({ type: 'transferBegun', id: input.id, target });
    begin(s, l, target, input.id);
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    s.emit({ type: 'transferFailed', id: input.id, error });
  }
}

function begin(s: ConsensusState, l: Leadership, target: NodeId, id: number | undefined): void {
  l.transfer = { id, target, since: s.now, sent: false };
  hurryEntries(s, l, target);
}

/** How gladly somebody is seen as the leader: by priority, but below everybody else if the app has no state, or is not known to have one. */
function standing(hasState: boolean | undefined, member: Member | undefined): number {
  return hasState === true ? (member?.priority ?? 0) : -1;
}

/** The voter that is fittest to lead: of those that were just heard the one of the best standing, then with the most of the log; of those that hold more than `above`. */
function bestVoter(s: ConsensusState, l: Leadership, above = -1): { id: NodeId; rank: Rank } | undefined {
  let best: { id: NodeId; rank: Rank } | undefined;
  for (const member of s.configuration.voters) {
    const { id } = member;
    const p = l.peers.get(id);
    const heardAt = p?.heardAt(s.now) ?? -Infinity;
    if (p?.state !== 'replicate' || p.matchIndex <= above || s.now - heardAt >= s.options.electionTimeoutMin) continue;
    const rank: Rank = [standing(p.hasState, member), p.matchIndex, heardAt];
    if (best === undefined || isAbove(rank, best.rank)) best = { id, rank };
  }
  return best;
}

/** Standing, match index, last contact. */
type Rank = readonly [number, number, number];

function isAbove(a: Rank, b: Rank): boolean {
  for (const [i, x] of a.entries()) {
    const y = b[i] ?? 0;
    if (x !== y) return x > y;
  }
  return false;
}

/**
 * Brings a transfer on. A leader that was removed or demoted has done its last task and hands over by itself (rule 11).
 * Returns false where it has to step down.
 */
export function advanceTransfer(s: ConsensusState, l: Leadership): boolean {
  const { electionTimeoutMin } = s.options;
  const retired = l.retiredAt !== Infinity;
  if (retired && s.now - l.retiredAt >= electionTimeoutMin) return false;
  if (retired && l.transfer === undefined) {
    const best = bestVoter(s, l);
    if (best !== undefined) begin(s, l, best.id, undefined);
  }
  const { transfer } = l;
  if (transfer === undefined) return true;
  const p = l.peers.get(transfer.target);
  if (p === undefined || p.leaving !== undefined || s.now >= takeoverBy(s, transfer)) {
    fail(s, l, transfer, `did not take over in ${Math.round(s.now - transfer.since)} ms`);
    return true;
  }
  if (transfer.sent || p.matchIndex !== s.log.lastIndex) return true;
  // What was taken on is answered first, where that does not take too long: afterwards its outcome is nobody's to tell.
  const answered = s.appliedIndex === s.log.lastIndex;
  if (!answered && s.now < answerBy(s, transfer)) return true;
  transfer.sent = true;
  l.abdicated = true;
  // The notice that the removal is committed goes first: afterwards nothing is sent any more.
  if (retired) sendHeartbeats(s, l);
  s.send(transfer.target, { type: 'timeoutNow', term: s.term });
  return !retired;
}

/** Whoever was to take over is gone: nothing waits for it any longer. If it takes over all the same, it does so in its right. */
export function onTargetDown(s: ConsensusState, l: Leadership, peer: NodeId): void {
  if (l.transfer?.target === peer) fail(s, l, l.transfer, 'has gone, or cannot be reached');
}

function fail(s: ConsensusState, l: Leadership, { id, target }: Transfer, why: string): void {
  l.transfer = undefined;
  if (id !== undefined) s.emit({ type: 'transferFailed', id, error: new TransferFailedError(`${target} ${why}`) });
}

/** The target says that it stands for election once its vote for itself is on the disk. */
function takeoverBy(s: ConsensusState, transfer: Transfer): number {
  return transfer.since + s.options.electionTimeoutMin + s.voteTime;
}

function answerBy(s: ConsensusState, transfer: Transfer): number {
  return transfer.since + s.options.electionTimeoutMin / 2;
}

/** Nothing is appended meanwhile: leadership is on its way to another node, or about to be. */
export function isHandingOver({ transfer, retiredAt }: Leadership): boolean {
  return transfer !== undefined || retiredAt !== Infinity;
}

/** When the leader has to look at its transfer again. */
export function transferDeadline(s: ConsensusState, l: Leadership): number {
  const { electionTimeoutMin } = s.options;
  const retire = l.retiredAt + electionTimeoutMin;
  const { transfer } = l;
  if (transfer === undefined) return retire;
  const answer = answerBy(s, transfer);
  return Math.min(retire, !transfer.sent && answer > s.now ? answer : takeoverBy(s, transfer));
}

/**
 * A leader whose disk is full takes no writes, and leads on for the sake of reads: elsewhere things may stand no better (rule 17).
 * But where what it cannot store is committed all the same, a majority has room, and one of it takes over.
 */
export function considerFullDisk(s: ConsensusState, l: Leadership): void {
  const { durableIndex } = s.log;
  if (!s.diskFull || s.commitIndex <= durableIndex || l.transfer !== undefined) return;
  const best = bestVoter(s, l, durableIndex);
  if (best !== undefined) begin(s, l, best.id, undefined);
}

/**
 * Priority acts by transfer only, so that no election is ever decided by it (rule 12). A leader whose app has no state is the
 * least fit of all: it commits, and can answer nobody.
 */
export function considerPriority(s: ConsensusState, l: Leadership): void {
  if (s.now < l.priorityAt || l.transfer !== undefined || l.change !== undefined) return;
  const best = preferred(s, l);
  if (best === undefined) return;
  l.priorityAt = s.now + PRIORITY_TIMEOUTS * s.options.electionTimeoutMax;
  begin(s, l, best.id, undefined);
}

/** Who would lead more gladly than this node, of those who could; undefined where there is nobody. */
function preferred(s: ConsensusState, l: Leadership): { readonly id: NodeId } | undefined {
  const own = standing(!s.lacksState, findMember(s.configuration, s.identity.node));
  const best = bestVoter(s, l);
  return best === undefined || best.rank[0] <= own ? undefined : best;
}

/** Whether leadership will be handed over for the sake of priority, as soon as that may be tried. */
export function prefersAnother(s: ConsensusState, l: Leadership): boolean {
  return preferred(s, l) !== undefined;
}
