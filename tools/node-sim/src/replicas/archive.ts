import { SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { decodeResult } from '@lolraft/app/internal';
import { RaftClient } from '@lolraft/raft-client';
import { start } from 'lolraft';
import { WsClientTransport } from '../world/adapters.js';
import type { Launch } from '../world/cluster.js';
import { startOptions } from '../world/launch.js';
import { followAdvice, drill } from '../world/runbooks.js';
import { Violation } from '../world/world.js';
import { appOf, type Row } from './app.js';
import { type Node, ROWS, rowsOf } from './cluster.js';
import type { Run } from './run.js';

/** Restores the archive with the present release. Undefined if that has needed the operator's consent. */
async function archivedRows(run: Run, isDisputed = false): Promise<Row[] | undefined> {
  const launch: Launch = async (settings) => {
    const app = appOf(run.release, run.inSqlite, {
      noise: () => run.random.int(1e9),
      fired: () => undefined,
    });
    const node = await start({ ...startOptions(settings), app, sqlite: run.inSqlite ? SQLITE_BINDING : undefined });
    return { host: node.raft.host, close: () => node.close() };
  };
  const { cluster, hasConsent } = await drill(run.cluster, {
    launch,
    mayDiffer: run.fault !== 'none' && run.release.endsCalls !== true,
    runsWork: false,
  });
  await using client = new RaftClient({ transport: new WsClientTransport(), endpoints: cluster.endpoints });
  const { value } = await client.read(ROWS);
  cluster.destroy();
  // No code can give disputed results again, so a warning that lists them is all that a restore can do.
  const hasWarned =
    isDisputed && cluster.lines.some((line) => line.includes('the restored state may have other results'));
  return hasConsent || hasWarned ? undefined : (decodeResult(value) as Row[]);
}

/** In a dispute, a restore must not silently give a booking a price that no replica has. */
export async function checkDisputedArchive(run: Run): Promise<void> {
  const { cluster, world } = run;
  if (cluster.ledger.disputedAt === undefined || !run.isHealthy || run.hasRestored) return;
  await run.endCalls();
  await world.sleep(5_000);
  // `run.prices` has only the random prices, and bit flips cause a dispute without any.
  const prices = new Set([...run.prices, ...run.members.flatMap((node) => rowsOf(node).map(([, price]) => price))]);
  for (const [id, price] of (await archivedRows(run, true)) ?? [])
    if (!prices.has(price)) throw new Violation(`changed write: the restore has invented the price of booking ${id}`);
}

/** After all repairs, also by `keep`, the archive restores what the cluster serves. */
export async function checkArchive(run: Run): Promise<void> {
  const rows = rowsOf(run.members[0] as Node);
  await followAdvice(run.cluster);
  const restored = (await archivedRows(run)) ?? rows;
  if (restored.join() !== rows.join())
    throw new Violation(`changed state: the cluster has ${rows.join(' ')}, and its restore ${restored.join(' ')}`);
}
