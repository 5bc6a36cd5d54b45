import type { RaftClient } from '@lolraft/raft-client';
import { type MountedService, ProtocolError, type UnaryMethod } from '@lolraft/raft-core';
import type { Key } from '../keys/key-range.js';
import type { HostReport, Reports } from '../survey/reports.js';
import type { SplitBy } from '../survey/split-key.js';
import type { Stalled } from '../survey/stalled-transfers.js';
import type { ShardMap } from './shard-map.js';

/** The service through which every host serves its cached map, even without a replica of the directory. */
const MAP_SERVICE = 'lol.sharding.v1.Map';
const NOTHING = new Uint8Array();
/** Marks a request that accepts an inferred map. Other callers need the directory's own. */
const ACCEPTS_INFERRED = Uint8Array.of(1);
/** Milliseconds that a host may take to scan a shard for its split key. */
const SPLIT_KEY_TIMEOUT = 120_000;

const encode = (value: unknown): Uint8Array => new TextEncoder().encode(JSON.stringify(value));

/** A host's map, and the reports that it has collected from all hosts of that map. */
export interface Survey {
  readonly map: ShardMap;
  readonly reports: Reports;
  /** The transfers that have stalled, according to the host's earlier surveys. */
  readonly stalled?: Stalled | undefined;
  /** Why there is no map yet, if a conversion to shards waits. */
  readonly conversionProblem?: string | undefined;
}

export interface MapServiceDeps {
  /** The newest map that the host has seen. */
  known(): Promise<ShardMap>;
  /** Like `known`, but returns an inferred map if that is newer. */
  routes(): Promise<ShardMap>;
  report(): Promise<HostReport>;
  survey(): Promise<Survey>;
  splitKey(group: string, by: SplitBy, signal: AbortSignal): Promise<Key | undefined>;
}

export function mapService(deps: MapServiceDeps): MountedService {
  const readMethod = (respond: (request: Uint8Array) => unknown): UnaryMethod => ({
    kind: 'unary',
    role: 'read',
    handle: async (request) => encode(await respond(request)),
  });
  return {
    name: MAP_SERVICE,
    methods: {
      Known: readMethod((request) => (request.length > 0 ? deps.routes() : deps.known())),
      Report: readMethod(() => deps.report()),
      Survey: readMethod(() => deps.survey()),
      SplitKey: {
        kind: 'unary',
        role: 'admin',
        async handle(request, { signal }) {
          const [by, group = ''] = new TextDecoder().decode(request).split(' ');
          return encode({ key: await deps.splitKey(group, by === 'calls' ? by : 'size', signal) });
        },
      },
    },
  };
}

/**
 * Fetches a host's cached map, which may be stale.
 * @param address The host. Default: any that the client knows.
 * @throws {MethodNotFoundError} if the host is not part of a sharded service.
 */
export function fetchMap(client: Pick<RaftClient, 'call'>, address?: string): Promise<ShardMap> {
  return callHost<ShardMap>(client, 'Known', address);
}

/** Like `fetchMap`, but the map may be inferred. */
export function fetchRoutes(client: Caller, address: string, timeout?: number): Promise<ShardMap> {
  return callHost<ShardMap>(client, 'Known', address, timeout === undefined ? {} : { timeout }, ACCEPTS_INFERRED);
}

/** @throws {MethodNotFoundError} if the host takes no part in a sharded service. */
export function fetchReport(client: Caller, address: string, timeout: number): Promise<HostReport> {
  return callHost<HostReport>(client, 'Report', address, { timeout });
}

/** Has one host survey all others, which the caller may be unable to reach. @throws as `fetchReport` */
export function fetchSurvey(client: Caller, address: string): Promise<Survey> {
  return callHost<Survey>(client, 'Survey', address);
}

export async function fetchSplitKey(
  client: Caller,
  address: string,
  group: string,
  by: SplitBy,
): Promise<Key | undefined> {
  const request = new TextEncoder().encode(`${by} ${group}`);
  return (await callHost<{ key?: Key }>(client, 'SplitKey', address, { timeout: SPLIT_KEY_TIMEOUT }, request)).key;
}

type Caller = Pick<RaftClient, 'call'>;

async function callHost<T>(
  client: Caller,
  method: string,
  address: string | undefined,
  options: { readonly timeout?: number } = {},
  request: Uint8Array = NOTHING,
): Promise<T> {
  const target = address === undefined ? { leader: false } : { node: address };
  const response = await client.call(MAP_SERVICE, method, request, { ...target, ...options, idempotent: true });
  try {
    return JSON.parse(new TextDecoder().decode(response)) as T;
  } catch {
    throw new ProtocolError('the map service of a host has responded with invalid JSON');
  }
}
