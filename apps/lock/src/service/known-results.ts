import type { Leadership } from '@lolraft/app/parts';
import type { AcquireResult, Command, LockApp, SessionId } from '../machine/index.js';
import type { SessionKeeper } from './sessions/session-keeper.js';

interface Deps {
  readonly app: Pick<LockApp, 'decided'>;
  readonly leadership: Leadership;
  readonly keeper: SessionKeeper;
}

/**
 * The stored outcomes of retried requests. After a leader change, all waiting clients retry at the new leader. To avoid
 * overloading it, retries append no log entries and share one quorum round, like keep-alives.
 * @returns undefined for each command that is no retry of an acquire, or is unknown on this node.
 */
export async function knownResults(
  { app, leadership, keeper }: Deps,
  session: SessionId,
  commands: readonly (Command | Error)[],
): Promise<(AcquireResult | undefined)[]> {
  const lookUp = (): (AcquireResult | undefined)[] =>
    commands.map((command) => ('want' in command ? app.decided(command) : undefined));
  leadership.require();
  keeper.heard(session);
  // Until a new leader has applied the entries of earlier terms, it would mistake retries for new requests.
  if (!keeper.hasBegun) await leadership.confirm();
  const results = lookUp();
  if (results.every((result) => result === undefined)) return results;
  // Confirms leadership and clears any checkpoint, because the response promises the session its full TTL.
  await keeper.keepAlive([session]);
  return lookUp();
}
