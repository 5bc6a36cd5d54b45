import { commaList, EXIT, table } from '@lolraft/cli';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { describeRange, type RecoveryResult, ShardAdmin } from '@lolraft/sharding';
import { forwarded } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../../command.js';
import { confirmDataLoss } from '../../offline/confirm-data-loss.js';

const OFFLINE_FLAGS = ['into', 'members', 'snapshots', 'newSnapshots', 'damaged'] as const;

interface RecoverShardsFlags extends Partial<Record<(typeof OFFLINE_FLAGS)[number], unknown>> {
  readonly host?: readonly string[];
  readonly allowEmpty?: true;
  readonly yesIKnow?: true;
}

const warning = (hosts: readonly string[]): string[] => [
  '!! UNSAFE: this is only for data directories that are lost for ' +
    `good${hosts.length > 0 ? `: those of ${hosts.join(', ')}` : ''}.`,
  '!! Each group that has lost its majority goes on from its newest surviving replica. Acknowledged writes that this',
  '!! replica lacks are LOST. Writes in its log that were never acknowledged BECOME committed.',
  '!! Never start the lost directories again: apart from the other hosts, they would serve old data and take writes.',
];

/** Prompts for confirmation, then recovers the groups of a running service that have lost their majority. */
export async function recoverShards(call: OnlineCall<RecoverShardsFlags>): Promise<number> {
  const { options, terminal, connection, namedGroup: group, namedTimeout: timeout } = call;
  const hosts = (options.host ?? []).flatMap(commaList);
  if (OFFLINE_FLAGS.some((flag) => options[flag] !== undefined))
    throw new InvalidArgumentError('give either a data directory and --into, or --host for each lost host of shards');
  if (!(await confirmDataLoss(call, warning(hosts)))) {
    terminal.note('raftctl: nothing was changed');
    return EXIT.failed;
  }
  await using admin = new ShardAdmin(forwarded(connection));
  const allowEmpty = options.allowEmpty === true;
  const result = await admin.recover({ hosts, group, allowEmpty, timeout });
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
  const rows = recovered.map(({ group, host, lastIndex }) => [
    ...[group, host],
    lastIndex === 0 ? 'no replica has survived' : `writes after entry ${lastIndex}`,
  ]);
  const state = allowEmpty ? 'served again' : 'not served';
  return [
    rows.length === 0 ? 'no group was recovered' : table([['GROUP', 'GOES ON AT', 'MAY BE LOST'], ...rows]),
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
    ...(rows.length === 0 ? [] : ['Each recovered group has one replica. "raftctl shards apply" adds the others now.']),
  ];
}
