import type { AppError, MaybePromise } from '@lolraft/raft-core';
import type { DeclaredApp } from '../declaration.js';
import { migrating, unknownFunction, VERSION_PENDING, versionPending } from '../errors.js';
import type { FirstEntry } from '../group/entries.js';
import type { Leader } from '../group/leader.js';
import type { Mode, ModeDeps } from '../group/mode.js';
import type { QueryOptions } from '../group/queries.js';
import type { InitialState, Operation, Request } from '../machine/messages.js';
import type { Task } from '../machine/tasks.js';
import { changedCommands, type Manifest } from '../manifest.js';
import type { CallsMachine } from './call-log.js';
import { encodeInitialState } from './initial-state.js';
import { SwitchMember, type SwitchMemberDeps } from './switch-member.js';
import { Upgrader, warnOfOtherMigration } from './upgrade.js';

interface CallsDeps extends ModeDeps<CallsMachine>, SwitchMemberDeps {
  readonly workers: { readonly handles: (task: Task) => boolean };
  /** The start of this replica, in milliseconds since 1970. */
  readonly startedAt: number;
}

/** A log of calls: each node runs each command, with the code of the version in force. */
export class CallsMode implements Mode {
  readonly mayRun = true;
  readonly upgrader = new Upgrader();
  readonly switch: SwitchMember;
  readonly #deps: CallsDeps;
  #initialState: InitialState | null | undefined;
  #hasCheckedSource = false;

  constructor(deps: CallsDeps) {
    this.#deps = deps;
    deps.machine.calls.startedAt = deps.startedAt;
    this.switch = new SwitchMember(deps);
  }

  get wantsSplit(): boolean {
    return this.#deps.machine.calls.wantsSplit;
  }

  /** The version that handles a request. */
  get #app(): DeclaredApp {
    const { rules, latest } = this.#deps.machine;
    return (rules ?? latest).app;
  }

  prepare(request: Request, input: string): Uint8Array {
    const { machine, entries } = this.#deps;
    if (request.type !== 'call') return entries.ofTask(request);
    const { manifest = machine.latest.manifest, pausedFor } = machine.meta;
    // The Raft client retries the write within its session, and so learns the result of an earlier attempt.
    if (pausedFor !== undefined) throw migrating(pausedFor, { retryable: true });
    // A new cluster of an app with `classApp` passes through a log of calls, in which no data may begin.
    if (machine.calls.isUnused && machine.code.keepsCalls !== true)
      throw versionPending(`${manifest.name} takes commands once it logs changes`, { retryable: true });
    const { name } = request;
    const app = this.#app;
    return entries.ofCall(request, input, app, () => {
      checkCallerVersion(request, app);
      if (manifest.commands.includes(name) && Object.hasOwn(app.commands, name))
        return entries.checkedInput(app, request, input);
      if (request.version < app.version) throw lackedFunction('command', request, app);
      return undefined;
    });
  }

  query(request: Request, input: string, options: QueryOptions): MaybePromise<string> {
    const app = this.#app;
    checkCallerVersion(request, app);
    if (!Object.hasOwn(app.queries, request.name)) throw lackedFunction('query', request, app);
    return this.#deps.queries.run(app, request, input, options);
  }

  firstEntry(): FirstEntry | undefined {
    const { rules, latest } = this.#deps.machine;
    if (rules !== undefined) return undefined;
    if (this.#initialState === undefined) this.#initialState = encodeInitialState(latest.app);
    return { init: latest.manifest, state: this.#initialState, plansInputKeys: true };
  }

  /** A `settle` entry waits during a migration that has read the tasks, which would otherwise have to begin again. */
  delays({ type }: Operation): boolean {
    return type === 'settle' && this.#deps.machine.calls.migratesTasks;
  }

  mayHaveRun({ appCode }: AppError): boolean {
    return appCode === VERSION_PENDING;
  }

  status(): ReturnType<Mode['status']> {
    const { meta, latest } = this.#deps.machine;
    const switchWaitsFor = this.switch.waitsFor();
    return {
      version: meta.manifest?.version ?? latest.app.version,
      // After a rollback of the code, the failure stays in the state.
      upgradeError: meta.manifest?.version === latest.app.version ? undefined : meta.upgradeFailure?.error,
      ...(switchWaitsFor && { switchWaitsFor }),
    };
  }

  commands(): readonly string[] {
    return this.#deps.machine.meta.manifest?.commands ?? Object.keys(this.#app.commands).sort();
  }

  applied(): void {
    this.#warnOfOtherSource();
  }

  lead(leader: Leader): Promise<void> {
    const { machine, workers } = this.#deps;
    return this.upgrader.run({ ...leader, machine, workers });
  }

  /**
   * Warns once per start if the code differs from the recorded source. A replay may pass through older source hashes,
   * so only an entry from after the start counts.
   */
  #warnOfOtherSource(): void {
    const { machine, log, startedAt } = this.#deps;
    const { meta, rules } = machine;
    if (this.#hasCheckedSource || rules === undefined || meta.now < startedAt) return;
    this.#hasCheckedSource = true;
    warnOfOtherMigration(meta.manifest as Manifest, rules, log);
    const changed = changedCommands(meta.manifest as Manifest, rules.manifest);
    if (changed.length > 0)
      log(
        `this node runs version ${rules.app.version} with another source text of ${changed.join(', ')} ` +
          'than the cluster has recorded. If a command behaves differently, start the unchanged program again: ' +
          'the nodes would differ',
      );
  }
}

/** See `waitForVersion` of `defineApp`. */
function checkCallerVersion({ waits, version }: Request, app: DeclaredApp): void {
  if (waits === true && version > app.version)
    throw versionPending(
      `version ${app.version} of ${app.name} is in force, and the caller waits for version ${version}: ` +
        'deploy it to all members',
    );
}

function lackedFunction(kind: 'command' | 'query', { name, version }: Request, app: DeclaredApp): AppError {
  const code = `version ${app.version} of ${app.name}`;
  if (version < app.version) return unknownFunction(kind, name, code);
  return versionPending(
    `the cluster runs ${code}, which has no ${kind} ${name.slice(0, 128)}: deploy the client's version to all members`,
  );
}
