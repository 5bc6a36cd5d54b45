import { waitFor } from '@lolraft/raft-core';
import { errorMessage, errorStack } from '../errors.js';
import { textOf } from '../machine/messages.js';
import { TIMERS } from '../machine/tasks.js';
import { isSameVersion, type Manifest } from '../manifest.js';
import { type Leader, writeEntry } from './leader.js';

/** Milliseconds between two rounds that ask the members for their code. */
const POLL_INTERVAL = 250;
/** Milliseconds before a failed migration is tried again. Each attempt pauses commands, so the wait doubles. */
const FIRST_RETRY = 5_000;
const LAST_RETRY = 600_000;
/** Lines about members that the upgrade waits for, in one term. */
const MAX_LINES = 100;

/**
 * Puts the version of the leader's code in force, once all members run it. One instance serves all terms of a node.
 *
 * An `upgrade` entry must never fail: a later release with a corrected `migrate` would replay it with another result.
 * So the leader first pauses commands by an entry, and tries the migration on a copy. The pause is in the log because
 * a long migration may cost the leader its term. The next leader then finds the same state.
 */
export class Upgrader {
  #hasClassPassed = false;

  /** Resolves when the leader's code is in force, or the term has ended. */
  async run(leader: Leader): Promise<void> {
    const { machine, host, log, signal } = leader;
    const target = machine.latest.manifest;
    if (machine.rules === undefined && machine.classApp === undefined) await writeEntry(leader, { type: 'init' });
    const logged = new Set<string>();
    let retryPause = FIRST_RETRY;
    while (!signal.aborted) {
      const { manifest, pausedFor } = machine.meta;
      const isPaused = pausedFor !== undefined && isSameVersion(pausedFor, target);
      if (pausedFor !== undefined && !isPaused) {
        await writeEntry(leader, { type: 'resume' });
        continue;
      }
      if (manifest !== undefined && isSameVersion(manifest, target) && manifest.source === target.source) return;
      const members = isPaused ? [] : await describeMembers(leader);
      const others = members.filter(([, code]) => code === undefined || !isSameVersion(code, target));
      const isSourceOnly = manifest !== undefined && isSameVersion(manifest, target);
      if (isSourceOnly && members.some(([, code]) => code?.source !== target.source)) {
        // Members may be built by different tools for good, so this is asked seldom.
        await waitFor(host.clock, FIRST_RETRY, signal);
      } else if (others.length > 0) {
        // A member that restarts is absent for a moment, so each line is logged once.
        const line = `version ${target.version} of ${target.name} waits for ${others.map(describeMember).join(', ')}`;
        if (!logged.has(line) && logged.size < MAX_LINES) {
          logged.add(line);
          log(line);
        }
        await waitFor(host.clock, POLL_INTERVAL, signal);
      } else if (manifest?.version === target.version) await this.#amend(leader, manifest);
      else if (!(await this.#migrate(leader))) {
        await waitFor(leader.clock, retryPause, signal);
        retryPause = Math.min(2 * retryPause, LAST_RETRY);
      }
    }
  }

  /** The same version has more commands, or another source text. */
  async #amend(leader: Leader, inForce: Manifest): Promise<void> {
    const target = leader.machine.latest.manifest;
    if (!(await writeEntry(leader, { type: 'upgrade', target }))) return;
    const added = target.commands.filter((name) => !inForce.commands.includes(name));
    leader.log(
      `the code of the commands of ${target.name} has changed, and its version is still ${target.version}` +
        (added.length > 0 ? `; these commands are new: ${added.join(', ')}` : '') +
        '. If an existing command behaves differently now, that needs a new version: a replay would give other results',
    );
  }

  /** Resolves with false if the migration has failed. */
  async #migrate(leader: Leader): Promise<boolean> {
    const { machine, log } = leader;
    const target = machine.latest.manifest;
    // The code of a class app cannot read a pause in the log, so a migration that fails should leave no entry.
    if (machine.classApp !== undefined && machine.meta.pausedFor === undefined && !this.#hasClassPassed) {
      if (findMigrationError(leader) !== undefined) return false;
      this.#hasClassPassed = true;
    }
    if (machine.meta.pausedFor === undefined && !(await writeEntry(leader, { type: 'pause', target }))) return true;
    const error = findMigrationError(leader);
    if (error !== undefined) {
      this.#hasClassPassed = false;
      await writeEntry(leader, { type: 'resume', error });
      return false;
    }
    // On shards, keys that arrive end the pause, and the entry has no effect.
    if ((await writeEntry(leader, { type: 'upgrade', target })) && machine.rules === machine.latest)
      log(`version ${target.version} of ${target.name} is in force`);
    return true;
  }
}

/** Tries the migration. If it fails, logs the error and returns its message. */
export function findMigrationError({ machine, log }: Pick<Leader, 'machine' | 'log'>): string | undefined {
  const { latest, tasks } = machine;
  try {
    const removed = machine.meta.manifest?.commands.filter((name) => !latest.manifest.commands.includes(name)) ?? [];
    for (const { name } of removed.length === 0 ? [] : tasks.inOrder(TIMERS))
      if (removed.includes(name)) throw new Error(`timers wait for the command ${name}: keep it until they have fired`);
    machine.tryMigration(latest);
    return undefined;
  } catch (error) {
    const { name, version } = latest.manifest;
    log(`${name} cannot migrate to version ${version}, so the old version stays in force: ${errorStack(error)}`);
    return errorMessage(error);
  }
}

type Member = readonly [id: string, code: Manifest | undefined];

export async function describeMembers({ host }: Pick<Leader, 'host'>): Promise<Member[]> {
  return [...(await host.describeMembers())].map(([id, bytes]) => [id, bytes && parseManifest(bytes)]);
}

/** Undefined for the description of another kind of app. */
function parseManifest(bytes: Uint8Array): Manifest | undefined {
  try {
    return (JSON.parse(textOf(bytes)) as Manifest | null) ?? undefined;
  } catch {
    return undefined;
  }
}

function describeMember([id, code]: Member): string {
  if (code === undefined) return `${id} (does not respond, or runs no declared app)`;
  return `${id} (runs other code, of version ${code.version})`;
}
