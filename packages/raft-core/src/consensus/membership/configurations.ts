import {
  type Configuration,
  decodeConfiguration,
  isBlank,
  membersOf,
  parseConfiguration,
  plainConfiguration,
  settingsOf,
} from '../../model/configuration.js';
import { copyBytes } from '../../model/copy-bytes.js';
import type { EntryBatch } from '../../model/entry-batch.js';
import { EntryKind } from '../../model/entry.js';
import type { GroupSettings } from '../../model/group-settings.js';
import type { NodeId } from '../../model/ids.js';
import { undatedRemovals } from '../../model/removals.js';
import { BUILD_VERSIONS, checkVersion, type VersionRange } from '../../model/versions.js';

/** A configuration with precomputed properties. */
export interface KnownConfiguration {
  readonly configuration: Configuration;
  /** Every member is bound to its store (rule 19). */
  readonly bound: boolean;
  /** @internal A leader has nothing to complete: no binding, promotion or date of a removal. */
  readonly complete: boolean;
  /** Whether any store is bound, so that this is the bootstrap record or a successor of it (rule 21). */
  readonly agreed: boolean;
  readonly settings: GroupSettings;
  /** `configuration.removed` as a set, because every message is checked against it. */
  readonly removed: ReadonlySet<NodeId>;
}

export interface IndexedConfiguration extends KnownConfiguration {
  readonly index: number;
}

let latest: { readonly text: string; readonly known: KnownConfiguration } | undefined;

/** Reuses the previous result for an equal configuration: thousands of groups on a host have the same members. */
function intern(input: Configuration): KnownConfiguration {
  if (input === latest?.known.configuration) return latest.known;
  const text = JSON.stringify(plainConfiguration(input));
  if (text !== latest?.text) {
    // Copy, because the caller may mutate the input later.
    const configuration = parseConfiguration(JSON.parse(text), 'allowed');
    const members = membersOf(configuration);
    const known: KnownConfiguration = {
      configuration,
      bound: members.every((m) => m.store !== undefined),
      complete:
        members.every((m) => m.store !== undefined && m.promoting !== true) &&
        undatedRemovals(configuration).length === 0,
      agreed: members.some((m) => m.store !== undefined),
      settings: settingsOf(configuration),
      removed: new Set(configuration.removed),
    };
    latest = { text, known };
  }
  return latest.known;
}

let latestEntry: { readonly payload: Uint8Array; readonly known: KnownConfiguration } | undefined;

/**
 * Decodes the payload of a configuration entry. Groups share the result, so it must not be mutated or leave the core.
 * @throws as `decodeConfiguration`.
 */
export function readConfiguration(payload: Uint8Array): KnownConfiguration {
  const former = latestEntry;
  if (former?.payload.length === payload.length && payload.every((byte, at) => byte === former.payload[at]))
    return former.known;
  const known = intern(decodeConfiguration(payload));
  latestEntry = { payload: copyBytes(payload), known };
  return known;
}

/** Returns an equal configuration that groups share. It must not be mutated or leave the core. */
export function shareConfiguration(configuration: Configuration): Configuration {
  return intern(configuration).configuration;
}

/**
 * The configurations in the log, in order, starting with the snapshot's. The last one is in effect as soon as it is
 * appended (Raft §6), and truncation rolls back to the previous one. A configuration with an unsupported cluster
 * version is rejected (rule 20).
 */
export class Configurations {
  readonly #build: VersionRange;
  #history: IndexedConfiguration[];

  /** @throws {UnknownEntryError} on an unsupported cluster version, like every method that adds a configuration. */
  constructor(index: number, configuration: Configuration, build = BUILD_VERSIONS) {
    this.#build = build;
    this.#history = [this.#known(index, configuration)];
  }

  #known(index: number, configuration: Configuration): IndexedConfiguration {
    if (!isBlank(configuration)) checkVersion(configuration.clusterVersion, this.#build);
    const { configuration: shared, bound, complete, agreed, settings, removed } = intern(configuration);
    return { index, configuration: shared, bound, complete, agreed, settings, removed };
  }

  get current(): IndexedConfiguration {
    return this.#history[this.#history.length - 1] as IndexedConfiguration;
  }

  /** The configuration in effect at `index`. Valid for indexes from the last `forgetBefore` on. */
  at(index: number): IndexedConfiguration {
    for (let i = this.#history.length - 1; i > 0; i--) {
      const found = this.#history[i] as IndexedConfiguration;
      if (found.index <= index) return found;
    }
    return this.#history[0] as IndexedConfiguration;
  }

  /** The index since which all configurations have enabled leader leases. `Infinity` if the current one does not. */
  get leasesSince(): number {
    let since = Infinity;
    for (let i = this.#history.length - 1; i >= 0; i--) {
      const { index, agreed, settings } = this.#history[i] as IndexedConfiguration;
      // Until a leader has appended a configuration, the members may have different settings.
      if (!agreed || index === 0 || !settings.leases) break;
      since = index;
    }
    return since;
  }

  /**
   * The configurations that may be in effect on a node with commit index `index`: the one there and all later ones.
   */
  possibleFrom(index: number): readonly IndexedConfiguration[] {
    const first = this.#history.findLastIndex((each) => each.index <= index);
    return this.#history.slice(Math.max(first, 0));
  }

  /**
   * Records the configuration entries of an appended batch, except those that the base covers. Returns whether the
   * current configuration changed.
   */
  append(batch: EntryBatch): boolean {
    let changed = false;
    const base = (this.#history[0] as IndexedConfiguration).index;
    for (let index = Math.max(batch.firstIndex, base + 1); index <= batch.lastIndex; index++) {
      if (batch.kind(index) !== EntryKind.Configuration) continue;
      this.#history.push(this.#known(index, readConfiguration(batch.payload(index)).configuration));
      changed = true;
    }
    return changed;
  }

  /** Rolls back the configurations at or after `index`. Returns whether the current one changed. */
  truncateFrom(index: number): boolean {
    const before = this.#history.length;
    while (this.#history.length > 1 && this.current.index >= index) this.#history.pop();
    return this.#history.length !== before;
  }

  /** Drops the configurations that precede the one in effect at the applied `index`. */
  forgetBefore(index: number): void {
    let keep = 0;
    while (keep + 1 < this.#history.length && (this.#history[keep + 1] as IndexedConfiguration).index <= index) keep++;
    if (keep > 0) this.#history = this.#history.slice(keep);
  }

  /**
   * Resets to the configuration of a snapshot at `index`. Later configurations stay if `kept`. Returns whether the
   * current one changed.
   */
  restartAt(index: number, base: { index: number; configuration: Configuration }, kept: boolean): boolean {
    const before = this.current;
    const later = kept ? this.#history.filter((each) => each.index > index) : [];
    this.#history = [this.#known(base.index, base.configuration), ...later];
    return this.current.index !== before.index;
  }
}
