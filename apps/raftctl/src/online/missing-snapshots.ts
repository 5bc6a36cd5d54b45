import { hostOfReplica } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../command.js';
import { isGroupElsewhere } from './find-groups.js';
import type { Status } from './service-status.js';

/** The timeout of a check, in milliseconds. The node responds within 10 seconds, even if its snapshot store hangs. */
const CHECK_TIMEOUT = 15_000;
/** The request covers all groups of the node, but must name one that it runs. This many are tried. */
const MAX_GROUPS = 3;

/** Where the node may be, if it responds. An endpoint that lacks the surveyed group has not stated its id. */
function endpointsOf({ nodes, shards }: Status, id: string): string[] {
  if (shards !== undefined) {
    const { hosts, map } = shards.health;
    const address = map.hosts[id]?.address;
    return address !== undefined && hosts.some((host) => host.id === id && host.error === undefined) ? [address] : [];
  }
  const own = nodes.answers.find((each) => 'status' in each && hostOfReplica(each.status.id) === hostOfReplica(id));
  if (own !== undefined) return [own.endpoint];
  return nodes.answers.flatMap((each) => (!('status' in each) && isGroupElsewhere(each.error) ? each.endpoint : []));
}

/**
 * Has a node check its snapshots, and replace missing ones.
 * @param groups The groups of which the node is a member.
 * @returns its report, if one is still missing. A node that is down has no state to lose.
 */
export async function missingSnapshots(
  { client }: OnlineCall,
  found: Status,
  id: string,
  groups: readonly string[],
): Promise<string | undefined> {
  for (const endpoint of endpointsOf(found, id))
    for (const group of groups.slice(0, MAX_GROUPS)) {
      try {
        const status = await client.group(group).checkSnapshots(endpoint, { timeout: CHECK_TIMEOUT });
        if (hostOfReplica(status.id) !== hostOfReplica(id)) break;
        return status.problems?.find(({ kind }) => kind === 'snapshotMissing')?.text;
      } catch (error) {
        if (!isGroupElsewhere(error)) throw error;
      }
    }
  return undefined;
}
