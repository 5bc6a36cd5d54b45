import { serviceStatus, table } from '@lolraft/cli/internal';
import { shardsStatus } from '@lolraft/sharding/internal';
import type { OnlineCall } from '../command.js';

type Shards = NonNullable<Awaited<ReturnType<typeof shardsStatus>>>;
/** The status of a service. It has no `shards` if the command is about one group. */
export type Status = Awaited<ReturnType<typeof serviceStatus<Shards>>>;

/** The state of the call's group and, if the service has shards and no group is named, of all hosts. */
export function statusOf({ client, endpoints, connection, namedGroup, namedTimeout }: OnlineCall): Promise<Status> {
  return serviceStatus(
    client,
    endpoints,
    async (responding) =>
      namedGroup === undefined ? await shardsStatus({ ...connection, endpoints: responding }, table) : undefined,
    namedTimeout,
  );
}
