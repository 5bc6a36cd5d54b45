import type { AppHost, AppVersions } from '@lolraft/raft-core';
import type { CallsMachine } from './call-log.js';
import { classVersionOf, historyOf } from '../machine/versions.js';
import { describeMembers } from '../group/members.js';

function oldestInCode({ latest }: CallsMachine): number {
  return classVersionOf(latest)?.version ?? (historyOf(latest)[0] ?? latest).app.version;
}

/** The versions that this node needs. What it cannot know counts as needed. */
export function versionsInUse(machine: CallsMachine, host: AppHost | undefined): AppVersions {
  const { firstVersion = oldestInCode(machine), usedUntil } = machine.calls;
  const replaysAfter = host?.logStatus?.().replaysAfter ?? 0;
  const inForce = machine.meta.manifest?.version ?? firstVersion;
  const replayed = [...usedUntil].flatMap(([version, index]) => (index > replaysAfter ? version : []));
  return { inForce, oldestNeeded: Math.min(replaysAfter === 0 ? firstVersion : inForce, ...replayed) };
}

/** The oldest version that any member needs. One that does not say may need all. */
export async function oldestVersionNeeded(machine: CallsMachine, host: AppHost): Promise<number> {
  const members = await describeMembers(host);
  const own = versionsInUse(machine, host).oldestNeeded;
  return Math.min(own, ...members.map(([, code]) => code?.oldestNeeded ?? oldestInCode(machine)));
}
