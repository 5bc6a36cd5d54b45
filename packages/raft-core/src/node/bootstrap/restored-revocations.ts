// A certificate that was revoked before a backup stays revoked after its restore. The rules:
//
// 1. The header of a backup has the removals. The restored configuration keeps the id and the time of each. They count
//    as returned, so the new cluster may have any ids.
// 2. A restore does not begin if it would revoke an initial member. That member could never vote.
// 3. In the snapshot of a shard, a removal is only the move of a replica. A backup of all shards has the removals of
//    the map instead, and `shardPolicy` marks that.
import { type Configuration, MAX_REMOVED, type Removal } from '../../model/configuration.js';
import { InvalidArgumentError } from '../../model/errors.js';
import { revokes } from '../host/revocations.js';
import type { ResourceHeader } from '../snapshots/format/resource.js';
import { formatDate } from '../system-clock.js';

/** The group in the header of a backup of all shards. */
export const ALL_SHARDS = 'all-shards';

/** The removals of a backup that revoke certificates, oldest first. */
export function revocationsOf({ group, splitKeys, shardPolicy, configuration }: ResourceHeader): Removal[] {
  // Stored by 0.4.0 and earlier: a backup of shards has the configuration of its first shard.
  if (shardPolicy === undefined && (group === ALL_SHARDS || splitKeys !== undefined)) return [];
  const dated = (configuration.removals ?? []).filter(({ time }) => time > 0).sort((a, b) => a.time - b.time);
  return dated.slice(-MAX_REMOVED).map(({ id, time }) => ({ id, time, returned: true }));
}

/** The initial configuration of a cluster that begins with this backup. */
export function withRevocations(initial: Configuration, backup: ResourceHeader): Configuration {
  const removals = revocationsOf(backup);
  return removals.length === 0 ? initial : { ...initial, removals };
}

interface InitialMember {
  readonly id: string;
  /** When the member's certificate became valid, in milliseconds since 1970. Undefined without one. */
  readonly certificateDate?: number | undefined;
}

/** Rule 2: refuses a backup that revokes the certificate of an initial member. @throws {InvalidArgumentError} */
export function checkNotRevoked(members: readonly InitialMember[], backup: ResourceHeader): void {
  const revoked = revocationsOf(backup).filter(({ id, time }) =>
    members.some((member) => member.id === id && revokes(time, member.certificateDate ?? Infinity)),
  );
  if (revoked.length === 0) return;
  const removals = revoked.map(({ id, time }) => `${id} was removed at ${formatDate(time)}`).join(', and ');
  throw new InvalidArgumentError(
    `nothing was restored, because the backup revokes the certificate of a member: ${removals}. Issue a new ` +
      'certificate after that time, or use another id, and repeat the restore',
  );
}
