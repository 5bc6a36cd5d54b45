import { type AppHost, InvalidArgumentError, type MountedService, type NodeId } from '@lolraft/raft-core';
import type { ThreadMethod } from '@lolraft/raft-core/internal';
import type { Incidents, Notice } from './incidents.js';

/** The payload is a `Notice` in JSON. The longest name of a function fits, even if each character is escaped. */
export const NOTICE: ThreadMethod = { service: 'lol.app.v1.Notices', method: 'Blocked', maxBytes: 1_100 };

/**
 * Receives the notices of other members. One makes this node refuse a call, so it needs the role `admin`.
 * @param hosts those of the groups that run on this node.
 */
export function noticeService(
  incidents: Incidents | undefined,
  hosts: () => Iterable<AppHost | undefined>,
): MountedService {
  const handle = async (request: Uint8Array): Promise<Uint8Array> => {
    const notice = parseNotice(request);
    incidents?.receive(notice);
    if (notice.cause === 'running') for (const host of hosts()) host?.postponeElection?.(notice.node as NodeId);
    return new Uint8Array();
  };
  return { name: NOTICE.service, methods: { [NOTICE.method]: { kind: 'unary', role: 'admin', handle } } };
}

/** @throws {InvalidArgumentError} */
function parseNotice(request: Uint8Array): Notice {
  try {
    const text = Buffer.from(request.subarray(0, NOTICE.maxBytes)).toString();
    const { node, code, cause, input, id, sentAt } = JSON.parse(text) as Notice;
    const isValid =
      [node, code].every((each) => typeof each === 'string') &&
      [input, id, sentAt].every(Number.isFinite) &&
      ['running', 'slow', 'overrun', 'passed'].includes(cause);
    if (isValid) return { node, code, cause, input, id, sentAt };
  } catch {
    // It is no JSON object.
  }
  throw new InvalidArgumentError('the notice is damaged, or comes from a newer build of lol');
}
