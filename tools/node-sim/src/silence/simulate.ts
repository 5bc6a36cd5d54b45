import { Production } from '../operations/production.js';
import { chooseService } from '../services/choose.js';
import { DAY, type World } from '../world/world.js';
import { FAULTS } from './faults.js';
import { Run } from './run.js';

/** Members are empty while others are silent. No second cluster may begin, and the one cluster must keep its writes. */
export async function simulateSilence(world: World): Promise<void> {
  const service = chooseService(world, ['memory', 'memory', 'shards', 'kvs', 'kvs-shards', 'lock']);
  const fault = world.choose('fault', ['firstStart', 'someDisks', 'someDisks', 'allDisks', 'longerList', 'lateBackup']);
  // No simulated address is on loopback, so `auto` also stands for the default there.
  const isAutomatic = world.choose('bootstrap', ['default', 'auto']) === 'auto';
  // Nothing tells the automatic bootstrap that all disks were lost, except an archive.
  const needsArchive = isAutomatic && fault === 'allDisks';
  const hasArchive = world.choose('archive', needsArchive ? ['yes'] : ['yes', 'no']) === 'yes';
  const backup = hasArchive ? { every: service.hasShards ? 6_000 : DAY, keep: 2 } : undefined;
  const run = new Run(new Production(world, service, backup));
  run.configure({ bootstrap: isAutomatic ? 'auto' : undefined });
  world.count(fault);
  await FAULTS[fault](run);
  world.log('== the end');
  await run.expectAllWrites();
}
