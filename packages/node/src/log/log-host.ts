import type { HostEvents, RaftHost } from '@lolraft/raft-core';
import type { Log } from './log.js';
import { HOST_LINES, type HostLine } from './host-lines.js';

const MAX_REMEMBERED = 1024;

/** Logs a host's events, as `HOST_LINES` defines them. */
export function logHost(host: Pick<RaftHost, 'events'>, log: Log): void {
  for (const line of HOST_LINES) listen(host, log, line as HostLine);
  logRefusals(host, log);
}

function listen<K extends keyof HostEvents>({ events }: Pick<RaftHost, 'events'>, log: Log, line: HostLine<K>): void {
  // A peer may repeat its fault with every message.
  const isRepeated = line.event === 'peerFault' ? repetitions(events) : undefined;
  events.on(line.event, (event) => {
    const fields = line.read(event);
    if (fields === undefined) return;
    log[isRepeated?.(JSON.stringify(fields), '') === true ? 'debug' : line.level](fields, line.message);
  });
}

export const REFUSAL_MESSAGE = 'connection refused';

/**
 * An unreachable peer is redialled continually, so a repeated refusal is logged at debug level until a peer connects.
 */
function logRefusals({ events }: Pick<RaftHost, 'events'>, log: Log): void {
  const isRepeated = repetitions(events);
  events.on('connectionRefused', ({ reason, remote }) => {
    log[isRepeated(remote, reason) ? 'debug' : 'warn']({ reason, remote }, REFUSAL_MESSAGE);
  });
}

/** Returns a function that says whether `text` was also the last one for `key`, since a peer has last connected. */
function repetitions(events: RaftHost['events']): (key: string, text: string) => boolean {
  const last = new Map<string, string>();
  events.on('peerUp', () => {
    last.clear();
  });
  return (key, text) => {
    const isKnown = last.get(key) === text;
    if (last.size >= MAX_REMEMBERED) last.clear();
    last.set(key, text);
    return isKnown;
  };
}
