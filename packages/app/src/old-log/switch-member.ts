// Each node's part in the end of a log of calls. The rules are in switch.ts.
import { AppError, type AppHost, RaftError } from '@lolraft/raft-core';
import { backoff, hostOfReplica, type LogSwitch, waitFor } from '@lolraft/raft-core/internal';
import { errorStack } from '../errors.js';
import type { MemberWatch } from '../group/member-watch.js';
import { ONE_ENGINE_SINCE } from '../machine/messages.js';
import type { AppReport } from '../status.js';
import type { CallsMachine } from './call-log.js';
import { editedInReplay, editedText } from './edited-commands.js';
import { NewLimits, type NewLimitsDeps } from './new-limits.js';
import {
  byReason,
  decodeSwitchMessage,
  encodeSwitchMessage,
  type Readiness,
  reasonsOf,
  type SwitchRequest,
  type SwitchResponse,
} from './switch-messages.js';
import { conflictAfterSwitch } from './switch-result.js';

export interface SwitchMemberDeps extends NewLimitsDeps {
  readonly machine: CallsMachine;
  readonly members: MemberWatch;
}

/** Milliseconds before another attempt to save the backup, or to drop the log. */
const BACKOFF = { min: 1_000, max: 60_000 };
/** The maximum number of log lines about obstacles. */
const MAX_LINES = 100;

/** By log function, which the groups of a host may share: the obstacles that were logged to it. */
const logged = new WeakMap<object, Set<string>>();

export class SwitchMember {
  readonly #deps: SwitchMemberDeps;
  readonly #limits: NewLimits;
  #host: AppHost | undefined;
  #isSaving = false;
  #backupFailure: { readonly text: string; readonly count: number; readonly retryAt: number } | undefined;
  #dropsLog = false;

  constructor(deps: SwitchMemberDeps) {
    this.#deps = deps;
    this.#limits = new NewLimits(deps);
    this.#setMeter();
  }

  attach(host: AppHost): void {
    const { logSwitch } = (this.#host = host);
    logSwitch?.onRequest((bytes) =>
      encodeSwitchMessage(this.#respond(host, logSwitch, decodeSwitchMessage<SwitchRequest>(bytes) ?? {})),
    );
  }

  /** Whether this node has a log of calls, or a class app, that it means to end. */
  get #isPending(): boolean {
    const { mode, code } = this.#deps.machine;
    return mode !== 'changes' && code.keepsCalls !== true;
  }

  get #snapshotIndex(): number {
    return this.#host?.logStatus?.().snapshotIndex ?? Infinity;
  }

  /** The warning about replayed, edited commands: see edited-commands.ts. A database stores results at once. */
  get needsReplay(): string | undefined {
    const { machine } = this.#deps;
    const edited = this.#isPending && !machine.usesEngine ? editedInReplay(machine, this.#snapshotIndex) : [];
    return edited.length > 0 ? editedText(edited) : undefined;
  }

