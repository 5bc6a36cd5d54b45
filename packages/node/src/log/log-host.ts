import type { GroupId, HostEvents, RaftHost } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import { type Log, notice } from './log.js';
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

/** A peer shuts down or is starting, or a client has cancelled its dial. */
const ROUTINE_REASON =
  /^closing$|^the address has changed$|ECONNREFUSED|has no cluster yet|^closed before its handshake was complete: the connection broke$/;
/** Milliseconds after which a peer that cannot be dialled is no longer routine. */
const ROUTINE_OUTAGE = 10_000;

/** Logs a host's events, as `HOST_LINES` defines them. */
export function logHost(host: Pick<RaftHost, 'events'>, log: Log): void {
  const warned = new Set<string>();
  const isRepeated = repetitions(host.events);
  for (const line of HOST_LINES as readonly HostLine[])
    host.events.on(line.event, (event) => {
      const { level, message } = line;
      const fields = line.read(event);
      if (fields === undefined) return;
      const isRoutine = line.event === 'groupMissing' || ROUTINE_REASON.test(String(fields['reason']));
      if (isRoutine && log.routine !== undefined) {
        log.routine(fields, message);
        return;
      }
      const subject = String(fields['peer'] ?? fields['group']);
      const follows = level === 'info' && NOTICES[line.event];
      if (['warn', 'fatal'].includes(level) && warned.size < MAX_REMEMBERED) warned.add(`${line.event} ${subject}`);
      const isEnd = line.event !== 'groupChanged' || fields['change'] === 'started';
      if (follows === true || (isEnd && warned.delete(`${follows} ${subject}`))) notice(log, fields, message);
      // A peer may repeat its fault with every message.
      else log[line.event === 'peerFault' && isRepeated(JSON.stringify(fields)) ? 'debug' : level](fields, message);
    });
  logRefusals(host, log);
}

/** Warns if this node is a member of `group`, and knows no leader of it for some seconds. */
export function logMissingLeader(host: RaftHost, group: GroupId, log: Log): void {
  const connected = new Set<string>([host.id]);
  const timer = setTimeout(() => {
    const { leader, failure, membership } = host.groups.get(group)?.status() ?? {};
    if ((leader ?? failure) !== undefined || membership === undefined || membership.members.length === 0) return;
    const missing = membership.members.filter(({ id }) => !connected.has(hostOfReplica(id)));
    const peers = missing.map(({ id, address }) => `${id} (${address})`).join(', ');
    log.warn(
      { group, why: peers === '' ? undefined : `not connected with ${peers}` },
      'there is no leader yet, and writes wait',
    );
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
function logRefusals({ events }: Pick<RaftHost, 'events'>, log: Log): void {
  const isRepeated = repetitions(events);
  const failingSince = new Map<string, number>();
  events.on('peerUp', () => failingSince.clear());
  events.on('connectionRefused', ({ reason, remote }) => {
    const since = failingSince.get(remote) ?? performance.now();
    if (reason.startsWith('dialling')) failingSince.set(remote, since);
    const isRoutine = ROUTINE_REASON.test(reason) && performance.now() - since < ROUTINE_OUTAGE;
    if (log.routine !== undefined && isRoutine) log.routine({ reason, remote }, REFUSAL_MESSAGE);
    // A peer dials from a new port each time, and one machine may have several peers.
    else
      log[isRepeated(`${remote.replace(/:\d+$/, '')} ${reason}`) ? 'debug' : 'warn'](
        { reason, remote },
        REFUSAL_MESSAGE,
      );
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
