import { withAdvice } from '@lolraft/raft-client/internal';
import type { HostEvents, Member } from '@lolraft/raft-core';
import type { LineLevel } from './log.js';

/** The log line for one host event. `fields` lists all its fields, and is part of the documented format. */
export interface HostLine<K extends keyof HostEvents = keyof HostEvents> {
  readonly event: K;
  readonly level: LineLevel;
  readonly message: string;
  readonly fields: readonly string[];
  /** Extracts the fields. Returns undefined if this line does not apply to the event. */
  read(event: HostEvents[K]): Readonly<Record<string, unknown>> | undefined;
}

/** Defines a line, type-checked against its event. */
function line<K extends keyof HostEvents>(
  event: K,
  level: HostLine['level'],
  message: string,
  fields: readonly string[],
  read: HostLine<K>['read'],
): HostLine<K> {
  return { event, level, message, fields, read };
}

const idsOf = (members: readonly Member[]): string[] => members.map(({ id }) => id);

/** All lines that come from events of a host. */
export const HOST_LINES = [
  line('state', 'info', 'role', ['group', 'role', 'term', 'leader'], (event) => ({ ...event })),
  line(
    'configuration',
    'info',
    'configuration',
    ['group', 'index', 'voters', 'learners', 'from', 'clusterVersion'],
    ({ group, index, configuration: { voters, outgoing, learners, clusterVersion } }) => ({
      group,
      index,
      voters: idsOf(voters),
      learners: idsOf(learners),
      ...(outgoing.length > 0 ? { from: idsOf(outgoing) } : undefined),
      clusterVersion,
    }),
  ),
  line('peerUp', 'info', 'peer up', ['peer'], (event) => ({ ...event })),
  line('peerDown', 'warn', 'peer down', ['peer', 'reason'], ({ peer, reason }) => ({ peer, reason })),
  line(
    'memberFound',
    'warn',
    'a member is not at the address that the configuration has, and was found at this one',
    ['member', 'address'],
    ({ node, address }) => ({ member: node, address }),
  ),
  line('messagesDropped', 'debug', 'messages dropped', ['peer', 'messages'], (event) => ({ ...event })),
  line(
    'renewal',
    'info',
    'the leader renews this node, which has lost its data',
    ['group', 'leader'],
    ({ refusal, ...event }) => (refusal === undefined ? event : undefined),
  ),
  line(
    'renewal',
    'warn',
    'the cluster knows another data directory under this id, and the leader does not renew this node yet. ' +
      'If that directory is lost and this persists, run "raftctl renew" for it',
    ['group', 'leader', 'refusal'],
    (event) => (event.refusal === undefined ? undefined : { ...event }),
  ),
  line(
    'latecomer',
    'warn',
    'this data directory is new to a cluster that already exists: it waits for a leader. If several nodes have ' +
      'lost their disks, read docs/runbooks/damaged-directory.md. If you are restoring a backup, see ' +
      'docs/runbooks/backup-and-restore.md',
    ['group', 'peer'],
    (event) => ({ ...event }),
  ),
  line(
    'bootstrapBlocked',
    'error',
    'a member runs another cluster, so this node bootstraps none. For a new cluster, give all members the same name, ' +
      'token, members and backup to restore, spelled alike, and delete the data directory of each one that you ' +
      'correct. If that member has the data, delete the empty data directory of this node, and start it again',
    ['group', 'peer'],
    (event) => ({ ...event }),
  ),
  line('peerFault', 'error', 'a peer broke the protocol', ['group', 'peer', 'why'], (event) => ({
    ...event,
    why: withAdvice(event.why),
  })),
  line('diskSlow', 'warn', 'slow disk', ['milliseconds'], ({ milliseconds }) => ({
    milliseconds: Math.round(milliseconds),
  })),
  line('diskFull', 'error', 'the reserve of disk space is reached: writes are refused', [], ({ full }) =>
    full ? {} : undefined,
  ),
  line('diskFull', 'info', 'the disk has free space again', [], ({ full }) => (full ? undefined : {})),
  line('snapshotTaken', 'info', 'snapshot taken', ['group', 'index', 'size', 'milliseconds'], (event) => ({
    ...event,
    milliseconds: Math.round(event.milliseconds),
  })),
  line('snapshotProgress', 'debug', 'snapshot on its way', ['group', 'from', 'index', 'received', 'size'], (event) => ({
    ...event,
  })),
  line('snapshotServed', 'debug', 'snapshot served', ['group', 'peer', 'bytes'], (event) => ({ ...event })),
  line('snapshotInstalled', 'info', 'snapshot installed', ['group', 'index', 'size'], ({ group, index, size }) => ({
    group,
    index,
    size,
  })),
  line(
    'snapshotFailed',
    'warn',
    'a snapshot failed, and is tried again if needed',
    ['group', 'what', 'err'],
    ({ group, what, error }) => ({ group, what, err: error }),
  ),
  line('diverged', 'error', 'replicas differ', ['group', 'index', 'repairing', 'why'], ({ message, ...event }) => ({
    ...event,
    why: withAdvice(message),
  })),
  line(
    'repaired',
    'info',
    'the replica agrees with the majority again',
    ['group', 'index', 'why'],
    ({ message, ...event }) => ({
      ...event,
      why: message,
    }),
  ),
  line(
    'digestFailed',
    'warn',
    'the state cannot be compared',
    ['group', 'index', 'err'],
    ({ group, index, error }) => ({
      group,
      index,
      err: error,
    }),
  ),
  line(
    'leadFailed',
    'error',
    'the work of the leader has failed, and is started again while this node leads',
    ['group', 'work', 'err'],
    ({ group, name, error }) => ({ group, work: name, err: error }),
  ),
  line('groupChanged', 'info', 'group', ['group', 'change'], (event) => ({ ...event })),
  line(
    'groupMissing',
    'warn',
    'a peer considers this node a member of a group that does not run here',
    ['group', 'peer', 'state'],
    (event) => ({ ...event }),
  ),
  line('stopped', 'info', 'this node was removed from the group', ['group', 'code'], ({ group, error }) =>
    error.code === 'REMOVED' ? { group, code: error.code } : undefined,
  ),
  line('stopped', 'fatal', 'the group has stopped on this node', ['group', 'code', 'err'], ({ group, error }) =>
    error.code === 'REMOVED' ? undefined : { group, code: error.code, err: error },
  ),
] as const;
