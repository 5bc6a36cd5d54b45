import { GroupNotFoundError } from '../../model/errors.js';
import { DEFAULT_GROUP, type GroupId } from '../../model/ids.js';
import { because } from '../../model/reason.js';

const GROUPS_IN_MESSAGE = 5;

/**
 * A caller that requests the default group may know no other. So if the host lacks it, the error lists its groups.
 * @throws {GroupNotFoundError}
 */
export function requireDefaultGroup(running: ReadonlyMap<GroupId, unknown>): void {
  if (running.size === 0 || running.has(DEFAULT_GROUP)) return;
  const groups = [...running.keys()];
  const error = new GroupNotFoundError(DEFAULT_GROUP);
  const more = groups.length > GROUPS_IN_MESSAGE ? ` and ${groups.length - GROUPS_IN_MESSAGE} more` : '';
  error.message += `: name one of its groups (${groups.slice(0, GROUPS_IN_MESSAGE).join(', ')}${more})`;
  throw because('OTHER_GROUPS', error, { groups });
}
