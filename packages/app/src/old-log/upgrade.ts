import { backoff, TimeSlicer, complete, type Stepwise, waitFor } from '@lolraft/raft-core/internal';
import { errorMessage, errorStack } from '../errors.js';
import type { UpgradeFailure } from '../machine/messages.js';
import type { Version } from '../define-app.js';
import { isSameCode, type Manifest } from '../manifest.js';
import { type Leader as GroupLeader, writeEntry } from '../group/leader.js';
import type { Task } from '../machine/tasks.js';
import type { CallsMachine } from './call-log.js';
import { describeMembers, type Member } from '../group/members.js';
import { endCalls } from './switch.js';

/** Milliseconds between polls of the members' code descriptions. */
const POLL_INTERVAL = 250;
/** Milliseconds before a failed migration is tried again. Each attempt pauses commands, so the wait doubles. */
const BACKOFF = { min: 60_000, max: 3_600_000 };
/** Milliseconds for which a pause waits for a member that does not respond, beyond the time of a migration. */
const MEMBER_GRACE = 2_000;
/** The maximum number of trials in one pause. Each member needs at most one, unless its process crashes. */
const MAX_TRIALS = 9;
/** The maximum number of log lines per term about members that the upgrade waits for. */
const MAX_LINES = 100;

export interface Leader extends GroupLeader {
  readonly machine: CallsMachine;
  readonly workers: { readonly handles: (task: Task) => boolean };
}

/** On shards: what the map of shards says of the end of the log of calls. */
export interface ServiceVersion {
  /** The version beyond which no group migrates. 0 until this host has read the map, Infinity while that has none. */
  readonly version: number;
  /** Whether the version never changes, so that the groups which have reached it end their logs of calls. */
  readonly isFinal: boolean;
}

type TrialDeps = Pick<Leader, 'machine' | 'log'> & Partial<Pick<Leader, 'workers'>>;

interface MigrationError {
  readonly message: string;
  readonly isOfTasks?: boolean;
}

/** The result of a migration on a copy of the state. */
interface Trial {
  /** The index of the entry that began the pause. The state does not change during a pause. */
  readonly pause: number | undefined;
  readonly error: MigrationError | undefined;
  readonly milliseconds: number;
}

/**
 * Puts the version of the leader's code in force, once all members run it. One instance serves all terms of a node.
 *
 * An `upgrade` entry must never fail: a later release with a corrected `migrate` would replay it with another result.
 * So the leader first pauses commands by an entry, and tries the migration on a copy. A `migrate` that blocks may cost
 * the leader its term. The pause is in the log, and each node remembers its trial, so a later leader can end it.
 */
export class Upgrader {
  /** The version of the service, if the group is one of its shards. */
  service: (() => ServiceVersion) | undefined;
  #trial: Trial | undefined;
  /** The code of a class app cannot read a pause in the log. So its migration is tried before the pause too. */
  #hasClassPassed = false;
  #classFailure: UpgradeFailure | undefined;

  /** Why the last migration of a class app has failed on this node. */
  get classError(): string | undefined {
    return this.#classFailure?.error;
  }

