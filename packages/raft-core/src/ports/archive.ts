/**
 * Where a cluster keeps its backups and its log: named objects that never change. Names are paths of letters, digits
 * and `-`. Each method throws a `RaftError`, and ends soon after its signal fires.
 */
export interface Archive {
  /** Names the archive in messages, without credentials. */
  readonly location: string;
  /** Stores an object durably, all or nothing. If the name exists, either object stays. A chunk may be reused. */
  put(name: string, bytes: AsyncIterable<Uint8Array> | Iterable<Uint8Array>, signal?: AbortSignal): Promise<void>;
  /** @throws {SnapshotNotFoundError} from the iteration. */
  get(name: string, signal?: AbortSignal): AsyncIterable<Uint8Array>;
  /** The names below a folder, which ends with `/`, in any order. */
  list(folder: string, signal?: AbortSignal): AsyncIterable<string>;
  /** Deletes an object. A missing one is no error. */
  delete(name: string, signal?: AbortSignal): Promise<void>;
  /**
   * @internal Deletes what a crash has left of a `put`: each unfinished upload whose name matches, that began before
   * one date, and has got no data since another. Dates are milliseconds since 1970.
   */
  abortUploads?(
    abandoned: {
      readonly matches: (name: string) => boolean;
      readonly begunBefore: number;
      readonly idleSince: number;
    },
    signal?: AbortSignal,
  ): Promise<void>;
  /** Frees the archive's connections. */
  close?(): void;
}
