import { survey, type Survey } from '@lolraft/raft-client/internal';
import {
  type MemberStatus,
  type NodeStatus,
  InvalidArgumentError,
  UnauthenticatedError,
  UnavailableError,
} from '@lolraft/raft-core';
import { memberId, resolveMember } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../command.js';
import { isGroupElsewhere } from './find-groups.js';

/**
 * The status of every node, and the most authoritative one as `best`.
 * @throws {UnauthenticatedError} if no node returns a status, and one requires a token.
 * @throws {UnavailableError} if no node returns a status for other reasons.
 */
export async function surveyNodes({
  client,
  endpoints,
  namedTimeout,
}: OnlineCall): Promise<Survey & { readonly best: NodeStatus }> {
  return requireResponse(await survey(client, endpoints, namedTimeout));
}

/** @throws as `surveyNodes` */
export function requireResponse({ answers, best }: Survey): Survey & { readonly best: NodeStatus } {
  if (best !== undefined) return { answers, best };
  const unauthenticated = answers.find((response) => 'error' in response && response.error.code === 'UNAUTHENTICATED');
  if (unauthenticated !== undefined && 'error' in unauthenticated)
    throw new UnauthenticatedError(
      `${unauthenticated.endpoint} requires authentication (--token-file): ${unauthenticated.error.message}`,
    );
  const reasons = answers.map((response) => ('error' in response ? response.error.message : '')).join('; ');
  const cause = answers.flatMap((response) => ('error' in response ? [response.error] : [])).find(isGroupElsewhere);
  throw new UnavailableError(`no node responds: ${reasons}`, 'not_applied', cause);
}

/** The member of that id. @throws {InvalidArgumentError} */
export function memberOf({ membership }: NodeStatus, id: string): MemberStatus {
  const resolved = resolveMember(membership.members, memberId(id));
  const member = membership.members.find((each) => each.id === resolved);
  if (member !== undefined) return member;
  throw new InvalidArgumentError(
    `${id} is not a member: the members are ${membership.members.map((each) => each.id).join(', ')}`,
  );
}

/** The default timeout of `keep` and `compact`. A large state takes long to copy. */
export const SNAPSHOT_TIMEOUT_MS = 600_000;
