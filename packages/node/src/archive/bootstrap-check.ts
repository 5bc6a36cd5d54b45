// An empty node consults its archive before it creates a cluster.
import { parametersHint } from '@lolraft/raft-client/internal';
import { access } from 'node:fs/promises';
import path from 'node:path';
import {
  type Archive,
  IdentityMismatchError,
  type MemberOption,
  RaftError,
  UnavailableError,
} from '@lolraft/raft-core';
import {
  backoff,
  errorMessage,
  type InitRequest,
  raceAbort,
  type WaitingControl,
  readResourceHeader,
  membersOf,
} from '@lolraft/raft-core/internal';
import { FsArchive } from '@lolraft/snapshot-fs';
import type { RestoreFiles } from '../backup/restore-files.js';
import type { Log } from '../log/log.js';
import { sleep } from './deps.js';
import { historyText, type ListedHistory, listRecords } from './histories.js';
import { type ClusterLabel, isSameCluster } from './history-record.js';
import type { Backup } from './parts.js';
import { isDamage } from './segment.js';
import { errorCode } from '@lolraft/storage-kit';
import type { RestorePoint } from './restore-point.js';

/** Milliseconds after which the archive counts as unreadable, unless `restoreIfEmpty` waits for it. */
const TIMEOUT = 15_000;
/** Milliseconds between two attempts to read the archive, or to restore it. */
const RETRY = { min: 250, max: 5_000 } as const;
/** After a failed restore, the pause is this many times its duration, so that an operator's own restore gets a turn. */
const RESTORE_PAUSE_FACTOR = 10;

export interface BootstrapCheckOptions {
  readonly archive: Archive;
  readonly label: ClusterLabel;
  readonly members: readonly MemberOption[];
  readonly restoreIfEmpty: boolean;
  /** Whether the node creates an empty cluster by itself if there is no backup. */
  readonly isAutomatic: boolean;
  readonly isDrill: boolean;
  readonly files: RestoreFiles;
  readonly log: Log;
  readonly signal: AbortSignal;
}

/** What an archive has of a cluster. `why` says why no empty cluster may be created, and what to do. */
export type ArchiveFinding =
  | { readonly type: 'nothing' }
  | { readonly type: 'backup' | 'unreadable'; readonly why: string };

export class BootstrapCheck {
  readonly restoreIfEmpty: boolean;
  readonly #options: BootstrapCheckOptions;
  #hasWarned = false;
  #whyNotInitialized: string | undefined;

  constructor(options: BootstrapCheckOptions) {
    this.restoreIfEmpty = options.restoreIfEmpty;
    this.#options = options;
  }

  /** Why the last attempt of `initialize` has created no cluster. */
  get whyNotInitialized(): string | undefined {
    return this.#whyNotInitialized;
  }

