// What the developers of a declared app do to production.
import type { Bank } from '../services/bank.js';
import { KEYS } from '../services/service.js';
import { insist, statusOf } from '../world/raftctl.js';
import { isArchived } from '../world/runbooks.js';
import { attempt, HOUR } from '../world/world.js';
import type { Action, Production } from './production.js';

/** Compacts the logs, so that no replica applies the present entries again. Only a restore does. */
async function compact(production: Production): Promise<void> {
  await production.settle();
  await insist(production.cluster, 'compact', '--no-erase');
}

async function deploy(bank: Bank, production: Production): Promise<void> {
  bank.build = {
    ...bank.build,
    ...(bank.build.logsCalls ? { version: 2, failsFor: undefined } : { isMigrated: true }),
  };
  await production.roll();
}

/** Deploys the unchanged program on this release, which ends its log of calls. The archive then has both kinds. */
async function endCalls(bank: Bank, production: Production): Promise<void> {
  const { cluster, world } = production;
  if (bank.build.logsCalls !== true) return;
  bank.build = { ...bank.build, logsCalls: false };
  await production.roll();
  await production.withClient(() => {
    const calls = bank.calls(cluster);
    return world.until('the log of calls ends', async () => (await attempt(calls.status()))?.migrations !== undefined);
  });
  world.count('switch');
}

/** Changes a constant in a quiet minute, without a new version. */
async function hotFix(bank: Bank, production: Production): Promise<void> {
  await production.writeSome(1);
  await compact(production);
  bank.build = { ...bank.build, fee: bank.build.fee + 1 };
  bank.mayDiffer ||= bank.build.logsCalls === true;
  await production.roll();
  await production.writeSome(2);
}

/** Calls a command that reads the system's date. */
async function auction(bank: Bank, production: Production): Promise<void> {
  const { cluster, world } = production;
  await production.settle();
  const deadline = Date.now() + 3 * HOUR;
  bank.mayDiffer ||= bank.build.logsCalls === true;
  await production.withClient(() => bank.calls(cluster).commands.bid({ account: KEYS[0], deadline }));
  await compact(production);
  await world.skip(3 * HOUR);
}

/** `migrateRows` fails for one account, and so in one shard. The backups of that time must restore too. */
async function failedMigration(bank: Bank, production: Production): Promise<void> {
  const { cluster, world } = production;
  if (bank.build.version > 1 || bank.build.logsCalls !== true) return;
  await production.writeSome(KEYS.length);
  await production.settle();
  bank.build = { ...bank.build, version: 2, failsFor: world.random.pick(KEYS) };
  await production.roll();
  await world.until(
    'the failure is reported',
    async () => (await statusOf(cluster))?.problems.some(({ kind }) => kind === 'migration') === true,
  );
  await production.writeSome(2);
  const { now } = world;
  await world.until('the archive gets all writes', () => isArchived(cluster, now));
  const { contents, hasConsent } = await production.readArchive();
  production.writes.check('the restore after a failed migration', contents, now, hasConsent);
  await deploy(bank, production);
}

/** After a power loss, one clock is ahead, and one member is late. A caller repeats its last command. */
async function repeatKey(production: Production): Promise<void> {
  const { cluster, world, writes } = production;
  const [right = '', wrong = ''] = world.random.shuffled(cluster.ids);
  const id = writes.begin();
  const write = (): Promise<void> =>
    production.withClient((client) => world.until('a write succeeds', () => production.write(client, id)));
  await production.settle();
  await write();
  for (const each of cluster.ids) cluster.crash(each);
  cluster.machine(wrong).skew = 2 * HOUR;
  cluster.boot([right, wrong]);
  await world.sleep(10_000);
  await write();
  cluster.machine(wrong).skew = 0;
  cluster.boot();
  await production.read();
}

export function deploysOf(bank: Bank): Record<string, Action> {
  const { logsCalls = false } = bank.build;
  return {
    deploy: deploy.bind(undefined, bank),
    ...(logsCalls && { endCalls: endCalls.bind(undefined, bank) }),
    ...(logsCalls && !bank.inSqlite && { failedMigration: failedMigration.bind(undefined, bank) }),
    ...(!bank.hasShards && { hotFix: hotFix.bind(undefined, bank), auction: auction.bind(undefined, bank) }),
    repeatKey,
  };
}
