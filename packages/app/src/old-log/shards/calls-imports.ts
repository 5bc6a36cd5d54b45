import type { AppHost } from '@lolraft/raft-core';
import { complete, waitFor } from '@lolraft/raft-core/internal';
import type { Version } from '../../define-app.js';
import { errorMessage, versionPending } from '../../errors.js';
import { describeMembers } from '../../group/members.js';
import { TaskDraft } from '../../machine/task-draft.js';
import { type Task, type Tasks, TIMERS } from '../../machine/tasks.js';
import { rulesFor } from '../../machine/versions.js';
import { type Manifest, missingFrom } from '../../manifest.js';
import { adoptClocks, type ImportTimes } from '../../shards/imports.js';
import type { Piece } from '../../shards/pieces.js';
import type { StoredState } from '../../state/stored-state.js';
import type { CallsMachine } from '../call-log.js';
import type { CallsRunner } from './calls-runner.js';
import { shiftPackedExpiry, tasksWith } from './newer-keys.js';

/** Milliseconds between polls of the code descriptions of a new group's members. */
const POLL_INTERVAL = 50;
/** Milliseconds for which a new group waits for members that do not respond. They may not have started it yet. */
const MEMBER_GRACE = 5_000;

interface CallsImportsDeps {
  readonly machine: CallsMachine;
  readonly runner: CallsRunner;
  readonly handles: (task: Task) => boolean;
  /** @throws {AppError} until this node leads, and has applied the entries of earlier terms. */
  readonly checkLeads: () => void;
}

/**
 * Moves pieces between groups that log calls. A piece of an older version is migrated at its import, which must never
 * fail, and must not stop a member with old code. So the leader tries that first. A move repeats a refused piece.
 */
export class CallsImports {
  readonly #deps: CallsImportsDeps;
  readonly #machine: CallsMachine;
  /** While the group has no version: the code of its members, by their ids. */
  #members: (readonly [string, Manifest | undefined])[] | undefined;
  #hasNewerSource = false;

  constructor(deps: CallsImportsDeps) {
    this.#deps = deps;
    this.#machine = deps.machine;
  }

  /**
   * Resolves when the leader may begin its work, or the term has ended. A new group gets its version from its first
   * piece. The leader's code may be newer than the version of all other groups, so the leader must not set it.
   * It also waits for the last piece, unless the source has a newer version by then: after a migration of the first
   * pieces, one whose migration fails could never arrive.
   * @param isEmpty whether the group serves no keys.
   */
  async awaitPieces(host: AppHost, signal: AbortSignal, isEmpty: () => boolean): Promise<void> {
    const waitsUntil = host.clock.now() + MEMBER_GRACE;
    this.#members = undefined;
    const leads = (): boolean => !signal.aborted;
    while (leads() && isEmpty() && this.#awaitsPieces) {
      const members = await describeMembers(host);
      const counted = host.clock.now() < waitsUntil ? members : members.filter(([, code]) => code !== undefined);
      if (leads()) this.#members = counted;
      await waitFor(host.clock, POLL_INTERVAL, signal);
    }
  }

  get #awaitsPieces(): boolean {
    const { rules, latest, meta } = this.#machine;
    return rules === undefined || (rules !== latest && meta.pausedFor === undefined && !this.#hasNewerSource);
  }

