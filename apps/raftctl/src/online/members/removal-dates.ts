// With TLS, the date of a removal decides which certificates it revokes.
import { callRecovery, type InspectedHost } from '@lolraft/raft-client/internal';
import { InvalidArgumentError, type MemberChange, MethodNotFoundError, RaftError } from '@lolraft/raft-core';
import { MAX_CLOCK_SKEW } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../../command.js';
import { SURVEY_TIMEOUT_MS } from '@lolraft/raft-core/client/internal';

/** Fetches the leader's date and replicas. Undefined with shards, whose directory checks the date. */
async function inspectLeader({ client, terminal, json }: OnlineCall): Promise<InspectedHost | undefined> {
  const { leaderAddress } = await client.status();
  if (leaderAddress === undefined) return undefined;
  try {
    return await callRecovery(client, leaderAddress, 'Inspect', null, SURVEY_TIMEOUT_MS);
  } catch (error) {
    if (error instanceof MethodNotFoundError) return undefined;
    if (!(error instanceof RaftError)) throw error;
    // The change may still reach the leader through another node. If the caller lacks the right, it fails by itself.
    if (!json && error.code !== 'PERMISSION_DENIED')
      terminal.note(`raftctl: the clock of the leader was not checked: ${error.message}`);
    return undefined;
  }
}

/** @throws {InvalidArgumentError} if a removal would get a wrong date, or an id cannot have a valid certificate yet. */
export function checkDates(leader: InspectedHost, group: string, changes: readonly MemberChange[], now: number): void {
  const { id, date, replicas } = leader;
  if (changes.some(({ type }) => type === 'remove' || type === 'replace') && Math.abs(date - now) > MAX_CLOCK_SKEW)
    throw new InvalidArgumentError(
      `the clocks of the caller and the leader differ by minutes (${id} has ${new Date(date).toISOString()}), ` +
        'so a removal would revoke the wrong certificates: correct that first',
    );
  const added = changes.flatMap((each) => (each.type === 'add' ? each.id : each.type === 'replace' ? each.by.id : []));
  for (const removal of replicas.find((each) => each.group === group)?.configuration.removals ?? [])
    if (added.includes(removal.id) && removal.time > Math.max(now, date) + MAX_CLOCK_SKEW)
      throw new InvalidArgumentError(
        `all certificates of ${removal.id} from before ${new Date(removal.time).toISOString()} are revoked, because ` +
          'a clock was ahead at its removal: use another id, or issue a certificate after that time',
      );
}

/** @throws as `checkDates` */
export async function checkRemovalDates(call: OnlineCall, changes: readonly MemberChange[]): Promise<void> {
  const hasTls = call.endpoints.some((endpoint) => /^(wss|grpcs):/.test(endpoint));
  if (!hasTls || !changes.some(({ type }) => ['add', 'remove', 'replace'].includes(type))) return;
  const leader = await inspectLeader(call);
  if (leader !== undefined) checkDates(leader, call.connection.group, changes, Date.now());
}
