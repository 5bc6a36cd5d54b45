import type { World } from '../world/world.js';
import { Bank } from './bank.js';
import { journalService } from './journal.js';
import { kvsService, lockService } from './servers.js';
import type { Service } from './service.js';

export type ServiceName = 'memory' | 'sqlite' | 'shards' | 'kvs' | 'kvs-shards' | 'lock' | 'raft-app';

export function chooseService(world: World, names: readonly ServiceName[]): Service {
  const name = world.choose('service', names);
  if (name === 'lock') return lockService();
  if (name === 'raft-app') return journalService(world);
  return name === 'kvs' || name === 'kvs-shards' ? kvsService(name !== 'kvs') : new Bank(world, name);
}
