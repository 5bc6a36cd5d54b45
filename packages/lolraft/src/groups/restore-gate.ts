// What this node knows of the restore of its cluster. `staged-groups.ts` of the package node has the rules.
import {
  type BackupSummary,
  type RestoreObstacle,
  type RestoreRecord,
  type RestoreState,
  type StagedGroups,
} from '@lolraft/node/internal';
import { groupsText } from '@lolraft/raft-client/internal';
import { type GroupId, RESTORE_GAP } from '@lolraft/raft-core';

export const STILL_RESTORING = 'the cluster is still restoring its groups';
const ADVICE =
  'so no group begins empty. Restore each by createGroup with restore, and then run "raftctl complete-restore"';
export const MAY_LACK_GROUPS = `the cluster began with a backup that may lack groups, ${ADVICE}`;

const BEGIN_AGAIN =
  'if that lasts, begin it again with empty directories on all nodes. "raftctl complete-restore" lists what is missing';

export class RestoreGate {
  /** What the other nodes last reported of the restore, while this node's state is `unknown`. */
  seen: 'restoring' | 'nothing' | undefined;
  /** The groups that this node has yet to restore. */
  readonly unrestored = new Set<GroupId>();
  /** Why the last step for a group has not succeeded. An obstacle of `main` holds back all groups. */
  readonly obstacles = new Map<GroupId, RestoreObstacle>();
  readonly #staged: StagedGroups;
  readonly #mainIndex: () => number;
  #record: RestoreRecord | undefined;
  /** The end of the load, and of all writes so far. */
  #stored: Promise<void> | undefined;

  /** @param mainIndex returns the index of the configuration of `main`. */
  constructor(staged: StagedGroups, mainIndex: () => number) {
    this.#staged = staged;
    this.#mainIndex = mainIndex;
  }

  /** Whether the cluster began with a backup. Undefined until `main` has a configuration from its log. */
  get isRestored(): boolean | undefined {
    const index = this.#mainIndex();
    return index === 0 ? undefined : index >= RESTORE_GAP;
  }

  /** Whether groups may still appear. Clients wait for them. */
  get isRestoring(): boolean {
    const state = this.isRestored === false ? undefined : this.#record?.state;
    return state === 'pending' || (state === 'unknown' && this.isRestored === true && this.seen !== 'nothing');
  }

  /** The groups of the backup that do not serve, although no node has their files any more. */
  get lost(): readonly GroupId[] {
    return (this.#record?.state === 'partial' && this.#record.lost) || [];
  }

  /** A summary of the backup. Undefined unless this node has the list of the backup's groups. */
  get backup(): BackupSummary | undefined {
    const { contents, lost } = this.#record ?? {};
    return contents && { saved: contents.saved.length, missing: contents.missing, doubt: contents.doubt, lost };
  }

  /** The obstacle to report. A lack of rights comes first, because it does not end by itself. */
  get obstacle(): RestoreObstacle | undefined {
    const all = [...this.obstacles.values()];
    return this.#record?.state === 'complete' ? undefined : (all.find(({ isDenied }) => isDenied) ?? all[0]);
  }

  /** The severity of `problem`: an error while groups that the backup names are missing, or if it has a `doubt`. */
  get severity(): 'error' | 'warning' {
    const { state, contents } = this.#record ?? {};
    const absent = state === 'partial' ? this.lost : (contents?.saved ?? []);
    return absent.length + (contents?.missing.length ?? 0) > 0 || contents?.doubt !== undefined ? 'error' : 'warning';
  }

  /** @throws {CorruptionError} */
  async read(): Promise<RestoreRecord | undefined> {
    await (this.#stored ??= this.#load());
    return this.#record;
  }

  async state(): Promise<RestoreState | undefined> {
    const record = await this.read();
    return this.isRestored === false ? undefined : record?.state;
  }

  /** Stores the record of the restore, unless the restore is complete: that state is final. */
  async write(record: RestoreRecord | undefined): Promise<void> {
    await this.read();
    const written = Promise.resolve(this.#stored).then(async () => {
      if (this.#record?.state === 'complete') return;
      await this.#staged.write(record);
      this.#record = record;
    });
    this.#stored = Promise.allSettled([written]).then(() => undefined);
    await written;
  }

  /** Describes why the restore of the cluster is unfinished, or may lack groups. Otherwise undefined. */
  problem(): string | undefined {
    const { state, contents } = (this.isRestored === true && this.#record) || {};
    const cause = this.obstacle === undefined ? '' : `, and ${this.obstacle.text}`;
    if (state === 'pending') return `${STILL_RESTORING}: ${this.unrestored.size} are left${cause}`;
    // While a node with the files responds, that node reports the problem.
    if (state === 'unknown' && contents !== undefined && contents.saved.length > 0)
      return this.seen === 'restoring'
        ? undefined
        : `the restore of ${groupsText(contents.saved)} is not confirmed${cause}`;
    if (state === 'partial' && this.lost.length > 0)
      return `the restore lacks ${groupsText(this.lost)}: ${BEGIN_AGAIN}`;
    if (state === 'partial' && contents !== undefined && contents.missing.length > 0)
      return `the restored archive or file had no backup of ${groupsText(contents.missing)}, ${ADVICE}`;
    if (state === 'partial' && contents?.doubt !== undefined)
      return `the restore may lack groups, because ${contents.doubt}, ${ADVICE}`;
    return state === 'partial' || (state === 'unknown' && this.seen === 'nothing') ? MAY_LACK_GROUPS : undefined;
  }

  async #load(): Promise<void> {
    this.#record = await this.#staged.read();
    for (const id of this.#record?.state === 'pending' ? (this.#record.contents?.saved ?? []) : [])
      if (this.#staged.has(id)) this.unrestored.add(id);
  }
}
