import { AWAITS_RENEWAL, isRefusedBlank } from '@lolraft/raft-client/internal';
import type { GroupId, HostEvents, RaftHost } from '@lolraft/raft-core';
import { hostOfReplica, hasReason } from '@lolraft/raft-core/internal';
import { awaitsMembers } from '../cluster/membership.js';
import { type Log, type LogFields, notice } from './log.js';
import { HOST_LINES, type HostLine } from './host-lines.js';

const MAX_REMEMBERED = 1024;

/** Milliseconds without a leader before a node warns. */
const NO_LEADER_WARNING = 5_000;
/** Events whose `info` line is a notice: always, or if it follows a warning of the named event. */
const NOTICES: Partial<Record<keyof HostEvents, keyof HostEvents | true>> = {
  peerUp: 'peerDown',
  snapshotInstalled: 'snapshotFailed',
  diskFull: true,
  repaired: true,
  stopped: true,
  groupChanged: 'stopped',
};

/** Why connections end or fail in a healthy cluster: a peer stops, moves or starts, or a client cancels its dial. */
const ROUTINE_KINDS = ['PLANNED_CLOSE', 'CONNECTION_REFUSED', 'NO_CLUSTER', 'HANDSHAKE_ABANDONED'] as const;
const isRoutineEnd = ({ reason, kind }: HostEvents['peerDown' | 'connectionRefused']): boolean =>
  hasReason({ message: reason, reason: kind }, ...ROUTINE_KINDS);
/** Milliseconds after which a peer that cannot be dialled is no longer routine. */
const ROUTINE_OUTAGE = 10_000;

/** Logs a host's events, as `HOST_LINES` defines them. */
export function logHost(host: Pick<RaftHost, 'events'>, log: Log): void {
  logEvents(
    host,
    log,
    () => false,
    () => false,
  );
}

/** Logs the events of a node's host, and the lack of a leader in `group`, which all initial members run. */
export function logNode(host: RaftHost, group: GroupId, hasShards: boolean, log: Log): void {
  // A host with shards restarts an empty replica by itself, so the refusal of that is not fatal.
  const awaitsRenewal = (id: GroupId): boolean => hasShards && isRefusedBlank(host.groups.get(id));
  logEvents(host, log, awaitsRenewal, () => awaitsMembers(host, group));
  logMissingLeader(host, group, log);
}

/** @param isAbsenceRoutine Whether the node has a reason of its own to say that a peer is down. */
function logEvents(
  host: Pick<RaftHost, 'events'>,
  log: Log,
  awaitsRenewal: (group: GroupId) => boolean,
  isAbsenceRoutine: () => boolean,
): void {
  const isNotice = notices();
  const isRepeated = repetitions(host.events);
  for (const line of HOST_LINES as readonly HostLine[])
    host.events.on(line.event, (event) => {
      const { level, message } = line;
      const fields = line.read(event);
      if (fields === undefined) return;
      const isRoutine =
        line.event === 'groupMissing' || (line.event === 'peerDown' && isRoutineEnd(event as HostEvents['peerDown']));
      if (isRoutine && log.routine !== undefined) {
        log.routine(fields, message);
        return;
      }
      if (isNotice(line, fields)) notice(log, fields, message);
      else if (line.event === 'stopped' && awaitsRenewal(fields['group'] as GroupId))
        log.warn({ group: fields['group'], code: fields['code'], why: AWAITS_RENEWAL.why }, AWAITS_RENEWAL.message);
      // A peer may repeat its fault with every message.
      else log[line.event === 'peerFault' && isRepeated(JSON.stringify(fields)) ? 'debug' : level](fields, message);
    });
  logRefusals(host, log, isAbsenceRoutine);
}

/** Returns a function that says whether a line is one of `NOTICES`. It must see the warnings too. */
function notices(): (line: HostLine, fields: LogFields) => boolean {
  const warned = new Set<string>();
  return ({ event, level }, fields) => {
    const subject = String(fields['peer'] ?? fields['group']);
    if (['warn', 'fatal'].includes(level) && warned.size < MAX_REMEMBERED) warned.add(`${event} ${subject}`);
    const follows = NOTICES[event];
    if (level !== 'info' || follows === undefined) return false;
    if (event === 'groupChanged' && fields['change'] !== 'started') return false;
    return follows === true || warned.delete(`${follows} ${subject}`);
  };
}

/** Warns if this node is a member of `group`, and knows no leader of it for some seconds. */
function logMissingLeader(host: RaftHost, group: GroupId, log: Log): void {
  const connected = new Set<string>([host.id]);
  const timer = setTimeout(() => {
    const { leader, failure, membership } = host.groups.get(group)?.status() ?? {};
    if ((leader ?? failure) !== undefined || membership === undefined || membership.members.length === 0) return;
    const missing = membership.members.filter(({ id }) => !connected.has(hostOfReplica(id)));
    const peers = missing.map(({ id, address }) => `${id} (${address})`).join(', ');
    const fields = { group, why: peers === '' ? undefined : `not connected with ${peers}` };
    if (awaitsMembers(host, group)) notice(log, fields, 'this node is empty, and waits until all members have started');
    else log.warn(fields, 'there is no leader yet, and writes wait');
  }, NO_LEADER_WARNING).unref();
  let hadLeader = false;
  host.events.on('peerUp', ({ peer }) => void connected.add(peer));
  host.events.on('peerDown', ({ peer }) => void connected.delete(peer));
  host.events.on('state', (state) => {
    if (state.group !== group) return;
    if (hadLeader) timer.refresh();
    hadLeader = state.leader !== undefined;
  });
}

export const REFUSAL_MESSAGE = 'connection refused';

/**
 * An unreachable peer is redialled continually, so a repeated refusal is logged at debug level until a peer connects.
 */
function logRefusals({ events }: Pick<RaftHost, 'events'>, log: Log, isAbsenceRoutine: () => boolean): void {
  const isRepeated = repetitions(events);
  const failingSince = new Map<string, number>();
  events.on('peerUp', () => failingSince.clear());
  events.on('connectionRefused', (event) => {
    const { reason, remote, dialled } = event;
    const since = failingSince.get(remote) ?? performance.now();
    if (dialled !== undefined) failingSince.set(remote, since);
    const isRoutine = isRoutineEnd(event) && performance.now() - since < ROUTINE_OUTAGE;
    // A peer dials from a new port each time, and one machine may have several peers.
    const key = `${remote.replace(/:\d+$/, '')} ${reason}`;
    if (isRoutineEnd(event) && isAbsenceRoutine()) log.debug({ reason, remote }, REFUSAL_MESSAGE);
    else if (log.routine !== undefined && isRoutine) log.routine({ reason, remote }, REFUSAL_MESSAGE);
    else log[isRepeated(key) ? 'debug' : 'warn']({ reason, remote }, REFUSAL_MESSAGE);
  });
}

/** Returns a function that says whether it has got a text before, since a peer has last connected. */
function repetitions(events: RaftHost['events']): (text: string) => boolean {
  const seen = new Set<string>();
  events.on('peerUp', () => seen.clear());
  return (text) => {
    if (seen.has(text)) return true;
    if (seen.size >= MAX_REMEMBERED) seen.clear();
    seen.add(text);
    return false;
  };
}
