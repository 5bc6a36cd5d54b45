import { findMember, type Member } from '../../model/configuration.js';
import {
  ChangeInProgressError,
  InvalidArgumentError,
  NotLeaderError,
  RaftError,
  TransferFailedError,
} from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import type { Input } from '../effects.js';
import { flushDelayedEntries, sendHeartbeats } from '../replication/replication.js';
import type { ConsensusState, Leadership, Transfer } from '../state.js';

/** The delay before a failed priority transfer is retried, in units of `electionTimeoutMax`. */
const PRIORITY_TIMEOUTS = 10;

/**
 * Transfers leadership (thesis §3.10, rule 12): stops appending, brings the target up to date, then sends it
 * TimeoutNow.
 */
export function onTransfer(s: ConsensusState, input: Extract<Input, { type: 'transfer' }>): void {
  try {
    const l = s.leadership;
    if (l === undefined) throw new NotLeaderError(s.leaderElsewhere);
    if (l.transfer !== undefined) throw new ChangeInProgressError('leadership is being handed over already');
    const target = input.target ?? bestVoter(s, l)?.id;
    if (target === undefined) throw new TransferFailedError('no other voter that could lead is reachable');
    if (target === s.identity.node) throw new InvalidArgumentError(`${target} leads already`);
    if (!s.configuration.voters.some((m) => m.id === target))
      throw new InvalidArgumentError(`${target} is not a voter, and cannot lead`);
    if (input.target !== undefined && l.peers.get(target)?.hasState === false && !s.avoidsLeading)
      throw new TransferFailedError(
        `${target} is loading its state, has a stalled app, is stopping or has a wrong clock: ` +
          'retry later, or name another voter',
      );
    if (input.target !== undefined && l.peers.get(target)?.lacksSpace === true && !s.lacksSpace)
      throw new TransferFailedError(`the disk of ${target} is full: free some space, or name another voter`);
    s.emit({ type: 'transferBegun', id: input.id, target });
    begin(s, l, target, input.id);
  } catch (error) {
    if (!(error instanceof RaftError)) throw error;
    s.emit({ type: 'transferFailed', id: input.id, error });
  }
}

function begin(s: ConsensusState, l: Leadership, target: NodeId, id: number | undefined): void {
  l.transfer = { id, target, since: s.now, sent: false };
  flushDelayedEntries(s, l, target);
}

/** Below all members that can accept writes, and above those that cannot serve reads. */
const FULL_DISK_PRIORITY = -1 / 2;

/** A member's priority as leader, or -1 unless it is known to be able to serve as one. */
function effectivePriority(hasState: boolean | undefined, member: Member | undefined): number {
  return hasState === true ? (member?.priority ?? 0) : -1;
}

/** The best transfer target by `Rank`, among recently responsive voters whose match index exceeds `above`. */
function bestVoter(s: ConsensusState, l: Leadership, above = -1): { id: NodeId; rank: Rank } | undefined {
  let best: { id: NodeId; rank: Rank } | undefined;
  for (const member of s.configuration.voters) {
    const { id } = member;
    const p = l.peers.get(id);
    const lastContactAt = p?.heardAt(s.now) ?? -Infinity;
    if (p?.state !== 'replicate' || p.matchIndex <= above || s.now - lastContactAt >= s.options.electionTimeoutMin)
      continue;
    // A voter that has applied no more than a stalled leader may hang at the same entry.
    const canServe = s.isApplyStalled && p.appliedIndex <= s.appliedIndex ? false : p.hasState;
    const priority = Math.min(effectivePriority(canServe, member), p.lacksSpace ? FULL_DISK_PRIORITY : Infinity);
    const rank: Rank = [priority, p.matchIndex, lastContactAt];
    if (best === undefined || isAbove(rank, best.rank)) best = { id, rank };
  }
  return best;
}

/** Effective priority, match index, last contact. */
type Rank = readonly [number, number, number];

function isAbove(a: Rank, b: Rank): boolean {
  for (const [i, x] of a.entries()) {
    const y = b[i] ?? 0;
    if (x !== y) return x > y;
  }
  return false;
}