  /**
   * At the leader: checks a piece before it enters the log.
   * @param source the version of the piece.
   * @throws {AppError} `VERSION_PENDING` or `WRONG_CODE`
   */
  check(source: Manifest, read: () => Piece): void {
    const { latest, meta } = this.#machine;
    const { manifest, pausedFor } = meta;
    const what = `keys of version ${source.version} of ${source.name}`;
    if (manifest !== undefined && !covers(manifest, source)) {
      this.#hasNewerSource = true;
      throw versionPending(`${what} wait until all members of their new group run that code`);
    }
    if (manifest === undefined) this.#checkMembers(source, what);
    rulesFor(this.#machine.code, source);
    this.#deps.checkLeads();
    if (manifest !== undefined && source.version === latest.app.version) return;
    // The version in force must be the same when the piece is applied. Only an upgrade after a pause changes it.
    if (pausedFor !== undefined) throw versionPending(`${what} wait for the migration of their new group`);
    if (manifest === undefined) return;
    try {
      this.#migrated(read(), true);
    } catch (error) {
      throw versionPending(`${what} cannot migrate to version ${manifest.version}: ${errorMessage(error)}`);
    }
  }

  #checkMembers(source: Manifest, what: string): void {
    const waiting = this.#members?.filter(([, code]) => code === undefined || !covers(code, source));
    if (waiting?.length === 0) return;
    const names = waiting?.map(([id]) => id).join(', ') ?? 'all members';
    throw versionPending(`${what} wait until their new group runs that code on ${names}`);
  }

  /** Adds the rows and tasks of a piece whose source has this manifest. */
  add(piece: Piece, manifest: Manifest, times: ImportTimes | undefined): void {
    const machine = this.#machine;
    const { unused, mayRaise, inputKeys } = piece.header;
    if (machine.meta.manifest === undefined) {
      // The group may have begun to create an initial state, which this move has interrupted.
      machine.meta = { ...machine.meta, unused, mayRaise, inputKeys, base: undefined, attempts: undefined };
      machine.calls.initialize(manifest);
    }
    // `check` admits a newer piece only if another piece, which has since set the version, was in flight.
    else if (machine.meta.manifest.version < manifest.version) machine.calls.upgradeTo(manifest);
    const { state, tasks } = this.#migrated(piece, false);
    for (const [name, tree] of state.tables) machine.state.tables.get(name)?.setPairs(tree.toArray());
    const shift = adoptClocks(machine, piece.header, times);
    for (const task of tasks.byId.values()) {
      machine.tasks.put(shiftPackedExpiry(task, shift), false);
      if (task.kind === 'timer') machine.calls.use(task.name);
    }
    const { meta } = machine;
    machine.meta = {
      ...meta,
      inputKeys: inputKeys === 'used' ? inputKeys : meta.inputKeys,
      // The leader's trial of a migration has not seen these rows, so the upgrade must begin again.
      pausedFor: undefined,
      pause: undefined,
    };
  }

  /** Restarts the upgrade after keys have left. The keys that failed it may be gone, and newer keys must not wait. */
  deleted(): void {
    const machine = this.#machine;
    if (machine.tasks.newerKeys.size > 0)
      machine.meta = { ...machine.meta, upgradeFailure: undefined, pausedFor: undefined, pause: undefined };
  }

  /** Migrates a piece to the rules in force. @throws whatever a migration throws, and in a trial if a task is unfit. */
  #migrated(piece: Piece, isTrial: boolean): { readonly state: StoredState; readonly tasks: Tasks } {
    const { meta } = this.#machine;
    const { runner, handles } = this.#deps;
    const rules = this.#machine.rules as Version;
    const old = rulesFor(this.#machine.code, piece.header.manifest as Manifest, piece.header.unused).app;
    const draft = new TaskDraft(tasksWith(piece.tasks));
    const state = runner.withoutPromises(isTrial, () =>
      runner.guard(() => complete(runner.migrate(rules, old.version, piece.state, draft))),
    );
    if (isTrial) draft.check(rules.app, old, handles);
    draft.commit();
    for (const { name } of isTrial ? draft.tasks.inOrder(TIMERS) : [])
      if (meta.manifest?.commands.includes(name) !== true) throw new Error(`timers wait for the command ${name}`);
    return { state, tasks: draft.tasks };
  }
}

/** Whether `newer` is a later version, or the same one with at least the same commands. */
function covers(newer: Manifest, older: Manifest): boolean {
  if (newer.version !== older.version) return newer.version > older.version;
  return missingFrom(newer.commands, older.commands).length === 0;
}
