import { parseJson } from '@lolraft/cli';
import { clusterId, type Configuration, InvalidArgumentError, type NodeId } from '@lolraft/raft-core';
import { errorMessage, memberId, MAX_PRIORITY } from '@lolraft/raft-core/internal';

export interface DeclaredMember {
  readonly id: NodeId;
  readonly address: string;
  readonly role: 'voter' | 'learner';
  readonly priority: number;
}

/** Formats a configuration as a membership file for `raftctl plan` and `apply`. Defaults are omitted. */
export function declarationOf(cluster: string, { voters, learners }: Configuration): string {
  const members = [
    ...voters.map((one) => [one, {}] as const),
    ...learners.map((one) => [one, { role: 'learner' }] as const),
  ]
    .map(([{ id, address, priority }, role]) => ({
      id,
      address,
      ...role,
      ...(priority === undefined ? {} : { priority }),
    }))
    .map((member) => `    ${JSON.stringify(member)}`);
  return `{\n  "cluster": ${JSON.stringify(cluster)},\n  "members": [\n${members.join(',\n')}\n  ]\n}`;
}

/** The desired membership, from a file. */
export interface DeclaredMembership {
  /** The cluster id, if the file has one. */
  readonly cluster: string | undefined;
  readonly members: readonly DeclaredMember[];
}

const MAX_ADDRESS = 512;
/** Status fields in the output of `raftctl members --json`. A membership file may have them, and they are ignored. */
const STATUS_FIELDS = {
  file: ['index', 'committed', 'joint', 'catchingUp', 'leader'],
  member: ['store', 'match', 'lag', 'connected'],
} as const;

/**
 * Parses a membership file, which is JSON with comments: `{ "cluster": ID?, "members": [{ "id", "address", "role"?,
 * "priority"? }] }`. The role is `voter` (default) or `learner`. The priority defaults to 0. The output of `raftctl
 * members --json` is valid input.
 * @throws {InvalidArgumentError} with the location of the mistake.
 */
export function parseDeclared(text: string): DeclaredMembership {
  let value: unknown;
  try {
    value = parseJson(text);
  } catch (error) {
    throw new InvalidArgumentError(`it is not valid JSON: ${errorMessage(error)}`);
  }
  const { cluster, members } = fields(value, 'the file', ['cluster', 'members'], STATUS_FIELDS.file);
  if (cluster !== undefined) withLocation('cluster', () => clusterId(cluster as string));
  if (!Array.isArray(members)) throw invalid('members', 'must be a list', members);
  const declared = members.map((member, i) => parseMember(member, `members[${i}]`));
  rejectDuplicates(declared, 'id');
  rejectDuplicates(declared, 'address');
  if (!declared.some(({ role }) => role === 'voter')) throw invalid('members', 'must have at least one voter');
  return { cluster: cluster as string | undefined, members: declared };
}

const FIELDS = ['id', 'address', 'role', 'priority'] as const;

function parseMember(value: unknown, at: string): DeclaredMember {
  const { id, address, role = 'voter', priority: rawPriority = 0 } = fields(value, at, FIELDS, STATUS_FIELDS.member);
  const priority = typeof rawPriority === 'string' && /^\d+$/.test(rawPriority) ? Number(rawPriority) : rawPriority;
  if (typeof address !== 'string' || address.length === 0 || address.length > MAX_ADDRESS || /\s/.test(address))
    throw invalid(`${at}.address`, 'must be an address such as "ws://host:7001"', address);
  if (role !== 'voter' && role !== 'learner') throw invalid(`${at}.role`, 'must be "voter" or "learner"', role);
  if (!isPriority(priority))
    throw invalid(`${at}.priority`, `must be an integer from 0 to ${MAX_PRIORITY}`, rawPriority);
  return { id: withLocation(`${at}.id`, () => memberId(id as string)), address, role, priority };
}

function isPriority(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0 && value <= MAX_PRIORITY;
}

function fields(
  value: unknown,
  at: string,
  known: readonly string[],
  ignored: readonly string[],
): Record<string, unknown> {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw invalid(at, 'must be an object', value);
  const unknown = Object.keys(value).find((key) => !known.includes(key) && !ignored.includes(key));
  if (unknown !== undefined)
    throw invalid(at, `has a field ${JSON.stringify(unknown)}; it may have ${known.join(', ')}`);
  // As in all files, null means that a field is not set.
  return Object.fromEntries(Object.entries(value).filter(([, field]) => field !== null));
}

function rejectDuplicates(members: readonly DeclaredMember[], field: 'id' | 'address'): void {
  const seen = new Set<string>();
  for (const [i, member] of members.entries()) {
    if (seen.has(member[field])) throw invalid(`members[${i}].${field}`, 'is that of an earlier member', member[field]);
    seen.add(member[field]);
  }
}

function withLocation<T>(at: string, parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    if (error instanceof InvalidArgumentError) throw new InvalidArgumentError(`${at}: ${error.message}`);
    throw error;
  }
}

function invalid(at: string, what: string, found?: unknown): InvalidArgumentError {
  return new InvalidArgumentError(`${at} ${what}${found === undefined ? '' : `, not ${JSON.stringify(found)}`}`);
}
