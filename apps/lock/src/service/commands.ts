import type { Leadership } from '@lolraft/app/parts';
import { NO_FORWARDING } from '@lolraft/app/parts/internal';
import type { MethodContext } from '@lolraft/raft-core';
import {
  type Command,
  decodeResult,
  encodeCommand,
  type ExpireResult,
  type ExpireSessions,
  type LockApp,
  type ResultOf,
  type SessionId,
  UPGRADE_VERSION,
} from '../machine/index.js';
import type { LockGroup } from './lock-group.js';
import type { SessionKeeper } from './sessions/session-keeper.js';

/**
 * Proposes commands on this node, without forwarding. Only the leader may handle them, because it tracks the sessions
 * and the waiting calls.
 */
export class Commands {
  readonly #group: LockGroup;
  readonly #leadership: Leadership;
  readonly #app: Pick<LockApp, 'store'>;
  #upgrading: Promise<unknown> | undefined;

  constructor(group: LockGroup, leadership: Leadership, app: Pick<LockApp, 'store'>) {
    this.#group = group;
    this.#app = app;
    this.#leadership = leadership;
  }

  /**
   * Appends a command and waits until this node has applied it. After the upgrade, the log has the order of the calls.
   * @throws {InvalidArgumentError} if the command is invalid in any state.
   * @throws {NotLeaderError} if this node is not the leader.
   */
  async run<C extends Command>(
    command: C,
    { signal, remaining }: Partial<Pick<MethodContext, 'signal' | 'remaining'>> = {},
  ): Promise<ResultOf[C['type']]> {
    const payload = encodeCommand(command);
    this.#leadership.require();
    if (command.type !== 'upgrade' && this.isUpgradeDue())
      await (this.#upgrading ??= this.run({ type: 'upgrade' }).finally(() => (this.#upgrading = undefined)));
    const { value } = await this.#group.write(
      payload,
      { signal, timeout: remaining, acknowledge: 'apply' },
      NO_FORWARDING,
    );
    return resultOf<C['type']>(value ?? new Uint8Array());
  }

  /** Whether the next command will be preceded by the upgrade. */
  isUpgradeDue(): boolean {
    // eslint-disable-next-line no-restricted-properties -- callers may implement the released type `LockGroup`
    return !this.#app.store.isUpgraded && this.#group.consensusState.configuration.clusterVersion >= UPGRADE_VERSION;
  }

  /** Like `run`, for a command from a session's client. Renews the session before and after the command. */
  async runFor<C extends Extract<Command, { readonly session: SessionId }>>(
    keeper: SessionKeeper,
    command: C,
    context: Partial<Pick<MethodContext, 'signal' | 'remaining'>> = {},
  ): Promise<ResultOf[C['type']]> {
    keeper.heard(command.session);
    const result = await this.run(command, context);
    keeper.heard(command.session);
    return result;
  }

  expire(command: ExpireSessions): Promise<ExpireResult> {
    return this.run(command);
  }
}

/** Decodes a result. The cast is safe because the state machine returns `ResultOf[T]` for a command of type `T`. */
function resultOf<T extends Command['type']>(bytes: Uint8Array): ResultOf[T] {
  // eslint-disable-next-line @typescript-eslint/no-unnecessary-type-assertion -- the compiler needs it: the union is too complex for it.
  return decodeResult(bytes) as ResultOf[T];
}
