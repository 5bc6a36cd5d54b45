import { EXIT } from '@lolraft/cli';
import { table } from '@lolraft/cli/internal';
import { type RecoveredGroup, type RecoveryResult, ShardAdmin } from '@lolraft/sharding';
import { describeRange } from '@lolraft/sharding/internal';
import { forwarded } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../../command.js';

/** Recovers the groups of a service with shards that have lost their majority. */
export async function recoverShards(
  call: OnlineCall,
  hosts: readonly string[],
  allowEmpty: boolean,
  dropArchived: boolean,
): Promise<number> {
  const { terminal, connection, namedGroup: group, namedTimeout: timeout } = call;
  await using admin = new ShardAdmin(forwarded(connection));
  const onWarning = (text: string): void => terminal.note(`!! ${text}`);
  const result = await admin.recover({ hosts, group, allowEmpty, dropArchived, onWarning, timeout });
  call.show(
    () => linesOf(result, hosts, allowEmpty),
    () => result,
  );
  const isLeft = result.unavailable.some((each) => (group ?? each.group) === each.group);
  const isMissing = isLeft || (!allowEmpty && result.missing.length > 0);
  if (!isMissing && result.waiting.length === 0) return EXIT.ok;
  terminal.note(
    isMissing
      ? 'raftctl: some keys have no replica left. To serve them again without their data, add --allow-empty'
      : 'raftctl: some groups wait for others. Run the command again without --group',
  );
  return EXIT.failed;
}

function linesOf(
  { recovered, unavailable, waiting, missing, excluded, map }: RecoveryResult,
  lost: readonly string[],
  allowEmpty: boolean,
): string[] {
  const state = allowEmpty ? 'served again' : 'not served';
  return [
    lossTable(recovered),
    ...unavailable.map(
      ({ group, hasSurvivor }) => `UNAVAILABLE: ${group} has ${hasSurvivor ? 'no majority' : 'no surviving replica'}`,
    ),
    ...waiting.map((group) => `WAITING: ${group} serves no key until the rest is recovered`),
    ...missing.map((range) => `LOST: no group has all keys from ${describeRange(range)} (${range.group}, ${state})`),
    ...excluded.map((id) => `EXCLUDED: ${id} has missed an earlier recovery: read docs/runbooks/losing-a-majority.md`),
    ...Object.entries(map?.hosts ?? {})
      .filter(([id, { isLost }]) => isLost === true && lost.includes(id))
      .map(
        ([id]) =>
          `DRAINED: ${id} is still a member of groups. It gets replicas again if it joins with an empty directory`,
      ),
    ...(map === undefined ? ['The directory has no majority: recover it too.'] : []),
    ...(map === undefined || map.policy?.automatic === true
      ? []
      : ['The service does not repair itself: run "raftctl shards resume", or "raftctl renew" for each emptied host.']),
    ...(recovered.length === 0
      ? []
      : [
          'Each recovered group has one replica. "raftctl shards apply" adds more, if there are other hosts.',
          'To bring a lost host back, start it with an empty directory, and run "raftctl add ID ADDRESS".',
          'Its certificates stay valid, unless you run "raftctl remove ID" first.',
        ]),
  ];
}

export function lossTable(recovered: readonly RecoveredGroup[]): string {
  const rows = recovered.map(({ group, host, lastIndex }) => [
    ...[group, host],
    lastIndex === 0 ? 'no replica has survived' : `writes after entry ${lastIndex}`,
  ]);
  return rows.length === 0 ? 'no group was recovered' : table([['GROUP', 'GOES ON AT', 'MAY BE LOST'], ...rows]);
}