  /** Upgrades the log of calls, and ends it. Resolves when that log or the term has ended. */
  async run(leader: Leader): Promise<void> {
    const { machine, host, log, signal } = leader;
    const target = machine.latest.manifest;
    const logsCalls = (): boolean => machine.mode !== 'changes';
    if (machine.mode === 'calls' && machine.rules === undefined) await writeEntry(leader, { type: 'init' });
    const logged = new Set<string>();
    while (!signal.aborted && logsCalls()) {
      const { manifest, pausedFor, upgradeFailure } = machine.meta;
      const { version: allowed, isFinal } = this.service?.() ?? { version: target.version, isFinal: true };
      if (pausedFor !== undefined) {
        const isOwn = isSameCode(pausedFor, target) && target.version <= allowed;
        await (isOwn ? this.#endPause(leader) : writeEntry(leader, { type: 'resume' }));
        continue;
      }
      if (manifest?.version === target.version) {
        if (machine.code.keepsCalls === true) return;
        await (isFinal && allowed === target.version ? endCalls(leader) : waitFor(host.clock, POLL_INTERVAL, signal));
        continue;
      }
      if (target.version > allowed) {
        const line =
          `the data has version ${allowed} for good, and this build has version ${target.version}: ` +
          `write version: ${allowed}, and change data by a named migration (docs/deploying.md)`;
        if (isFinal && !logged.has(line)) log(line);
        if (isFinal) logged.add(line);
        await waitFor(host.clock, POLL_INTERVAL, signal);
        continue;
      }
      const members = await describeMembers(host);
      const failure = upgradeFailure ?? this.#classFailure;
      const awaited = awaitedMembers(members, target, failure);
      if (awaited.length > 0 || (failure !== undefined && !mayRetry(failure, members, leader.clock.date()))) {
        // A member that restarts is absent for a moment, so each line is logged once.
        const line = `version ${target.version} of ${target.name} waits for ${awaited.join(', ')}`;
        if (awaited.length > 0 && !logged.has(line) && logged.size < MAX_LINES) {
          logged.add(line);
          log(line);
        }
        await waitFor(host.clock, POLL_INTERVAL, signal);
      } else await this.#pause(leader, members);
    }
  }

  async #pause(leader: Leader, members: readonly Member[]): Promise<void> {
    if (leader.machine.mode === 'class' && !this.#hasClassPassed) {
      if (!leader.machine.calls.hasClassData)
        leader.log(
          'this cluster has no data of the class app, so it begins empty. If the class has data, ' +
            'stop the nodes, and start them with its cluster and folder',
        );
      const error = await inSlices(leader, trialOf(leader));
      if (leader.host.signal.aborted || leader.machine.meta.pause !== undefined) return;
      this.#classFailure = error === undefined ? undefined : newFailure(leader, error, members, this.#classFailure);
      this.#hasClassPassed = error === undefined;
      if (error !== undefined) return;
    }
    await writeEntry(leader, { type: 'pause', target: leader.machine.latest.manifest });
  }

  /** Ends a pause for the leader's own code, either by upgrading or by resuming the old version. */
  async #endPause(leader: Leader): Promise<void> {
    const { machine, host, log, signal } = leader;
    const target = machine.latest.manifest;
    const trial = await this.#runTrial(leader);
    if (trial === undefined || signal.aborted) return;
    const isBusy = ([, code]: Member): boolean => code === undefined;
    // Members may have rolled back since the pause began, or may be busy with their own trial.
    const deadline = host.clock.now() + MEMBER_GRACE + 3 * trial.milliseconds;
    let members = await describeMembers(host);
    while (members.some(isBusy) && host.clock.now() < deadline && !leader.signal.aborted) {
      await waitFor(host.clock, POLL_INTERVAL, signal);
      members = await describeMembers(host);
    }
    if (leader.signal.aborted || machine.meta.pausedFor === undefined) return;
    if (trial.error !== undefined) {
      this.#hasClassPassed = false;
      const failure = newFailure(leader, trial.error, members, machine.meta.upgradeFailure ?? this.#classFailure);
      if (machine.mode === 'class') this.#classFailure = failure;
      await writeEntry(leader, { type: 'resume', failure });
    } else if (awaitedMembers(members, target, undefined).length > 0) await writeEntry(leader, { type: 'resume' });
    // On shards, keys that arrive end the pause, and the entry has no effect.
    else if ((await writeEntry(leader, { type: 'upgrade', target })) && machine.rules === machine.latest)
      log(`version ${target.version} of ${target.name} is in force`);
  }

  /** Tries the migration. Undefined if the term has ended before the trial began, or the pause before its end. */
  async #runTrial(leader: Leader): Promise<Trial | undefined> {
    const { machine, host } = leader;
    if (this.#trial !== undefined && this.#trial.pause === machine.meta.pause?.index) return this.#trial;
    // If the migration crashes the process, this entry is the only record of the attempt.
    if (!(await writeEntry(leader, { type: 'trial' }))) return undefined;
    const { pause } = machine.meta;
    const startedAt = host.clock.now();
    const isOutOfTrials = (pause?.trials ?? 0) > MAX_TRIALS;
    const error = isOutOfTrials
      ? { message: `${MAX_TRIALS} attempts of migrate have ended their process` }
      : await inSlices(leader, trialOf(leader));
    if (host.signal.aborted || machine.meta.pause?.index !== pause?.index) return undefined;
    if (isOutOfTrials) leader.log(`the old version stays in force: ${error?.message ?? ''}`);
    this.#trial = { pause: pause?.index, error, milliseconds: host.clock.now() - startedAt };
    return this.#trial;
  }
}

