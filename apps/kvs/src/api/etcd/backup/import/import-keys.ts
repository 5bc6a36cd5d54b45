import { DEFAULT_MAX_VALUE_BYTES, MAX_KEY_BYTES, MAX_VALUE_BYTES } from '@lolraft/kvs-client';
import { isRecord } from '../../../../machine/snapshot/history-builder.js';
import { encodeVersion } from '../../../../machine/tree/encode-version.js';
import { toKey } from '../../../../machine/tree/keys.js';
import type { Leases } from '../../../../machine/leases/leases.js';
import { Version } from '../../../../machine/tree/version.js';
import { VersionTree } from '../../../../machine/tree/version-tree.js';
import { damaged } from '../bolt/damage.js';
import { importedLeaseId } from './import-leases.js';
import { cannotImport, listed, quoted } from './messages.js';
import { leadingCount, StoredMessage } from './stored-message.js';

const Field = { Key: 1, CreateRevision: 2, ModRevision: 3, Version: 4, Value: 5, Lease: 6 } as const;
/** The lengths of the database key of a change; see `RevisionName`. */
const PUT_NAME_BYTES = 17;
const DELETION_NAME_BYTES = 18;

/** An anomaly of a key. Only the key's last change counts. */
type Problem = 'tooLarge' | 'invalidNumbers' | 'missingLease' | 'largeValue';

/** Replays the changes of etcd's bucket `key`, and keeps the last version of each key. */
export class KeyImport {
  readonly live = new VersionTree();
  /** The size of the keys and their values. */
  bytes = 0;
  /** The revision of the last change. */
  revision = 0;
  readonly #leases: Leases;
  readonly #problems = new Map<string, readonly Problem[]>();

  /** @param leases The imported keys are attached to these. */
  constructor(leases: Leases) {
    this.#leases = leases;
  }

  /** Takes the changes in the order of their names. @throws {CorruptionError} */
  add(name: Buffer, encoded: Buffer): void {
    if (name.length !== PUT_NAME_BYTES && name.length !== DELETION_NAME_BYTES)
      throw damaged('a change is not named by a revision');
    this.revision = leadingCount(name);
    // `etcdutl snapshot restore --bump-revision` stores an empty change at the new revision.
    if (encoded.length === 0) return;
    const change = new StoredMessage(encoded);
    const key = change.bytes(Field.Key);
    if (key.length === 0) throw damaged('a change has no key');
    this.#remove(key);
    if (name.length === DELETION_NAME_BYTES) return;
    const problems = this.#put(key, change);
    if (problems.length > 0) this.#problems.set(toKey(key), problems);
  }

  /** @returns the warnings. @throws {InvalidArgumentError} if a key could not be imported. */
  finish(): string[] {
    const keysWith = (problem: Problem): string[] =>
      [...this.#problems].filter(([, problems]) => problems.includes(problem)).map(([key]) => key);
    const refuse = (problem: Problem, what: string): void => {
      const keys = keysWith(problem);
      if (keys.length > 0) throw cannotImport(`${what}: ${listed(keys)}. Delete these keys in etcd, and save again`);
    };
    const warning = (problem: Problem, what: string): string[] => {
      const keys = keysWith(problem);
      return keys.length === 0 ? [] : [`${what}: ${listed(keys)}`];
    };
    refuse('tooLarge', `keys are longer than ${MAX_KEY_BYTES} bytes, or values than ${MAX_VALUE_BYTES}`);
    refuse('invalidNumbers', 'the versions of keys do not fit their revisions');
    return [
      ...warning('missingLease', 'keys whose lease is missing are imported without a lease, and never expire'),
      ...warning(
        'largeValue',
        `values over ${DEFAULT_MAX_VALUE_BYTES} bytes are imported, but new ones need a higher --max-value-bytes`,
      ),
    ];
  }

  #remove(key: Buffer): void {
    if (this.#problems.size > 0) this.#problems.delete(toKey(key));
    const old = this.live.seek(key);
    if (old === undefined) return;
    this.bytes -= old.size;
    this.#leases.move(key, old.lease, 0);
    this.live.remove();
  }

  #put(key: Buffer, change: StoredMessage): Problem[] {
    const value = change.bytes(Field.Value);
    if (key.length > MAX_KEY_BYTES || value.length > MAX_VALUE_BYTES) return ['tooLarge'];
    const modRevision = change.count(Field.ModRevision);
    if (modRevision !== this.revision) throw damaged(`the key ${quoted(toKey(key))} is stored at another revision`);
    const etcdLease = change.int64(Field.Lease);
    const lease = etcdLease === 0n ? 0 : importedLeaseId(this.#leases, etcdLease);
    const [createRevision, version] = [change.count(Field.CreateRevision), change.count(Field.Version)];
    const span = encodeVersion(0, key, createRevision, modRevision, version, lease, value);
    const record = new Version(span.bytes, span.start, span.end);
    if (!isRecord(record)) return ['invalidNumbers'];
    this.bytes += record.size;
    this.live.seek(key);
    this.live.put(span);
    this.#leases.move(key, 0, lease);
    const problems: Problem[] = [];
    if (etcdLease !== 0n && lease === 0) problems.push('missingLease');
    if (value.length > DEFAULT_MAX_VALUE_BYTES) problems.push('largeValue');
    return problems;
  }
}
