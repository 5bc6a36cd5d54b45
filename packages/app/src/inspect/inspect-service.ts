import {
  type AppHost,
  InvalidArgumentError,
  type MaybePromise,
  type MethodContext,
  type MountedService,
  UnavailableError,
  type UnaryMethod,
} from '@lolraft/raft-core';
import type { DeclaredApp } from '../declaration.js';
import { callerError } from '../errors.js';
import type { Mode } from '../group/mode.js';
import type { ReplicatedState } from '../machine/replicated-state.js';
import { textOf } from '../machine/messages.js';
import { checkSqlAllowed, SQL_COMMAND } from '../machine/operator-sql.js';
import { PendingQuery } from '../machine/pending-query.js';
import { type KeyFunctions, shardKeyOfCall } from '../key-functions.js';
import { decode, encode } from '../state/codec.js';
import { hasDatabase } from '../state/database.js';
import type { AppReport } from '../status.js';
import { type AppDescription, type GroupReport, INSPECT_SERVICE, type InspectMethods } from './protocol.js';
import { recentCommands } from './recent-commands.js';
import type { FailedEntries } from './failed-entries.js';

/** Only operators call the service. This bounds the memory of the log reads in flight. */
const MAX_CALLS = 64;
/** Milliseconds for a call that has no deadline. */
const DEFAULT_TIMEOUT = 10_000;

/** The part of the class `Replica` that the service reads. */
interface Replica {
  readonly machine: ReplicatedState;
  readonly mode: Mode;
  /** Known once the group has started. */
  readonly host: AppHost | undefined;
  readonly commands: { readonly failures: FailedEntries };
  report(): AppReport;
}

export interface InspectDeps {
  readonly app: DeclaredApp;
  /** Only on shards. */
  readonly keys?: KeyFunctions | undefined;
  readonly allowsSql?: boolean | undefined;
  /** Those that run on this node. */
  readonly replicas: () => readonly Replica[];
}

type Fields = Readonly<Record<string, unknown>>;

/** The service behind `raftctl app`. */
export function inspectService(deps: InspectDeps): MountedService {
  const methods: Record<keyof InspectMethods, UnaryMethod> = {
    Describe: method('read', () => describe(deps)),
    ShardKey: method('read', (request) => shardKey(deps, text(request['name']), text(request['input']))),
    Report: method('read', async (request, context) => {
      const timeLeft = timeLeftOf(context);
      return report((await upToDate(deps, request, context)).replica, timeLeft);
    }),
    Select: method('admin', async (request, context) => {
      checkSqlAllowed(deps.app, deps.allowsSql === true);
      const timeLeft = timeLeftOf(context);
      return select((await upToDate(deps, request, context)).replica, text(request['sql']), timeLeft);
    }),
    // The log has the inputs of all callers, also those that no query reveals.
    Log: method('admin', async (request, context) => {
      const { limit, name, failed, before, base } = request;
      const query = {
        limit: positive(limit),
        failed: failed === true,
        name: name === undefined ? undefined : text(name),
        before: before === undefined ? undefined : positive(before),
      };
      const { host, replica } = await upToDate(deps, request, context);
      const lastBase = base === undefined ? replica.machine.meta.base : text(base);
      return recentCommands(host, { ...query, base: lastBase }, replica.commands.failures);
    }),
  };
  return { name: INSPECT_SERVICE, methods, maxCalls: MAX_CALLS };
}

function method(
  role: 'read' | 'admin',
  respond: (request: Fields, context: MethodContext) => MaybePromise<ReturnType<InspectMethods[keyof InspectMethods]>>,
): UnaryMethod {
  return {
    kind: 'unary',
    role,
    passedOn: true,
    handle: async (request, context) => Buffer.from(JSON.stringify(await respond(parse(request), context))),
  };
}

function describe({ app: latest, keys, replicas }: InspectDeps): AppDescription {
  const running = replicas();
  const replica = running.find(({ machine }) => machine.rules !== undefined);
  const app = replica?.machine.rules?.app ?? latest;
  return {
    name: app.name,
    cluster: running[0] && (running[0].host?.clusterName ?? app.name),
    version: app.version,
    replicate: running[0]?.machine.mode === 'changes' ? 'changes' : undefined,
    storage: hasDatabase(app) ? 'sqlite' : 'memory',
    isSharded: keys !== undefined,
    commands: replica?.mode.commands() ?? Object.keys(app.commands).sort(),
    queries: Object.keys(app.queries).sort(),
  };
}

function shardKey({ app, keys = {} }: InspectDeps, name: string, encoded: string): string {
  if (!Object.hasOwn(keys, name))
    throw new InvalidArgumentError(`version ${app.version} of ${app.name} has no shard key for ${name.slice(0, 128)}`);
  let input: unknown;
  try {
    input = decode(encoded);
  } catch (error) {
    throw callerError(error, 'QUERY_FAILED');
  }
  return shardKeyOfCall(keys, name, input);
}

/** The replica of the request's group, once it has applied all acknowledged writes. */
async function upToDate(
  { keys, replicas }: InspectDeps,
  request: Fields,
  context: MethodContext,
): Promise<{ readonly replica: Replica; readonly host: AppHost }> {
  const group = text(request['group']);
  const replica = replicas().find(({ host }) => keys === undefined || host?.group === group);
  const host = replica?.host;
  if (replica === undefined || host === undefined)
    throw new UnavailableError(`this node does not run the group ${group.slice(0, 128)}`, 'not_applied');
  await host.readState?.('linearizable', timeoutOf(context), () => undefined);
  return { replica, host };
}

async function report(replica: Replica, timeLeft: () => number): Promise<GroupReport> {
  const { state, engine, usesEngine } = replica.machine;
  const query = new PendingQuery('of raftctl app status', timeLeft);
  const tables =
    usesEngine && engine !== undefined
      ? await query.settleWith(engine.countRows(query))
      : [...state.tables].map(([name, { size }]) => [name, size] as const);
  const { buildError: error } = replica.mode;
  const { host } = replica;
  // The error of another member has its id already.
  const own = error !== undefined && host !== undefined && { upgradeError: `${host.node}: ${error}` };
  return { report: { ...replica.report(), ...own }, tables };
}

async function select({ machine }: Replica, sql: string, timeLeft: () => number): Promise<string> {
  const { engine, usesEngine } = machine;
  if (engine === undefined || !usesEngine) throw new UnavailableError('the app has no database yet', 'not_applied');
  const query = new PendingQuery(SQL_COMMAND, timeLeft);
  return encode(await query.settleWith(engine.select(sql, Date.now(), query)), () => 'the result');
}

function timeLeftOf(context: MethodContext): () => number {
  const deadline = performance.now() + timeoutOf(context);
  return () => (context.signal.aborted ? 0 : deadline - performance.now());
}

function timeoutOf({ remaining }: MethodContext): number {
  return remaining ?? DEFAULT_TIMEOUT;
}

function damaged(): never {
  throw new InvalidArgumentError('the request is damaged, or comes from a newer build of lol');
}

function parse(request: Uint8Array): Fields {
  try {
    return { ...(JSON.parse(textOf(request)) as Fields) };
  } catch {
    return damaged();
  }
}

function text(value: unknown): string {
  return typeof value === 'string' ? value : damaged();
}

function positive(value: unknown): number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value > 0 ? value : damaged();
}
