import { isDeepStrictEqual } from 'node:util';
import { Bank } from '../services/bank.js';
import { chooseService } from '../services/choose.js';
import type { Contents } from '../services/service.js';
import { create } from '../world/runbooks.js';
import { DAY, Violation, type World } from '../world/world.js';
import { FAULTS } from './faults.js';
import { Production } from './production.js';

const BURSTS = 12;
/** Enough segments for a merge. */
const LONG_BURST = 150;
/** The most segments that stay of the long burst after a merge. */
const MAX_SEGMENTS = 100;
/** The most uploads between two merges. It is not imported, so that rarer merges fail the check. */
const UPLOADS_PER_MERGE = 60;

/** Bursts of writes, days apart. The archive must merge and prune, and restore each date within its retention. */
export async function simulateWeeks(world: World): Promise<void> {
  const { random, bucket } = world;
  const service = chooseService(world, ['memory', 'sqlite', 'kvs']);
  const [retention, prune] = [random.pick([5, 14]) * DAY, random.chance(0.8)];
  // The servers have no flag for it.
  const logInterval = service instanceof Bank ? 200 : 2_000;
  const production = new Production(world, service, {
    every: random.pick([1, 3]) * DAY,
    keep: 2,
    retention: `${retention / DAY}d`,
    prune,
    logInterval,
  });
  const points: { readonly date: number; readonly contents: Contents }[] = [];
  const long = random.int(BURSTS);
  await create(production.cluster);
  for (let burst = 0; burst < BURSTS; burst++) {
    await world.skip(random.between(1.5, 3) * DAY);
    const segments = bucket.names('log/').length;
    const fault = async (): Promise<void> => {
      await world.sleep(burst === long ? random.between(0, LONG_BURST * logInterval) : 0);
      await random.pick([...Object.values(FAULTS), FAULTS.archiveFault])(
        production,
        random.pick(production.cluster.ids),
      );
    };
    await Promise.all([
      production.writeSome(burst === long ? LONG_BURST : 2, logInterval),
      (burst === long || random.chance(0.3)) && fault(),
    ]);
    const isMerged = (): boolean => bucket.names('log/').length <= segments + MAX_SEGMENTS;
    // The burst may end shortly before the next merge. The segments are counted again once its last ones are uploaded.
    let uploads = 0;
    const needsUpload = (): boolean => prune && uploads < UPLOADS_PER_MERGE && !isMerged();
    do {
      for (; needsUpload(); uploads++) await production.writeSome(1, logInterval);
      await production.settle();
    } while (needsUpload());
    points.push({ date: Date.now(), contents: await production.read() });
    if (prune) await world.until('old segments are merged', isMerged);
  }
  await production.checkArchive();
  const retained = points.filter(({ date }) => !prune || date > Date.now() - retention);
  for (const { date, contents } of new Set([retained[0] ?? random.pick(retained), random.pick(retained)])) {
    const at = new Date(date).toISOString();
    if (!isDeepStrictEqual((await production.readArchive(at)).contents, contents))
      throw new Violation(`changed state: the restore to ${at} differs from production at that time`);
  }
  if (!prune && bucket.deletes > 0) throw new Violation('unwanted delete: pruning is switched off');
  if (prune && bucket.names('backups/').length === bucket.backups)
    throw new Violation('no pruning: all backups remain');
}
