import { survey, type Survey } from '@lolraft/cli-kit';
import {
  type MemberStatus,
  type NodeStatus,
  InvalidArgumentError,
  UnauthenticatedError,
  UnavailableError,
} from '@lolraft/raft-core';
import { memberId, resolveMember } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../command.js';
import { isGroupElsewhere } from './group-hosts.js';

/**
 * The status of every node, and the most authoritative one as `best`.
 * @throws {UnauthenticatedError} if no node returns a status, and one requires a token.
 * @throws {UnavailableError} if no node returns a status for other reasons.
 */
export async function look({ client, endpoints }: OnlineCall): Promise<Survey & { readonly best: NodeStatus }> {
  return requireAnswer(await survey(client, endpoints));
}

/** @throws as `look` */
export function requireAnswer({ answers, best }: Survey): Survey & { readonly best: NodeStatus } {
  if (best !== undefined) return { answers, best };
  const stranger = answers.find((answer) => 'error' in answer && answer.error.code === 'UNAUTHENTICATED');
  if (stranger !== undefined && 'error' in stranger)
    throw new UnauthenticatedError(
      `${stranger.endpoint} requires authentication (--token-file): ${stranger.error.message}`,
    );
  const reasons = answers.map((answer) => ('error' in answer ? answer.error.message : '')).join('; ');
  const cause = answers.flatMap((answer) => ('error' in answer ? [answer.error] : [])).find(isGroupElsewhere);
  throw new UnavailableError(`no node answers: ${reasons}`, 'not_applied', cause);
}

/** The member of that id. @throws {InvalidArgumentError} */
export function memberOf({ membership }: NodeStatus, id: string): MemberStatus {
  const meant = resolveMember(membership.members, memberId(id));
  const member = membership.members.find((each) => each.id === meant);
  if (member !== undefined) return member;
  throw new InvalidArgumentError(
    `${id} is not a member: the members are ${membership.members.map((each) => each.id).join(', ')}`,
  );
}