/**
 * The members that keep `target` from being tried, each with the reason.
 *
 * After a failure, a member that has restarted may have a corrected `migrate`, on which the others would stop. So all
 * members must have restarted since, or none.
 */
function awaitedMembers(members: readonly Member[], target: Manifest, failure: UpgradeFailure | undefined): string[] {
  const hasRestarted = ([, code]: Member): boolean => failure?.starts?.includes(code?.start ?? '') === false;
  const isMixed = failure?.isOfTasks !== true && members.some(hasRestarted);
  return members.flatMap((member) => {
    const [id, code] = member;
    if (code === undefined) return `${id} (does not respond, differs, or runs no declared app)`;
    if (code.version !== target.version) return `${id} (runs version ${code.version})`;
    if (!isSameCode(code, target)) return `${id} (runs another build of version ${code.version})`;
    return isMixed && !hasRestarted(member) ? `${id} (has not restarted since the migration failed)` : [];
  });
}

function mayRetry({ starts, date, count }: UpgradeFailure, members: readonly Member[], now: number): boolean {
  const isNewCode = members.every(([, code]) => starts?.includes(code?.start ?? '') === false);
  return isNewCode || now >= date + backoff(BACKOFF, count);
}

function newFailure(
  { clock }: Leader,
  { message: error, isOfTasks }: MigrationError,
  members: readonly Member[],
  previous: UpgradeFailure | undefined,
): UpgradeFailure {
  const starts = members.flatMap(([, code]) => code?.start ?? []);
  return { error, date: clock.date(), count: (previous?.count ?? 0) + 1, starts, isOfTasks };
}

/** Code may drop a migration that has run. One that is added or changed afterwards does not run. */
export function warnOfOtherMigration(inForce: Manifest, code: Version, log: (line: string) => void): void {
  const hasMigration = code.migrate !== undefined || Object.keys(code.migrateRows).length > 0;
  if (hasMigration && inForce.sources.at(-1) !== code.manifest.sources.at(-1))
    log(
      `the migration to version ${inForce.version} has changed, but that version is already in force here, ` +
        'so it does not run again. If it gives other results now, correct the data in a new version',
    );
}

/** Runs `work` in time slices. Resolves with undefined as soon as the pause has ended, or the group has stopped. */
async function inSlices<T>(
  { machine, host }: Pick<Leader, 'machine' | 'host'>,
  work: Stepwise<T>,
): Promise<T | undefined> {
  const pause = machine.meta.pause?.index;
  const slicer = new TimeSlicer(host.clock);
  while (!host.signal.aborted && machine.meta.pause?.index === pause) {
    const step = work.next();
    if (step.done === true) return step.value;
    if (slicer.isDue()) await slicer.yield();
  }
  return undefined;
}

/** Tries the migration, and checks the waiting timers and effects. Logs a failure, and returns it. */
export function findMigrationError(deps: TrialDeps): MigrationError | undefined {
  return complete(trialOf(deps));
}

function* trialOf({ machine, log, workers }: TrialDeps): Stepwise<MigrationError | undefined> {
  const { latest, rules } = machine;
  let isOfTasks = false;
  try {
    const { draft } = yield* machine.calls.migrate(latest, true);
    isOfTasks = !draft.wasRead;
    draft.check(latest.app, rules?.app, workers?.handles);
    return undefined;
  } catch (error) {
    const { name, version } = latest.manifest;
    machine.runner.bugs?.ofWork('migration', `version ${version}`, error);
    log(`${name} cannot migrate to version ${version}, so the old version stays in force: ${errorStack(error)}`);
    return { message: errorMessage(error), isOfTasks };
  }
}