  /** What is wrong with this build, and the limits that this node has found exceeded in any of its groups. */
  obstacles(): string[] {
    if (!this.#isPending) return [];
    const problems = [conflictAfterSwitch(this.#deps.machine), this.needsReplay].flatMap((text) => text ?? []);
    return [...problems, ...this.#limits.obstacles()];
  }

  describe(): Omit<Readiness, 'version'> {
    if (this.#deps.machine.code.keepsCalls === true) return {};
    if (!this.#isPending) return { endsCalls: true };
    const backupProblem = this.#backupFailure?.text ?? (this.#isSaving ? 'saves its backup' : undefined);
    return { endsCalls: true, obstacles: this.obstacles(), backupProblem };
  }

  /** See `AppStatus.switchWaitsFor`. @param isBrief leaves the obstacles of each other member to that member. */
  waitsFor(isBrief = false): string[] | undefined {
    if (!this.#isPending) return undefined;
    const { machine, members } = this.#deps;
    const { version } = machine.latest.manifest;
    const self = this.#host && hostOfReplica(this.#host.node);
    const ids = this.#host?.members?.().map(({ id }) => hostOfReplica(id)) ?? [];
    const reasons = ids.map((id) => {
      let member: Readiness | undefined = id === self ? { version, ...this.describe() } : members.descriptions.get(id);
      if (isBrief && id !== self && member?.obstacles?.[0] !== undefined)
        member = { ...member, obstacles: ['has an obstacle, which its own status names'] };
      return [id, [...reasonsOf(member, version), ...[member?.backupProblem ?? []].flat()]] as const;
    });
    const isMigrated = machine.meta.manifest?.version === version;
    return [...byReason(reasons), ...(isMigrated ? [] : [`the migration to version ${version}`])];
  }

  /** The switch's part of the report for operators, in any mode. */
  report(): Pick<AppReport, 'switchProblem'> {
    const switchProblem = this.#problem();
    return switchProblem === undefined ? {} : { switchProblem };
  }

  #problem(): string | undefined {
    if ((this.#deps.machine.meta.callsEndedAt ?? 0) > this.#snapshotIndex)
      return 'the log of calls from before 0.5.0 has ended, but no snapshot has its state yet: deploy no change until then';
    const reasons = this.waitsFor(true);
    const text = 'the log of calls from before 0.5.0 has not ended';
    return reasons && (reasons.length === 0 ? `${text} yet` : `${text}, and waits for ${reasons.join('; ')}`);
  }

  /** Call after each poll of the members, and when the state has another manifest. */
  update(): void {
    const { machine, log } = this.#deps;
    const [host, index] = [this.#host, machine.meta.callsEndedAt];
    this.#setMeter();
    this.#logObstacles();
    if (host?.logSwitch === undefined || index === undefined || this.#dropsLog) return;
    this.#dropsLog = true;
    this.#dropLog(host, host.logSwitch, index).catch((error: unknown) =>
      log(`this node keeps its log of calls, which edited code must not replay: ${errorStack(error)}`),
    );
  }

  /** Measures calls while a switch may follow. A state without a manifest may yet prove to have a log of calls. */
  #setMeter(): void {
    const { code, meta, runner } = this.#deps.machine;
    runner.meter = code.keepsCalls === true || meta.manifest?.replicate === 'changes' ? undefined : this.#limits;
  }

  #logObstacles(): void {
    const { log } = this.#deps;
    for (const obstacle of this.obstacles()) {
      const known = logged.get(log) ?? new Set<string>();
      if (known.has(obstacle) || known.size >= MAX_LINES) continue;
      logged.set(log, known.add(obstacle));
      log(`the log of calls cannot end, because ${obstacle}`);
    }
  }

  #respond(host: AppHost, logSwitch: LogSwitch, { backupFrom, pause }: SwitchRequest): SwitchResponse {
    const { calls, latest, usesEngine } = this.#deps.machine;
    const hasBackup = backupFrom !== undefined && logSwitch.hasBackup(backupFrom);
    if (backupFrom !== undefined && !hasBackup) void this.#saveBackup(host, logSwitch, backupFrom);
    this.#logObstacles();
    // The digest lacks the rows of a database, so the comparison of replicas must have seen those.
    const { isOn, hasAlarm, hasAgreed, firstUnreported } = logSwitch.comparison();
    const comparesRows = usesEngine && isOn;
    const isCompared = pause !== undefined && (!comparesRows || firstUnreported > pause);
    return {
      version: latest.manifest.version,
      ...this.describe(),
      hasBackup,
      hasBackupFailed: this.#backupFailure !== undefined,
      hasAlarm,
      needsScan: comparesRows && !hasAgreed,
      digest: isCompared && calls.lastPause?.index === pause ? calls.lastPause.digest : undefined,
    };
  }

  /** Saves this member's backup for 0.4.0. It records a failure, and never rejects. */
  async #saveBackup({ clock, signal }: AppHost, logSwitch: LogSwitch, from: number): Promise<void> {
    const { machine, log } = this.#deps;
    if (this.#isSaving || clock.now() < (this.#backupFailure?.retryAt ?? -Infinity)) return;
    this.#isSaving = true;
    try {
      const isReadable = (): boolean => machine.mode === 'calls' && machine.meta.pausedFor === undefined;
      const location = await logSwitch.saveBackup({ from, clusterVersion: ONE_ENGINE_SINCE - 1, isReadable });
      if (location === undefined) return;
      this.#backupFailure = undefined;
      log(
        `before its log of calls ends, this node has saved a backup that lol 0.4.0 can restore: ${location}. ` +
          'Once you need no way back, delete it by hand, or on all nodes with "raftctl compact"',
      );
    } catch (error) {
      if (signal.aborted) return;
      // The error of an app may quote its data.
      const cause = error instanceof RaftError && !(error instanceof AppError) ? error.message : 'read its log';
      const count = (this.#backupFailure?.count ?? 0) + 1;
      if (count === 1)
        log(`the log of calls cannot end, because this node cannot save its backup: ${errorStack(error)}`);
      const retryAt = clock.now() + backoff(BACKOFF, count);
      this.#backupFailure = { text: `cannot save its backup: ${cause}`, count, retryAt };
    } finally {
      this.#isSaving = false;
    }
  }

  async #dropLog({ clock, signal }: AppHost, logSwitch: LogSwitch, index: number): Promise<void> {
    // The first wait lets the batch with the switch end.
    for (let attempt = 0; ; attempt++) {
      await waitFor(clock, attempt === 0 ? 0 : backoff(BACKOFF, attempt), signal);
      try {
        if (signal.aborted || (await logSwitch.dropLog(index))) return;
      } catch (error) {
        // The node reports a failed snapshot itself, and also a replica that differs.
        if (!(error instanceof RaftError)) throw error;
      }
    }
  }
}
