import { type DeclaredApp, DeclaredClient, defineApp } from '@lolraft/app';
import {
  type AppDescription,
  decode,
  decodeResult,
  encode,
  encodeSqlRequest,
  INSPECT_SERVICE,
  type InspectMethods,
  SQL_COMMAND,
  type SqlCount,
  type SqlRows,
  type SqlWrite,
  textOf,
} from '@lolraft/app/internal';
import { EXIT } from '@lolraft/cli';
import { describeFailure } from '@lolraft/cli/internal';
import type { RaftClient } from '@lolraft/raft-client';
import { AppError, InvalidArgumentError, RaftError } from '@lolraft/raft-core';
import { unwrapResponse } from '@lolraft/raft-core/internal';
import { ShardClient } from '@lolraft/sharding/client';
import { shardApp, ShardedAppClient } from '@lolraft/sharding/declared';
import type { OnlineCall } from '../../command.js';

const NO_SERVICE =
  'this cluster runs no declared app, or a node has an older build of lol: check --endpoints, or upgrade all nodes';

const LEADER = { leader: true, idempotent: true };
const ANY_NODE = { ...LEADER, leader: false };

type StandIn = DeclaredApp<object, Functions, Functions>;
type Functions = Record<string, (state: object, input: unknown) => unknown>;

/** A declared app whose code only its nodes have. */
export class RemoteApp implements AsyncDisposable {
  readonly description: AppDescription;
  /** The ordinary client, of an app that has the same names. Its functions never run. */
  readonly client: DeclaredClient<StandIn> | ShardedAppClient<StandIn>;
  readonly #call: OnlineCall;
  /** The shard key of the call that is being made. */
  #shardKey = '';

  constructor(call: OnlineCall, description: AppDescription) {
    const { name, version, cluster, commands, queries, isSharded } = description;
    const { transport, endpoints, timeout, credential } = call.connection;
    const app = defineApp({
      name,
      version,
      state: () => ({}),
      commands: byName(commands, () => undefined),
      queries: byName(queries, () => undefined),
    }) as StandIn;
    const keys = byName([...commands, ...queries], () => this.#shardKey);
    this.#call = call;
    this.description = description;
    this.client = isSharded
      ? new ShardedAppClient(shardApp(app, keys), { transport, endpoints, timeout, credential, cluster })
      : new DeclaredClient(app, call.client, { cluster, timeout });
  }

  /** Runs a command or a query. @throws {RaftError} */
  async run(kind: 'command' | 'query', name: string, input: unknown): Promise<unknown> {
    const { description } = this;
    const [plural, other] = kind === 'command' ? (['commands', 'query'] as const) : (['queries', 'command'] as const);
    if (!description[plural].includes(name)) {
      const isOther = [...description.commands, ...description.queries].includes(name);
      const code = description.replicate === 'changes' ? "the leader's build" : `version ${description.version}`;
      throw new InvalidArgumentError(
        `${code} of ${description.name} has no ${kind} ${name}: ` +
          (isOther ? `use "raftctl app ${other}"` : `its ${plural} are ${description[plural].join(', ') || 'none'}`),
      );
    }
    if (description.isSharded) {
      const request = { name, input: encode(input, () => `the input of ${name}`) };
      this.#shardKey = await inspect(this.#call.client, 'ShardKey', request, ANY_NODE);
    }
    return this.client[plural][name]?.(input);
  }

  /** @throws {RaftError} */
  async readSql(sql: string): Promise<SqlRows> {
    const { client, connection } = this.#sqlCall();
    // A read that has ended one node, or its child process, would do the same to the next leader.
    const once = { ...LEADER, idempotent: false };
    return decode(await inspect(client, 'Select', { group: connection.group, sql }, once)) as SqlRows;
  }

  /** Sends an SQL write. The client's session applies it once, however often it is sent. @throws {RaftError} */
  async writeSql(write: SqlWrite): Promise<SqlCount> {
    const { name: app, cluster = app, version } = this.description;
    const request = encodeSqlRequest(
      { app, cluster, version, name: SQL_COMMAND },
      encode(write, () => 'the SQL'),
    );
    return decodeResult(unwrapResponse((await this.#sqlCall().client.write(request)).value)) as SqlCount;
  }

  #sqlCall(): OnlineCall {
    const { name, storage } = this.description;
    if (storage === 'sqlite') return this.#call;
    throw new InvalidArgumentError(`the state of ${name} is in memory: query a file of "raftctl app export"`);
  }

  /** The groups that serve the app. */
  async groups(): Promise<string[]> {
    if (!(this.client instanceof ShardedAppClient)) return [this.#call.connection.group];
    // A routed call waits until a new service has created its map.
    await this.client.shards.callAt('', () => Promise.resolve());
    const { shards } = await this.client.shards.recentMap();
    return [...new Set(shards.map(({ group }) => group))];
  }

  /** Calls the leader of a group. */
  inGroup<M extends 'Report' | 'Log'>(method: M, request: RequestOf<M>): Promise<ReturnType<InspectMethods[M]>> {
    const send = (client: RaftClient) => inspect(client, method, request, LEADER);
    return this.client instanceof ShardedAppClient
      ? this.client.shards.inGroup(request.group, send)
      : send(this.#call.client);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // A `DeclaredClient` only borrows the client of the call.
    if (this.client instanceof ShardedAppClient) await this.client.close();
  }
}

/** Runs an action of `raftctl app`, and reports an error of the app with its code and data. */
export async function withApp(call: OnlineCall, run: (app: RemoteApp) => Promise<number>): Promise<number> {
  try {
    await using app = new RemoteApp(call, await describe(call));
    return await run(app);
  } catch (error) {
    if (error instanceof RaftError && error.code === 'METHOD_NOT_FOUND')
      throw new RaftError(error.code, NO_SERVICE, { cause: error });
    if (!(error instanceof AppError)) throw error;
    call.terminal.note(describeFailure('raftctl', error, call.json, { appCode: error.appCode, data: error.data }));
    return EXIT.failed;
  }
}

async function describe({ client, connection }: OnlineCall): Promise<AppDescription> {
  const description = await inspect(client, 'Describe', {}, ANY_NODE);
  if (description.replicate === 'changes') return await inspect(client, 'Describe', {}, LEADER);
  if (description.cluster !== undefined) return description;
  const { transport, endpoints, timeout, credential } = connection;
  await using shards = new ShardClient({ transport, endpoints, timeout, credential });
  return await shards.callAt('', (group) => inspect(group, 'Describe', {}, LEADER));
}

type RequestOf<M extends keyof InspectMethods> = Parameters<InspectMethods[M]>[0];

async function inspect<M extends keyof InspectMethods>(
  client: RaftClient,
  method: M,
  request: RequestOf<M>,
  options: typeof LEADER,
): Promise<ReturnType<InspectMethods[M]>> {
  const payload = Buffer.from(JSON.stringify(request));
  const response = await client.call(INSPECT_SERVICE, method, payload, options);
  return JSON.parse(textOf(response)) as ReturnType<InspectMethods[M]>;
}

function byName<F>(names: readonly string[], each: F): Record<string, F> {
  return Object.fromEntries(names.map((name) => [name, each]));
}
