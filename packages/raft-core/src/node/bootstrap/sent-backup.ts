import { errorMessage } from '../../internal/error-message.js';
import { DeadlineExceededError, InvalidArgumentError, RaftError } from '../../model/errors.js';
import { groupId } from '../../model/ids.js';
import type { Clock } from '../../ports/clock.js';
import { abortable } from '../calls/abortable.js';
import { readResourceHeader, type ResourceHeader } from '../snapshots/format/resource.js';
import type { WaitingNode } from './init-service.js';
import { restoreDigest, type RestoreSource } from './restore.js';

/** Milliseconds for which a client may send nothing. No other client can initialize the cluster meanwhile. */
const IDLE_TIMEOUT = 60_000;
/** A member needs space for the snapshot, and for the files of the app or the next snapshot. */
const SPACE_FACTOR = 2;

/** Keeps the backup that a client sends to a waiting node, because a restore reads it several times. */
export interface BackupSpool {
  /** @throws if the app cannot start from these bytes. */
  store(bytes: AsyncIterable<Uint8Array>, warn: (text: string) => void): Promise<RestoreSource>;
  /**
   * Raises the index and term of a backup, sent or the node's own, perhaps differently at each call. The cluster id
   * does not depend on that, so an interrupted restore can be repeated.
   */
  readonly renumber?: ((source: RestoreSource) => Promise<RestoreSource>) | undefined;
  /** The SHA-256 of the bytes that `store` has last received, in hexadecimal. */
  readonly fingerprint?: (() => string) | undefined;
  /** The present step of the restore, as the node's callers are told. */
  readonly step?: (() => string) | undefined;
  /** Deletes what `store` has written. */
  clear(): Promise<void>;
}

export interface SentBackup {
  readonly restore: RestoreSource;
  readonly digest: string;
  readonly fingerprint: string | undefined;
  readonly header: ResourceHeader;
  /** The bytes that each member must have free. */
  readonly space: number;
  readonly warnings: readonly string[];
}

/** Stores a backup, and reads it as the host will. @throws {RaftError} */
export async function receiveBackup(
  { id, group }: WaitingNode,
  messages: AsyncIterable<Uint8Array>,
  { spool, clock, signal }: { readonly spool: BackupSpool; readonly clock: Clock; readonly signal: AbortSignal },
): Promise<SentBackup> {
  const idle = new AbortController();
  let timer = clock.setTimer(IDLE_TIMEOUT, () => idle.abort());
  const idleError = (): Error => new DeadlineExceededError('not_applied', `nothing arrived for ${IDLE_TIMEOUT} ms`);
  let size = 0;
  async function* received(): AsyncGenerator<Uint8Array, void, undefined> {
    for await (const bytes of abortable(messages, idle.signal, idleError)) {
      timer.cancel();
      size += bytes.length;
      yield bytes;
      timer = clock.setTimer(IDLE_TIMEOUT, () => idle.abort());
    }
  }
  try {
    const warnings: string[] = [];
    const stored = await spool.store(received(), (text) => warnings.push(text));
    const digest = await restoreDigest(clock, new Map([[groupId(group), () => abortable(stored(), signal)]]));
    const restore = (await spool.renumber?.(stored)) ?? stored;
    const header = await readResourceHeader(restore());
    return { restore, digest, fingerprint: spool.fingerprint?.(), header, space: SPACE_FACTOR * size, warnings };
  } catch (cause) {
    // A client would not get the message of another kind of error.
    const code = cause instanceof RaftError ? cause.code : 'INVALID_ARGUMENT';
    throw new RaftError(code, `${id} has restored nothing: ${errorMessage(cause)}`, { cause, outcome: 'not_applied' });
  } finally {
    timer.cancel();
  }
}

/**
 * Checks that a member lets a request go on. A restore excludes every other request: each is visible in `running`
 * before it looks at the other members, so at least one of two sees the other.
 * @throws {InvalidArgumentError}
 */
export function checkAdmits({ id, running, acceptsBackup, restored }: WaitingNode, isRestore: boolean): void {
  if (running === 'Restore' || (isRestore && running !== undefined))
    throw new InvalidArgumentError(
      `another command is initializing the cluster at ${id}: wait for its result. If that fails too, repeat one`,
    );
  if (isRestore && restored !== '')
    throw new InvalidArgumentError(`${id} was started with a backup to restore: start it without, or send none`);
  if (isRestore && acceptsBackup !== true)
    throw new InvalidArgumentError(
      `${id} cannot receive a backup: it runs an older build, or has several groups or no snapshot store. ` +
        'Upgrade it, or correct its settings',
    );
}