  /** @throws {IdentityMismatchError} with `restoreIfEmpty`, if the archive has a backup of unknown origin. */
  async read(isLimited = !this.restoreIfEmpty, signal = this.#options.signal): Promise<ArchiveFinding> {
    try {
      const limited = isLimited ? AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT)]) : signal;
      const own = await raceAbort(this.#findOwn(limited), limited);
      if (own === undefined) return { type: 'nothing' };
      return { type: 'backup', why: this.#advice(`has a backup of this cluster, ${historyText(own)}`) };
    } catch (error) {
      if (this.#options.signal.aborted || error instanceof IdentityMismatchError) throw error;
      const why =
        `the archive ${this.#options.archive.location} cannot be read: ${errorMessage(error)}. It may have a backup, ` +
        'so no empty cluster is created. To create one anyway, run "raftctl init --skip-unreadable-archive"';
      return { type: 'unreadable', why };
    }
  }

  /** Resolves once the archive can be read, or `signal` fires. */
  async untilReadable(signal: AbortSignal): Promise<void> {
    for (let attempts = 1; ; attempts++) {
      await sleep(backoff(RETRY, attempts, Math.random), signal);
      if (signal.aborted || (await this.read(true, signal)).type !== 'unreadable') return;
    }
  }

  /** @throws {RaftError} unless the archive allows an empty cluster. */
  async checkEmpty({ skipsUnreadableArchive = false }: InitRequest): Promise<void> {
    const finding = await this.read(skipsUnreadableArchive || !this.restoreIfEmpty);
    if (finding.type === 'backup') throw new IdentityMismatchError(finding.why);
    if (finding.type === 'nothing') return;
    if (!skipsUnreadableArchive) throw new UnavailableError(finding.why, 'not_applied');
    this.#options.log.warn(
      {},
      `"raftctl init" skips the archive ${this.#options.archive.location}, which cannot be read`,
    );
  }

  #advice(finding: string): string {
    const { location } = this.#options.archive;
    return (
      `the archive ${location} ${finding}, so no empty cluster is created. If a member still has the data, start it. ` +
      `To restore, run "raftctl init --from ${location}"${parametersHint(location)}, or set restore. ` +
      'To begin anew, give backup another folder or prefix'
    );
  }

  async #findOwn(signal: AbortSignal): Promise<ListedHistory | undefined> {
    const { archive, label, log } = this.#options;
    if (archive instanceof FsArchive) await this.#checkMounted(archive.location);
    const dateOf = ({ backups }: ListedHistory): number => backups[0]?.date ?? 0;
    const all = (await listRecords(archive, signal)).filter(({ backups }) => backups.length > 0);
    const named = all.sort((a, b) => dateOf(b) - dateOf(a)).find(({ record }) => isSameCluster(record, label));
    if (named !== undefined) return named;
    const unnamed = all.filter(({ record }) => record?.name === undefined);
    for (const history of unnamed) if (await this.#mayHaveMember(history.backups[0] as Backup, signal)) return history;
    if (this.restoreIfEmpty && unnamed[0] !== undefined)
      throw new IdentityMismatchError(this.#advice(`has a backup of a cluster of unknown name, ${unnamed[0].id}`));
    if (all[0] !== undefined && !this.#hasWarned)
      log.warn(
        {},
        `the archive ${archive.location} has no backup of "${label.name}", but one of ${historyText(all[0])}`,
      );
    this.#hasWarned = true;
    return undefined;
  }

  /** Checks that the archive's folder is mounted, because a missing mount looks like a new archive. */
  async #checkMounted(location: string): Promise<void> {
    const folder = this.restoreIfEmpty ? location : path.dirname(location);
    await access(folder).catch((error: unknown) => {
      if (errorCode(error) !== 'ENOENT') throw error;
      throw new UnavailableError(
        `there is no folder ${folder}: mount it, or create it for a new cluster`,
        'not_applied',
      );
    });
  }

  /** Whether a backup may have one of `members`. Older builds record no name, so addresses identify their clusters. */
  async #mayHaveMember({ name }: Backup, signal: AbortSignal): Promise<boolean> {
    const { archive, members } = this.#options;
    try {
      const header = await readResourceHeader(archive.get(name, signal));
      return membersOf(header.configuration).some((old) => members.some(({ address }) => address === old.address));
    } catch (error) {
      if (isDamage(error)) return true;
      throw error;
    }
  }

  /**
   * Refuses a point with voters outside `members`, because only those are known to be empty. The cluster may have grown
   * beyond them, or be another one of this name.
   */
  #checkVoters({ history, voters }: RestorePoint): void {
    const { members, isDrill } = this.#options;
    const others = voters.filter((voter) => !members.some(({ id }) => id === voter));
    if (others.length > 0 && !isDrill)
      throw new IdentityMismatchError(
        this.#advice(`has the cluster ${history}, whose nodes ${others.join(', ')} are not in members`),
      );
  }

  /** Does what an operator would do with `raftctl init`, at one waiting member. It retries until the wait ends. */
  async initialize(node: WaitingControl): Promise<void> {
    const { archive, files, isAutomatic, log } = this.#options;
    for (let attempts = 1; ; attempts++) {
      let restoringSince: number | undefined;
      let isTransient = false;
      let why = `the archive ${archive.location} has no backup of it. For a new cluster, run "raftctl init"`;
      try {
        // While a member runs, the archive may still get entries.
        await node.checkMembers();
        const finding = await this.read();
        if (finding.type === 'unreadable') throw new UnavailableError(finding.why, 'not_applied');
        if (finding.type === 'backup') {
          restoringSince = performance.now();
          const point = await files.find(archive, {}).finally(() => files.pause());
          this.#checkVoters(point);
          for (const text of await node.restore(files.read(point, {}))) files.warn(text);
        } else if (isAutomatic) await node.init();
      } catch (error) {
        why = errorMessage(error);
        isTransient = error instanceof RaftError && error.retryable;
      }
      if (node.signal.aborted) return;
      if (why !== this.#whyNotInitialized) log.warn({ why }, 'this node waits to create its cluster');
      this.#whyNotInitialized = why;
      const pause = isTransient ? 0 : RESTORE_PAUSE_FACTOR * (performance.now() - (restoringSince ?? Infinity));
      await sleep(Math.max(pause, backoff(RETRY, attempts, Math.random)), node.signal);
    }
  }
}
