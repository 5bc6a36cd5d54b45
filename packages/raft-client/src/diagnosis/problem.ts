import { byCommand, byHand, type Remedy } from './remedy.js';

type ClusterKind =
  | 'noLeader'
  | 'noMajority'
  | 'severalClusters'
  | 'secondHistory'
  | 'notConnected'
  | 'fewVoters'
  | 'clusterVersion';
type NodeKind = 'down' | 'waiting' | 'handshake' | 'statusRefused' | 'notSurveyed' | 'noReplica' | 'leftover' | 'clock';
type IdentityKind = 'otherNode' | 'otherCluster' | 'otherDirectory' | 'oldCopy' | 'notMember';
type MemberKind = 'disconnected' | 'notFollowing' | 'lag' | 'applyStalled' | 'loadStalled' | 'promoting' | 'learner';
type ReplicaKind = 'stopped' | 'diverged' | 'loading' | 'snapshotFailed' | 'snapshotUnreadable' | 'snapshotBlocks';
type DiskKind = 'diskFull' | 'diskHangs' | 'diskSlow' | 'snapshotMissing';
type ProcessKind = 'eventLoop' | 'threadPool' | 'containerMemory';
type ShardKind = 'unserved' | 'directoryDown' | 'halted' | 'noMap' | 'conversion' | 'ownAddress';
type PlacementKind = 'replicaMissing' | 'tooFewReplicas' | 'underReplicated' | 'moveStalled' | 'drainBlocked';
/** The kinds of checks on which rules depend. A `ProblemCheck` may state any kind. */
type CheckKind = 'check' | 'archive' | 'certificate' | 'expiry' | 'files' | 'migrating' | 'migration' | 'quota';

export type ProblemKind =
  | ClusterKind
  | NodeKind
  | IdentityKind
  | MemberKind
  | ReplicaKind
  | DiskKind
  | ProcessKind
  | ShardKind
  | PlacementKind
  | CheckKind;

/** Only a `warning` leaves the cluster healthy. `unknown`: the information is missing to say that all is well. */
export type Severity = 'error' | 'warning' | 'unknown';

export interface Problem extends Remedy {
  readonly kind: ProblemKind;
  readonly severity: Severity;
  /** The node that has the problem. Undefined if it is one of the cluster. */
  readonly subject?: string | undefined;
  /** The groups that have the problem. Undefined if it is one of a node, or of shards. */
  readonly groups?: readonly string[] | undefined;
  /** The name of the `ProblemCheck` that has failed. `text` then begins with the subject. */
  readonly check?: string;
  /** The description of the problem, only for people. */
  readonly text: string;
  /** The node that does not count towards a majority because of the problem. */
  readonly impairs?: string;
  /** Pairs of nodes that do not count towards the same majority because of the problem. */
  readonly separates?: readonly (readonly [string, string])[];
  /** Further information, such as the error of a connection. */
  readonly detail?: string | undefined;
  /** The endpoint whose response shows the problem. */
  readonly endpoint?: string | undefined;
  /** The problem's wording in the tables of the command lines. It may quote keys and errors of the app. */
  readonly note?: string | undefined;
}

/** The entries by which a node may lag. A healthy follower of a busy leader is a few batches behind. */
export const MAX_LAG = 10_000;

export function failsStatus({ severity }: Problem): boolean {
  return severity !== 'warning';
}

/** Formats a problem as one line, for a command line. */
export function problemLine({ note, text, detail, advice }: Problem): string {
  return note ?? `${text}${detail === undefined ? '' : ` (${detail})`}${advice === '' ? '' : `: ${advice}`}`;
}

/** The fields of a problem that `status --json` prints. */
export function problemToJson(problem: Problem): object {
  const { kind, severity, subject, groups, text, detail, advice, command } = problem;
  return { kind, severity, subject, groups, failing: failsStatus(problem), text, detail, advice, command };
}

/** Removes the note, which may quote data of the app, for the views whose readers need no token. */
export function withoutNote(problem: Problem): Problem {
  return { ...problem, note: undefined };
}

export function errorOf(kind: ProblemKind, text: string, remedy: Remedy, more?: Partial<Problem>): Problem {
  return { kind, severity: 'error', text, ...remedy, ...more };
}

export function warningOf(...[kind, text, remedy, more]: Parameters<typeof errorOf>): Problem {
  return errorOf(kind, text, remedy, { severity: 'warning', ...more });
}

export function unknownOf(...[kind, text, remedy, more]: Parameters<typeof errorOf>): Problem {
  return errorOf(kind, text, remedy, { severity: 'unknown', ...more });
}

/** @param isAvailable Whether the cluster has a majority, which a renewal needs. */
export function renewalRemedy(node: string, isAvailable: boolean, flags = ''): Remedy {
  const restart = 'start it with its original directory. If that is lost,';
  return isAvailable
    ? byCommand(`raftctl renew ${node}${flags}`, `${restart} and the node is not renewed by itself, run`)
    : byHand(`${restart} remove nothing, and restore the majority first`);
}

export function lagProblem(node: string): Problem {
  const advice = byHand('if its lag does not shrink, check its disk, processor and network');
  return errorOf('lag', `${node} is far behind the leader`, advice, { subject: node, impairs: node });
}
