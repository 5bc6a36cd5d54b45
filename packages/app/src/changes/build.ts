import { type AppError, type Clock, type RaftError, UnavailableError } from '@lolraft/raft-core';
import { versionPending } from '../errors.js';
import type { VersionRaise } from '../host/cluster-version.js';
import type { Machine } from '../machine/machine.js';
import { CHANGES_SINCE, type Request } from '../machine/messages.js';
import type { Meta } from '../machine/snapshot.js';
import { missingFrom } from '../manifest.js';
import { idsOf, splitIds } from './declared-migrations.js';
import { droppedBySchema, fieldOf } from './dropped-fields.js';
import { migrationsText, type Plan, planFor } from './plan.js';

/** A migration that has failed on this node. */
interface Failure {
  readonly message: string;
  /** The monotonic time from which it may be tried again. */
  readonly retryAt: number;
}

/** What this node's code may do with a state that has a log of changes. `Deploy` acts on it. */
export class Build {
  /** Whether this node leads. */
  leads = false;
  /** Whether it leads although it cannot serve, because no other voter can. */
  isStuck = false;
  failure: Failure | undefined;
  /** Called if a caller needs a command, a query or a field that this build lacks. */
  onNewerCaller: ((missing: string) => void) | undefined;
  readonly ids: string;
  readonly #ids: ReadonlySet<string>;
  readonly #machine: Machine;
  readonly #raise: VersionRaise;
  #cached: { readonly manifest: Meta['manifest']; readonly plan: Plan } | undefined;

  constructor(machine: Machine, raise: VersionRaise) {
    this.#machine = machine;
    this.#raise = raise;
    this.ids = idsOf(machine.latest.migrations ?? []);
    this.#ids = new Set(splitIds(this.ids));
  }

  /** Each migration gives the state another manifest. */
  get plan(): Plan {
    const { manifest } = this.#machine.meta;
    if (this.#cached === undefined || this.#cached.manifest !== manifest)
      this.#cached = { manifest, plan: planFor(this.#machine.latest, this.#machine) };
    return this.#cached.plan;
  }

  /** Rule 29: whether the code may read the state. New code never meets an old schema. */
  get fits(): boolean {
    if (!this.#machine.replicatesChanges) return true;
    const { pending, conflict } = this.plan;
    return this.#machine.meta.manifest !== undefined && pending.length === 0 && conflict === undefined;
  }

  get needsMigration(): boolean {
    const { replicatesChanges, meta } = this.#machine;
    return replicatesChanges && this.plan.conflict === undefined && (!this.fits || meta.fieldsMayDiffer === true);
  }

  /** Whether the code may run commands, timers and handlers, if this node leads. */
  get mayRun(): boolean {
    const { replicatesChanges, meta } = this.#machine;
    return !replicatesChanges || (this.fits && meta.fieldsMayDiffer !== true && !this.#raise.lacks(CHANGES_SINCE));
  }

  /** Why the code will not fit without a correction. It may quote the app's data. */
  get error(): string | undefined {
    return this.fits ? undefined : (this.failure?.message ?? this.plan.conflict);
  }

  /** Whether the code neither fits, nor may try to migrate now. */
  isBlocked(clock: Clock): boolean {
    if (this.fits && !this.needsMigration) return false;
    return this.plan.conflict !== undefined || clock.now() < (this.failure?.retryAt ?? -Infinity);
  }

  /** Why this node is not ready. It quotes no data. */
  get problem(): string | undefined {
    if (this.fits) return undefined;
    const { pending, conflict } = this.plan;
    const isNew = this.#machine.meta.manifest === undefined;
    const what = (singular: string, plural: string): string =>
      isNew ? `the creation of the initial state ${singular}` : migrationsText(pending, singular, plural);
    if (conflict !== undefined) return conflict;
    if (this.failure === undefined && isNew) return 'this node has not received the state yet';
    if (this.failure === undefined) return `${what('is', 'are')} pending`;
    return `${what('has', 'have')} failed: read the log of this node`;
  }

  /** The Raft client retries a write within its session, and so learns the result of an earlier attempt. */
  writeRefusal(): AppError | undefined {
    if (this.mayRun) return undefined;
    const version = `the app needs cluster version ${CHANGES_SINCE}: ${this.#raise.error ?? 'it is being raised'}`;
    const reason = this.#raise.lacks(CHANGES_SINCE) ? version : (this.problem ?? 'the app begins to log changes');
    return versionPending(this.error ?? reason, { retryable: !this.isStuck });
  }

  /** Another node may have fitting code, so only the leader makes a query wait. */
  queryRefusal(request: Request, input: string): RaftError | undefined {
    const reason = this.error ?? this.problem ?? this.lacks(request, 'query') ?? this.#queryLacks(request, input);
    if (reason === undefined) return undefined;
    const waits = this.leads && (this.fits || this.isStuck);
    return waits ? versionPending(reason) : new UnavailableError(reason, 'not_applied');
  }

  /** Rule 30: what this build lacks of the caller's. An older caller's unknown function is an error instead. */
  lacks(request: Request, kind: 'command' | 'query'): string | undefined {
    const { app } = this.#machine.latest;
    const { migrations = '', name } = request;
    const advice = 'finish its deploy, or roll the caller back';
    if (migrations !== this.ids)
      for (const id of splitIds(migrations))
        if (!this.#ids.has(id)) return `the caller's build has a migration that this node lacks: ${advice}`;
    if (Object.hasOwn(kind === 'command' ? app.commands : app.queries, name) || this.isOlder(request)) return undefined;
    this.onNewerCaller?.(name.slice(0, 128));
    return `the caller's build has the ${kind} ${name.slice(0, 128)}, which this node lacks: give both the same build`;
  }

  /** Rule 30: the fields that this build's schema has dropped, and that the caller's keeps. */
  lacksFields(request: Request, dropped: readonly string[]): string | undefined {
    if (dropped.length === 0 || this.isOlder(request)) return undefined;
    const { name, drops = [] } = request;
    const needed = missingFrom(drops, dropped);
    if (needed.length === 0) return undefined;
    const fields = [...new Set(needed.map(fieldOf))].join(', ').slice(0, 200);
    // The caller of a command runs its own schema only after this error.
    if (request.drops !== undefined) this.onNewerCaller?.(`${name} ${fields}`);
    return `this node's schema of ${name} would drop ${fields}, which the caller's keeps: give both the same build`;
  }

  /** Without a newer caller's filter, a query would give a wrong result. */
  #queryLacks(request: Request, input: string): string | undefined {
    return (
      request.drops && this.lacksFields(request, droppedBySchema(this.#machine.latest.app.input, request.name, input))
    );
  }

  /** Whether the caller is known to have an older build. Call it after `lacks`. */
  isOlder({ migrations }: Request): boolean {
    return migrations === undefined || migrations.length < this.ids.length;
  }
}
