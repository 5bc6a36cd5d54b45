// The end of a log of calls.
import { RaftError } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { type Leader, writeEntry } from '../group/leader.js';
import { describeMembers } from '../group/members.js';
import { ONE_ENGINE_SINCE } from '../machine/messages.js';
import { changedFields, type Manifest } from '../manifest.js';
import { hasDatabase } from '../state/database.js';
import type { CallsMachine } from './call-log.js';

/** Milliseconds between two attempts. */
const POLL_INTERVAL = 500;

/** Ends the log of calls, or waits a moment. Call it while the leader's version is in force. */
export async function endCalls(leader: Leader & { readonly machine: CallsMachine }): Promise<void> {
  const { machine, host, log, signal } = leader;
  const { code } = machine;
  const logged = code.previous;
  const { version } = logged.manifest;
  // A member with a higher version waits for its migration, which could never run afterwards.
  const members = await describeMembers(host);
  const areReady = members.every(([, member]) => member?.endsCalls === true && member.version === version);
  if (!areReady || !machine.calls.mayEnd || !(await raiseVersion(leader))) {
    await waitFor(host.clock, POLL_INTERVAL, signal);
    return;
  }
  const target: Manifest = {
    ...logged.manifest,
    version: version + 1,
    replicate: 'changes',
    lastVersion: code.lastVersion,
  };
  // A log of calls has run the SQL of its schema, and no named migration in memory.
  const { app } = changedFields(logged.manifest, code.manifest).length === 0 ? code : logged;
  const migrations = hasDatabase(app) ? app.state.database.migrations : [];
  if ((await writeEntry(leader, { type: 'beginChanges', target, migrations })) && machine.mode === 'changes')
    log(`${target.name} logs changes from now on`);
}

async function raiseVersion({ host }: Leader): Promise<boolean> {
  if ((host.logStatus?.().clusterVersion ?? Infinity) >= ONE_ENGINE_SINCE) return true;
  try {
    await host.raiseClusterVersion?.(ONE_ENGINE_SINCE);
    return true;
  } catch (error) {
    // A member has just left, or the members are changing.
    if (error instanceof RaftError) return false;
    throw error;
  }
}
