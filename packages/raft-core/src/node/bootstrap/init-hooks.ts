import type { InitRequest } from './init-service.js';

/** The requests that create a cluster, for the process of the waiting node itself. Each throws a `RaftError`. */
export interface WaitingControl {
  /** Fires when the wait ends. */
  readonly signal: AbortSignal;
  /** Resolves if all members run, and none has a cluster. */
  checkMembers(): Promise<void>;
  init(): Promise<unknown>;
  /** @returns The warnings about the backup. */
  restore(backup: AsyncIterable<Uint8Array>): Promise<readonly string[]>;
}

/** Lets a node with an archive take part in its own bootstrap. */
export interface InitHooks {
  /** Called on each member before a cluster without a backup is created. @throws {RaftError} to refuse that. */
  checkEmpty(request: InitRequest): Promise<void>;
  onListening(node: WaitingControl): void;
  /** Why the node creates no cluster, as its callers are told. Undefined if it only waits for `init`. */
  whyWaiting?(): string | undefined;
}
