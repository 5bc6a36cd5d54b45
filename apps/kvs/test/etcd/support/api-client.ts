import { Client, compressionAlgorithms, credentials, Metadata, type ServiceError } from '@grpc/grpc-js';
import { loadSync, type MethodDefinition, type ServiceDefinition } from '@grpc/proto-loader';
import { fileURLToPath } from 'node:url';
import type { Message, Request } from './random-requests.js';

const DEFINITIONS = loadSync(['v3lockpb/v3lock.proto', 'v3electionpb/v3election.proto'], {
  includeDirs: [fileURLToPath(new URL('../../../../proto', import.meta.url))],
  ...{ keepCase: true, longs: String, enums: String, defaults: true },
});
const PACKAGES: Message = { Lock: 'v3lockpb', Election: 'v3electionpb' };

/** The routes below `/v3/`. Other methods are called over gRPC only. */
const ROUTES: Readonly<Record<string, string>> = {
  ...{ Range: 'kv/range', Put: 'kv/put', DeleteRange: 'kv/deleterange', Txn: 'kv/txn', Compact: 'kv/compaction' },
  ...{ Watch: 'watch', LeaseGrant: 'lease/grant', LeaseRevoke: 'lease/revoke', LeaseKeepAlive: 'lease/keepalive' },
  ...{ LeaseTimeToLive: 'lease/timetolive', LeaseLeases: 'lease/leases', Lock: 'lock/lock', Unlock: 'lock/unlock' },
  ...{ Campaign: 'election/campaign', Proclaim: 'election/proclaim', Leader: 'election/leader' },
  ...{ Observe: 'election/observe', Resign: 'election/resign', Alarm: 'maintenance/alarm' },
  ...{ MemberRemove: 'cluster/member/remove', MemberPromote: 'cluster/member/promote' },
  ...{ Authenticate: 'auth/authenticate', AuthStatus: 'auth/status', UserAdd: 'auth/user/add' },
  ...{ UserGet: 'auth/user/get', UserList: 'auth/user/list', UserDelete: 'auth/user/delete' },
  ...{ UserChangePassword: 'auth/user/changepw', UserGrantRole: 'auth/user/grant', UserRevokeRole: 'auth/user/revoke' },
  ...{ RoleAdd: 'auth/role/add', RoleGet: 'auth/role/get', RoleList: 'auth/role/list', RoleDelete: 'auth/role/delete' },
  ...{ RoleGrantPermission: 'auth/role/grant', RoleRevokePermission: 'auth/role/revoke' },
};

function definitionOf(path: string): MethodDefinition<Message, Message, Message, Message> {
  const [service = '', method = ''] = path.split('.');
  const methods = DEFINITIONS[`${PACKAGES[service] ?? 'etcdserverpb'}.${service}`] as ServiceDefinition;
  return methods[method] as MethodDefinition<Message, Message, Message, Message>;
}

/** Calls any method of etcd's API at one server: over gRPC, with gzip, or as JSON. */
export class ApiClient implements Disposable {
  readonly #endpoint: string;
  readonly #plain: Client;
  readonly #gzip: Client;
  /** The token of each user's last login. */
  readonly #tokens = new Map<string | undefined, string>();

  constructor(endpoint: string) {
    const options = { 'grpc.max_receive_message_length': -1, 'grpc.enable_http_proxy': 0 };
    const gzip = { ...options, 'grpc.default_compression_algorithm': compressionAlgorithms.gzip };
    this.#endpoint = endpoint;
    this.#plain = new Client(endpoint, credentials.createInsecure(), options);
    this.#gzip = new Client(endpoint, credentials.createInsecure(), gzip);
  }

  /** The response, or `{ error }`. For RangeStream it is all chunks merged; for other streams, the first response. */
  async call(request: Request): Promise<Message> {
    const route = request.via === 'json' ? ROUTES[request.method.replace(/.*\./, '')] : undefined;
    const response = await (route === undefined ? this.#overGrpc(request) : this.#overJson(request, route));
    if (response['token']) this.#tokens.set(request.message['name'], response['token']);
    return response;
  }

  /** On the wire, each kind of method is a stream in both directions. */
  open({ method, user, via }: Omit<Request, 'message'>) {
    const { path, requestSerialize, responseDeserialize } = definitionOf(method);
    const metadata = new Metadata();
    const token = this.#tokens.get(user);
    if (token !== undefined) metadata.set('token', token);
    const client = via === 'gzip' ? this.#gzip : this.#plain;
    return client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize, metadata);
  }

  #overGrpc(request: Request): Promise<Message> {
    const { requestStream, responseStream } = definitionOf(request.method);
    const isRange = request.method === 'KV.RangeStream';
    const stream = this.open(request);
    const responses: Message[] = [];
    stream.write(request.message);
    if (!requestStream) stream.end();
    return new Promise((resolve) => {
      stream.on('error', ({ code, details }: ServiceError) => resolve({ error: [code, details] }));
      stream.on('end', () => resolve(isRange ? merged(responses) : (responses[0] ?? {})));
      stream.on('data', (response: Message) => {
        responses.push(response);
        if (!responseStream || isRange) return;
        resolve(response);
        stream.cancel();
      });
    });
  }

  /** The response as over gRPC, with the HTTP status and with the names and types of its JSON fields. */
  async #overJson({ method, message, user }: Request, route: string): Promise<Message> {
    const { responseStream, responseSerialize, responseDeserialize } = definitionOf(method);
    const token = this.#tokens.get(user);
    const response = await fetch(`http://${this.#endpoint}/v3/${route}`, {
      method: 'POST',
      headers: token === undefined ? {} : { authorization: token },
      body: JSON.stringify(message, function (this: Message, name, value: unknown) {
        return Buffer.isBuffer(this[name]) ? this[name].toString('base64') : value;
      }),
    });
    const json = JSON.parse(responseStream ? await firstLine(response) : await response.text()) as Message;
    const failure = typeof json['error'] === 'object' ? json['error'] : response.ok ? undefined : json;
    if (failure !== undefined)
      return { error: [failure.grpc_code ?? failure.code, failure.message], http: response.status };
    const result = responseStream ? json['result'] : json;
    return { ...responseDeserialize(responseSerialize(result)), fields: [...new Set(fieldsOf(result))].sort() };
  }

  [Symbol.dispose](): void {
    this.#plain.close();
    this.#gzip.close();
  }
}

function merged(responses: readonly Message[]): Message {
  const chunks = responses.map((response) => response['range_response']);
  return { ...chunks.at(-1), kvs: chunks.flatMap(({ kvs }) => kvs) };
}

async function firstLine({ body }: Response): Promise<string> {
  let text = '';
  for await (const bytes of body ?? []) {
    text += Buffer.from(bytes).toString();
    if (text.includes('\n')) break;
  }
  return text.split('\n')[0] ?? '';
}

function fieldsOf(value: unknown, path = ''): string[] {
  if (typeof value !== 'object' || value === null) return [`${path}: ${typeof value}`];
  return Object.entries(value).flatMap(([name, each]) =>
    fieldsOf(each, Array.isArray(value) ? path : `${path}.${name}`),
  );
}
