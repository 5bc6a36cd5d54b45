// What the leader and the members exchange about the switch, and how an operator is told.
import type { Description } from '../group/members.js';
import { textOf } from '../machine/messages.js';

export interface SwitchRequest {
  /** Requests a backup that has this entry. */
  readonly backupFrom?: number | undefined;
  /** Requests the digest at the pause with this index. */
  readonly pause?: number | undefined;
}

/** How ready a member is for the switch. Its `Description` has these fields too. */
export type Readiness = Pick<Description, 'version' | 'endsCalls' | 'obstacles' | 'backupProblem'>;

export interface SwitchResponse extends Readiness {
  readonly hasBackup?: boolean;
  readonly hasBackupFailed?: boolean;
  /** See `ComparisonStatus`. */
  readonly hasAlarm?: boolean;
  /** Whether the member's database has yet to be compared in full. */
  readonly needsScan?: boolean;
  /** The digest at the pause, once the member has applied that and compared the rows that earlier commands wrote. */
  readonly digest?: string | undefined;
}

export function encodeSwitchMessage(message: SwitchRequest | SwitchResponse): Uint8Array {
  return Buffer.from(JSON.stringify(message));
}

/** Decodes a message. Undefined for the description of another kind of app, which has a format of its own. */
export function decodeSwitchMessage<T extends SwitchRequest | SwitchResponse>(bytes: Uint8Array): T | undefined {
  try {
    return { ...(JSON.parse(textOf(bytes)) as T) };
  } catch {
    return undefined;
  }
}

/** What keeps a member from the switch, apart from its backup. @param version the version of the log of calls. */
export function reasonsOf(member: Readiness | undefined, version: number): readonly string[] {
  if (member === undefined) return ['does not respond, or serves no declared app: start, repair or upgrade it'];
  if (member.endsCalls !== true) return ['runs a release before 0.5.0: upgrade it'];
  // A member with a higher version waits for its migration, which could never run afterwards.
  if (member.version !== version) return [`runs version ${member.version} of the app: deploy one version to all`];
  return member.obstacles ?? [];
}

/** One line for each reason, such as `n1, n2: does not respond`. */
export function byReason(members: readonly (readonly [id: string, reasons: readonly string[]])[]): string[] {
  const ids = new Map<string, string[]>();
  for (const [id, reasons] of members) for (const reason of reasons) ids.set(reason, [...(ids.get(reason) ?? []), id]);
  return [...ids].map(([reason, each]) => `${each.sort().join(', ')}: ${reason}`);
}
