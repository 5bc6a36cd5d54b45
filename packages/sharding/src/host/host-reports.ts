import { type Clock, groupId, GroupNotFoundError, type RaftHost, UnavailableError, waitFor } from '@lolraft/raft-core';
import type { DirectoryClient } from '../client/directory-client.js';
import type { GroupClients } from '../client/group-clients.js';
import { DIRECTORY, directoryCodec } from '../directory/directory-app.js';
import type { Leads, MapServiceSite, Survey } from '../directory/map-service.js';
import { EMPTY_MAP, type ShardMap } from '../directory/shard-map.js';
import type { ShardApp } from '../group/shard-app.js';
import type { Key } from '../keys/key-range.js';
import { hostReport } from '../survey/host-report.js';
import type { HostQuota, HostReport } from '../survey/reports.js';
import type { ShardSizes } from '../survey/shard-sizes.js';
import { type SplitBy, splitKey } from '../survey/split-key.js';
import { survey } from '../survey/survey.js';
import { HostNote } from './host-note.js';
import type { Steward } from './steward.js';

/** Milliseconds for which a survey waits for the directory, before it takes the map that the host has. */
const MAP_WAIT = 2_000;

interface RunningHost {
  readonly host: RaftHost;
  readonly directory: DirectoryClient;
  readonly groups: GroupClients;
  readonly steward: Pick<Steward, 'problem'>;
  readonly clock: Clock;
  readonly sizes: ShardSizes;
}

export interface HostReportsOptions {
  /** Undefined while the host starts. */
  readonly running: () => RunningHost | undefined;
  /** @throws {UnavailableError} while the host starts. */
  readonly begun: () => RunningHost;
  readonly appOf: (group: string) => ShardApp | undefined;
  readonly quota: (() => HostQuota) | undefined;
}

/** What a host tells others of its map, of its replicas, and of the other hosts. */
export class HostReports implements MapServiceSite {
  readonly #options: HostReportsOptions;
  /** All callers at a time share one. */
  #survey: Promise<Survey> | undefined;

  constructor(options: HostReportsOptions) {
    this.#options = options;
  }

  report(): Promise<HostReport> {
    const { host, clock, sizes, steward } = this.#options.begun();
    const { appOf, quota } = this.#options;
    return hostReport({ host, clock, appOf, sizes, quota: quota?.(), problem: steward.problem });
  }

  survey(): Promise<Survey> {
    this.#survey ??= this.#askHosts().finally(() => (this.#survey = undefined));
    return this.#survey;
  }

  /** It works without the directory too: then it is needed most. */
  async #askHosts(): Promise<Survey> {
    const { host, directory, groups, clock } = this.#options.begun();
    const wait = new AbortController();
    // A failure of the directory is no error here: the reports show it.
    const read = directory.read().catch(() => undefined);
    const current = (await Promise.race([read, waitFor(clock, MAP_WAIT, wait.signal)])) ?? undefined;
    wait.abort();
    const map = current ?? (await this.known());
    if (current === undefined && map.epoch === 0 && new HostNote(host).hasSeenMap)
      throw new UnavailableError('the directory is unavailable, and no host that responds has its map', 'not_applied');
    return { map, reports: await survey(map, groups) };
  }

  /** A host that has restarted while the directory is down has the map of its own replica, or that of another host. */
  async known(): Promise<ShardMap> {
    const { host, directory } = this.#options.running() ?? {};
    if (directory === undefined) return EMPTY_MAP;
    const own = host?.groups.get(groupId(DIRECTORY));
    if (directory.known.epoch > 0 || own === undefined || own.failure !== undefined) return directory.recent;
    const { value } = await own.read(directoryCodec.query.encode({}), { level: 'local' });
    const stored = directoryCodec.answer.decode(value) ?? EMPTY_MAP;
    return stored.epoch > directory.recent.epoch ? stored : directory.recent;
  }

  splitKey(group: string, by: SplitBy, signal: AbortSignal): Promise<Key | undefined> {
    const { host, clock, sizes } = this.#options.begun();
    const app = this.#options.appOf(group);
    if (app === undefined) throw new GroupNotFoundError(group);
    return splitKey(app, by, sizes.of(app, host.group(group).status().appliedIndex) ?? Infinity, { clock, signal });
  }

  leads(): Leads {
    const host = this.#options.running()?.host;
    const led = [...(host?.groups.values() ?? [])].filter(({ consensusState }) => consensusState.role === 'leader');
    const prioritized = led.filter(({ consensusState: { configuration } }) =>
      configuration.voters.some(({ priority = 0 }) => priority > 0),
    );
    return { groups: led.map(({ id }) => id), prioritized: prioritized.map(({ id }) => id) };
  }
}