/**
 * Advances a transfer. A removed or demoted leader starts one automatically (rule 11). Returns false if the leader
 * must step down.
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
  if (p === undefined || p.leaving !== undefined || s.now >= takeoverDeadline(s, transfer)) {
    fail(s, l, transfer, `did not take over in ${Math.round(s.now - transfer.since)} ms`);
    return true;
  }
  if (transfer.sent || p.matchIndex !== s.log.lastIndex) return true;
  // Wait briefly for pending proposals to be applied and reported, because their outcome is unknown after the transfer.
  const isDrained = s.appliedIndex === s.log.lastIndex && !s.hasUnreported;
  if (!isDrained && !s.needsSnapshot && s.now < drainDeadline(s, transfer)) return true;
  transfer.sent = true;
  l.abdicated = true;
  // Announce the commit of the removal first, because this node sends nothing afterwards.
  if (retired) sendHeartbeats(s, l);
  s.send(transfer.target, { type: 'timeoutNow', term: s.term });
  return !retired;
}

/** Fails the transfer if its target disconnects. The target may still win a valid election. */
export function onTargetDown(s: ConsensusState, l: Leadership, peer: NodeId): void {
  if (l.transfer?.target === peer) fail(s, l, l.transfer, 'has gone, or cannot be reached');
}

function fail(s: ConsensusState, l: Leadership, { id, target }: Transfer, why: string): void {
  l.transfer = undefined;
  if (id !== undefined) s.emit({ type: 'transferFailed', id, error: new TransferFailedError(`${target} ${why}`) });
}

/** The transfer's timeout. Includes the time that the target needs to persist its self-vote. */
function takeoverDeadline(s: ConsensusState, transfer: Transfer): number {
  return transfer.since + s.options.electionTimeoutMin + s.voteTime;
}

function drainDeadline(s: ConsensusState, transfer: Transfer): number {
  return transfer.since + s.options.electionTimeoutMin / 2;
}

/** Whether a transfer is in progress or imminent. Only check entries are appended meanwhile. */
export function isTransferring({ transfer, retiredAt }: Leadership): boolean {
  return transfer !== undefined || retiredAt !== Infinity;
}

/** When `advanceTransfer` must run next. */
export function transferDeadline(s: ConsensusState, l: Leadership): number {
  const { electionTimeoutMin } = s.options;
  const retire = l.retiredAt + electionTimeoutMin;
  const { transfer } = l;
  if (transfer === undefined) return retire;
  const drainAt = drainDeadline(s, transfer);
  return Math.min(retire, !transfer.sent && drainAt > s.now ? drainAt : takeoverDeadline(s, transfer));
}

/**
 * A leader with a full disk rejects writes but keeps serving reads, because the other disks may be full too (rule 17).
 * If entries that the leader could not store are committed anyway, a majority has space, and the leader transfers
 * leadership to a voter of that majority.
 */
export function transferIfDiskFull(s: ConsensusState, l: Leadership): void {
  const { durableIndex } = s.log;
  if (!s.diskFull || s.commitIndex <= durableIndex || l.transfer !== undefined) return;
  const best = bestVoter(s, l, durableIndex);
  if (best !== undefined) begin(s, l, best.id, undefined);
}

/**
 * Priority acts only through transfers, and never decides an election (rule 12). A leader whose app has no state ranks
 * lowest, because it can commit but not serve requests.
 */
export function transferByPriority(s: ConsensusState, l: Leadership): void {
  if (s.now < l.priorityAt || l.transfer !== undefined || l.change !== undefined) return;
  const best = preferred(s, l);
  if (best === undefined) return;
  const isUrgent = s.needsSnapshot || s.appAvoidsLeading || s.isApplyStalled;
  l.priorityAt = s.now + (isUrgent ? 1 : PRIORITY_TIMEOUTS) * s.options.electionTimeoutMax;
  if (s.appDrains && !s.avoidsLeading) l.wantedTransfer = best.id;
  else begin(s, l, best.id, undefined);
}

/** The best eligible voter, if its effective priority exceeds this node's. */
function preferred(s: ConsensusState, l: Leadership): { readonly id: NodeId } | undefined {
  const own = effectivePriority(!s.avoidsLeading, findMember(s.configuration, s.identity.node));
  const best = bestVoter(s, l);
  return best === undefined || best.rank[0] <= own ? undefined : best;
}

/** Whether a priority transfer will start as soon as one is allowed. */
export function prefersAnother(s: ConsensusState, l: Leadership): boolean {
  return preferred(s, l) !== undefined;
}
