import { failsStatus, type Findings } from '@lolraft/raft-client/internal';
import { forwarded, waitFor } from '@lolraft/raft-core/internal';
import type { DirectoryClientOptions } from '../client/directory-client.js';
import { addressesOf } from '../client/host-maps.js';
import { findingsOf } from '../survey/findings.js';
import { healthOf, type ServiceHealth } from '../survey/health.js';
import { AdminClient } from './admin-client.js';
import { linesOf, serviceLines } from './health-text.js';

interface ShardsStatus {
  readonly addresses: readonly string[];
  readonly lines: readonly string[];
  readonly problems: readonly string[];
  readonly health: ServiceHealth;
  readonly findings: Findings;
}

/** Milliseconds before a second survey: longer than a transfer of leadership usually takes. */
const TRANSFER_WAIT = 300;

/**
 * Surveys the hosts, and does so again if a complete group has no leader. Hosts report at different moments, so a
 * transfer of leadership can look like that.
 */
async function settledView(client: AdminClient): ReturnType<AdminClient['viewIfSharded']> {
  const view = await client.viewIfSharded();
  const groups = view === undefined ? [] : healthOf(view).groups;
  if (!groups.some(({ state, missing }) => state === 'unavailable' && missing.length === 0)) return view;
  await waitFor(client.clock, TRANSFER_WAIT);
  return client.viewIfSharded();
}

/** @internal What the `status` of a command line shows of all shards. Undefined if the service has none. */
export async function shardsStatus(
  options: DirectoryClientOptions & { readonly group: string },
  table: (rows: string[][]) => string,
): Promise<ShardsStatus | undefined> {
  const client = new AdminClient(forwarded(options));
  const view = await settledView(client).finally(() => client.close());
  if (view === undefined) return undefined;
  const health = healthOf(view);
  const findings = findingsOf(view, health, view.stalled);
  const { map } = health;
  return {
    addresses: addressesOf(map, options.group),
    lines: serviceLines(map, health, table, findings.problems),
    problems: linesOf(findings.problems.filter(failsStatus)),
    findings,
    health,
  };
}
