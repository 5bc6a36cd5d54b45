import type { RaftApp } from '@lolraft/raft-core';
import { versionPending } from '../errors.js';
import type { FirstEntry } from '../group/entries.js';
import type { Leader } from '../group/leader.js';
import type { Mode } from '../group/mode.js';
import type { AppReport } from '../status.js';
import type { CallsMachine } from './call-log.js';
import type { CallsMode } from './calls-mode.js';

/** The class app that precedes a declared one. It serves its own clients until an upgrade begins a log of calls. */
export class ClassMode implements Mode {
  readonly mayRun = false;
  readonly wantsSplit = false;
  readonly #machine: CallsMachine;
  readonly #next: CallsMode;

  /** @param next the mode that follows, whose upgrader also ends this one. */
  constructor(machine: CallsMachine, next: CallsMode) {
    this.#machine = machine;
    this.#next = next;
  }

  get rawApp(): RaftApp | undefined {
    return this.#machine.calls.classApp;
  }

  prepare(): never {
    this.#refuse();
  }

  query(): never {
    this.#refuse();
  }

  #refuse(): never {
    const { name } = this.#machine.latest.app;
    throw versionPending(`the class app is in force until all members run the declared app ${name}`, {
      retryable: true,
    });
  }

  /** A class app has no timers, so no effect has had a key of another kind. */
  firstEntry(): FirstEntry {
    return { plansInputKeys: true };
  }

  mayHaveRun(): boolean {
    return false;
  }

  /** The log of a class app cannot record a failed migration, so this node's own error counts too. */
  status(): ReturnType<Mode['status']> {
    const next = this.#next.status();
    return { ...next, version: 0, upgradeError: next.upgradeError ?? this.#next.upgrader.classError };
  }

  report(): Partial<AppReport> {
    return this.#next.report();
  }

  commands(): readonly string[] {
    return this.#next.commands();
  }

  applied(): void {
    this.#next.applied();
  }

  lead(leader: Leader): Promise<void> {
    return this.#next.lead(leader);
  }
}
