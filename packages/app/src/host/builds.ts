import { type AppHost, waitFor } from '@lolraft/raft-core';
import { describeMembers } from './members.js';

/** Milliseconds between two polls of the members. */
const POLL_INTERVAL = 5_000;

/** Reports the members' builds of SQLite until the group stops, and logs each new mix. */
export async function watchBuilds(
  host: AppHost,
  report: (builds: Record<string, string>) => void,
  log: (line: string) => void,
): Promise<void> {
  let logged = '';
  while (!host.signal.aborted) {
    const members = await describeMembers(host);
    const builds = members.flatMap(([id, code]) => (code?.sqlite === undefined ? [] : [[id, code.sqlite] as const]));
    report(Object.fromEntries(builds));
    const mix = builds.map(([id, build]) => `${id} has ${build}`).join('; ');
    if (new Set(builds.map(([, build]) => build)).size > 1 && mix !== logged) {
      logged = mix;
      log(`the members run different builds of SQLite, which may compute different rows: ${mix}`);
    }
    await waitFor(host.clock, POLL_INTERVAL, host.signal);
  }
}
