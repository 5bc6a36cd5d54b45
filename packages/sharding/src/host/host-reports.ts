import { type Clock, ClosedError, groupId, GroupNotFoundError, type RaftHost } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import type { DirectoryClient } from '../client/directory-client.js';
import type { GroupClients } from '../client/group-clients.js';
import { DIRECTORY, directoryCodec } from '../directory/directory-app.js';
import type { MapServiceDeps, Survey } from '../directory/map-service.js';
import { EMPTY_MAP, type ShardMap } from '../directory/shard-map.js';
import type { ShardApp } from '../group/shard-app.js';
import type { Key } from '../keys/key-range.js';
import { hostReport, type ReportSources } from '../survey/host-report.js';
import { inferMap } from '../survey/infer-map.js';
import type { HostQuota, HostReport } from '../survey/reports.js';
import { ServiceView } from '../survey/service-view.js';
import type { ShardSizes } from '../survey/shard-sizes.js';
import { type SplitBy, splitKey } from '../survey/split-key.js';
import { type Stalled, StalledTransfers } from '../survey/stalled-transfers.js';
import { survey } from '../survey/survey.js';
import type { Conversion } from './conversion.js';
import type { HostNote } from './host-note.js';
import type { HostAgent } from './host-agent.js';

/** Milliseconds for which a survey waits for the directory, before it takes the map that the host has. */
const MAP_WAIT = 2_000;

interface RunningHost {
  readonly host: RaftHost;
  readonly directory: DirectoryClient;
  readonly groups: GroupClients;
  readonly agent: Pick<HostAgent, 'joining' | 'problem' | 'confirmedAt'>;
  readonly conversion: Pick<Conversion, 'problem'>;
  readonly note: HostNote;
  readonly clock: Clock;
  readonly sizes: ShardSizes;
}

export interface HostReportsOptions {
  /** The parts of the running host. Undefined while the host starts. */
  readonly running: () => RunningHost | undefined;
  /** @throws {UnavailableError} while the host starts. */
  readonly begun: () => RunningHost;
  readonly appOf: (group: string) => ShardApp | undefined;
  readonly hooks: ReportSources['hooks'];
  readonly quota: (() => HostQuota) | undefined;
  readonly onTrouble: ((what: string, error: unknown) => void) | undefined;
}

/** Serves a host's map, the report on its replicas, and surveys of the other hosts. */
export class HostReports implements MapServiceDeps {
  readonly #options: HostReportsOptions;
  /** Concurrent callers share one survey. */
  #survey: Promise<Survey> | undefined;
  #transfers: StalledTransfers | undefined;

  constructor(options: HostReportsOptions) {
    this.#options = options;
  }

  report(): Promise<HostReport> {
    const { host, clock, sizes, agent, note } = this.#options.begun();
    const { appOf, hooks, quota } = this.#options;
    return hostReport({
      host,
      clock,
      appOf,
      hooks,
      sizes,
      quota: quota?.(),
      problem: agent.problem,
      mapId: note.mapId,
      isExcluded: note.isExcluded,
    }).then((report) => ({ ...report, joining: agent.joining }));
  }

  survey(): Promise<Survey> {
    this.#survey ??= this.#surveyHosts()
      .then((found) => ({ ...found, stalled: this.#stalled(found) }))
      .finally(() => (this.#survey = undefined));
    return this.#survey;
  }

  #stalled({ map, reports }: Survey): Stalled {
    this.#transfers ??= new StalledTransfers(this.#options.begun().clock);
    return this.#transfers.observe(new ServiceView(map, reports));
  }

  /** Fetches all reports. Without a majority, the map keeps this host's former address, but the host is not down. */
  async #reportsOf(map: ShardMap): Promise<Survey['reports']> {
    const { host, groups } = this.#options.begun();
    const reports = await survey(map, groups);
    const own = reports[host.id];
    const isMissed = own !== undefined && 'failure' in own && map.hosts[host.id]?.address !== host.address;
    return isMissed ? { ...reports, [host.id]: await this.report() } : reports;
  }

  /** Surveys all hosts, also while the directory is unavailable, when a survey is needed most. */
  async #surveyHosts(): Promise<Survey> {
    const { directory, clock, note, conversion } = this.#options.begun();
    const wait = new AbortController();
    // A failure of the directory is no error here: the reports show it.
    const read = directory.read().catch(() => undefined);
    const current = (await Promise.race([read, waitFor(clock, MAP_WAIT, wait.signal)])) ?? undefined;
    wait.abort();
    const map = current ?? (await this.known());
    if (current !== undefined || !note.hasSeenMap)
      return { map, reports: await this.#reportsOf(map), conversionProblem: conversion.problem };
    // The last inferred map may have hosts that only the leaders of other shards know.
    const completed = note.completeMap({ ...map, hosts: { ...directory.recent.hosts, ...map.hosts } });
    const reports = await this.#reportsOf(completed);
    // The epoch must not fall if a leader is gone, or clients would keep the previous inferred map.
    const epoch = Math.max(completed.epoch, directory.recent.epoch);
    const inferred = inferMap(map, new ServiceView({ ...completed, epoch }, reports));
    if (this.#isUnconfirmed) directory.takeHint(inferred);
    return { map: inferred, reports };
  }

  get #isUnconfirmed(): boolean {
    const { agent, clock, note } = this.#options.begun();
    return note.hasSeenMap && clock.now() - agent.confirmedAt >= MAP_WAIT;
  }

  /** The map for routing. A survey waits for dead hosts, so it runs in the background, for the next request. */
  async routes(): Promise<ShardMap> {
    if (this.#options.running() === undefined) return EMPTY_MAP;
    const { directory, note } = this.#options.begun();
    if (this.#isUnconfirmed && this.#survey === undefined)
      this.survey().catch((error: unknown) => {
        if (!(error instanceof ClosedError)) this.#options.onTrouble?.('the routes to the shards', error);
      });
    const known = await this.known();
    if (directory.recent.epoch > known.epoch) return directory.recent;
    if (known.epoch > 0 || !note.hasSeenMap) return known;
    // The note says where the directory is. With the lowest epoch, any other map replaces this one.
    return { ...inferMap(known, new ServiceView(note.completeMap(known), {})), epoch: 1 };
  }

  /** The newest known map. After a restart while the directory is down, it is from the local replica or a peer. */
  async known(): Promise<ShardMap> {
    const { host, directory } = this.#options.running() ?? {};
    if (directory === undefined) return EMPTY_MAP;
    const own = host?.groups.get(groupId(DIRECTORY));
    if (directory.known.epoch > 0 || own === undefined || own.failure !== undefined) return directory.committed;
    const { value } = await own.read(directoryCodec.query.encode({}), { level: 'local' });
    const stored = directoryCodec.answer.decode(value) ?? EMPTY_MAP;
    return stored.epoch > directory.committed.epoch && !directory.isReplaced(stored) ? stored : directory.committed;
  }

  splitKey(group: string, by: SplitBy, signal: AbortSignal): Promise<Key | undefined> {
    const { host, clock, sizes } = this.#options.begun();
    const app = this.#options.appOf(group);
    if (app === undefined) throw new GroupNotFoundError(group);
    return splitKey(app, by, sizes.of(app, host.group(group).status().appliedIndex) ?? Infinity, { clock, signal });
  }
}
