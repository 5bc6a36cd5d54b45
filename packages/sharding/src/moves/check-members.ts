import type { RaftClient } from '@lolraft/raft-client';
import { MethodNotFoundError, RaftError, UnavailableError } from '@lolraft/raft-core';
import { fetchMap } from '../directory/map-service.js';

/**
 * Checks that no member of the first group still runs without shards: it would stop at the first order. The leader of
 * the group names the members, because the map may lack some, such as learners.
 * @throws {UnavailableError} that names such a member.
 */
export async function checkMembersHaveShards(client: Pick<RaftClient, 'status' | 'call'>): Promise<void> {
  const { membership } = await client.status();
  await Promise.all(
    membership.members.map(async ({ id, address }) => {
      try {
        await fetchMap(client, address);
      } catch (error) {
        if (error instanceof MethodNotFoundError)
          throw new UnavailableError(`${id} still runs without shards: restart it with them`, 'not_applied', error);
        // A member that does not respond has to be started anyway.
        if (!(error instanceof RaftError)) throw error;
      }
    }),
  );
}
