import type { Configuration, Member, MemberChange } from '@lolraft/raft-core';
import { resolveMember } from '@lolraft/raft-core/internal';
import type { DeclaredMember } from './declared.js';

/** How the membership becomes the declared one. */
export interface Plan {
  readonly cluster: string;
  /** The index of the configuration that the plan is based on. */
  readonly index: number;
  readonly changes: readonly MemberChange[];
  readonly steps: readonly string[];
  /** How many voters may fail. */
  readonly mayFail: { readonly before: number; readonly after: number };
  /** Makes the changes. @returns The exit code. */
  readonly apply: () => Promise<number>;
}

/**
 * The changes that turn a non-joint configuration into the declared one. They are submitted together, so their order
 * does not say when each takes effect.
 */
export function changesTo(current: Configuration, declared: readonly DeclaredMember[]): MemberChange[] {
  const members = [...current.voters, ...current.learners];
  const resolved = declared.map((member) => ({ ...member, id: resolveMember(members, member.id) }));
  const wanted = new Map(resolved.map((member) => [member.id, member]));
  const found = new Map<string, { readonly member: Member; readonly role: 'voter' | 'learner' }>();
  for (const member of current.voters) found.set(member.id, { member, role: 'voter' });
  for (const member of current.learners) found.set(member.id, { member, role: 'learner' });

  const changes: MemberChange[] = [];
  for (const { id, address, role, priority } of wanted.values()) {
    const before = found.get(id);
    if (before === undefined) changes.push({ type: 'add', id, address, role });
    else {
      if (before.member.address !== address) changes.push({ type: 'move', id, address });
      if (before.role !== role) changes.push({ type: role === 'voter' ? 'promote' : 'demote', id });
    }
    if ((before?.member.priority ?? 0) !== priority) changes.push({ type: 'prioritize', id, priority });
  }
  for (const { member } of found.values()) if (!wanted.has(member.id)) changes.push({ type: 'remove', id: member.id });
  return changes;
}
