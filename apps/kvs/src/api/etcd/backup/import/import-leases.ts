import { MAX_LEASE_TTL } from '@lolraft/kvs-client';
import { isAlias, leaseIdOf } from '../../../../machine/leases/lease-aliases.js';
import { Leases } from '../../../../machine/leases/leases.js';
import type { BoltFile } from '../bolt/bolt-file.js';
import { damaged } from '../bolt/damage.js';
import { cannotImport, listed } from './messages.js';
import { StoredMessage } from './stored-message.js';

const Field = { Id: 1, Ttl: 2 } as const;
/** etcd counts in seconds. */
const SECOND = 1_000;

/** The leases of a database, without keys. Each begins with its full time. */
export async function importLeases(file: BoltFile, warnings: string[]): Promise<Leases> {
  const leases = Leases.empty();
  const changed: string[] = [];
  await file.forEach('lease', (_, value) => {
    const lease = new StoredMessage(value);
    const etcdId = lease.int64(Field.Id);
    if (etcdId === 0n) throw damaged('a lease has no id');
    const id = leaseIdOf(etcdId);
    if (leases.has(id))
      throw cannotImport(`lease ${etcdId.toString(16)} would get the id of another one: revoke it, and save again`);
    const granted = Number(lease.int64(Field.Ttl)) * SECOND;
    const ttl = Math.min(Math.max(granted, SECOND), MAX_LEASE_TTL);
    if (ttl !== granted) changed.push(etcdId.toString(16));
    leases.grant(id, { ttl, epoch: 0 });
    if (isAlias(etcdId)) leases.setAlias(id, etcdId);
  });
  if (changed.length > 0)
    warnings.push(`leases with a TTL out of range get the nearest one that kvs allows: ${listed(changed)}`);
  return leases;
}

/** The native id of an imported lease; 0 if the database has no lease with this id of etcd. */
export function importedLeaseId(leases: Leases, etcdId: bigint): number {
  const id = leaseIdOf(etcdId);
  return leases.has(id) && (leases.aliases.get(id) ?? BigInt(id)) === etcdId ? id : 0;
}
