import {
  type Client,
  type ClientDuplexStream,
  type ClientReadableStream,
  credentials,
  loadPackageDefinition,
  makeGenericClientConstructor,
  type ServiceDefinition,
  type ServiceError,
  status,
} from '@grpc/grpc-js';
import { loadFileDescriptorSetFromBuffer, loadSync } from '@grpc/proto-loader';
import { expect } from 'chai';
import { service } from 'grpc-health-check';
import { after, before, describe, it } from 'mocha';
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { createRequire } from 'node:module';
import path from 'node:path';
import { type Served, serveKvs } from './support/servers.js';

type AnyClient = Client & Record<string, (...args: any[]) => any>;

const SERVICES = [
  ...['Auth', 'Cluster', 'KV', 'Lease', 'Maintenance', 'Watch'].map((name) => `etcdserverpb.${name}`),
  ...['grpc.health.v1.Health', 'v3electionpb.Election', 'v3lockpb.Lock'],
];

/** The message `FileDescriptorSet` of these files. */
function setOf(files: readonly Uint8Array[]): Buffer {
  const length = (bytes: number): number[] => (bytes < 0x80 ? [bytes] : [(bytes & 0x7f) | 0x80, ...length(bytes >> 7)]);
  return Buffer.concat(files.flatMap((file) => [Buffer.from([10, ...length(file.length)]), file]));
}

describe("tools at the port of etcd's API", () => {
  let kvs: Served;
  const clients: Client[] = [];
  const open = (definition: ServiceDefinition): AnyClient => {
    const client = new (makeGenericClientConstructor(definition, ''))(kvs.endpoints[0]!, credentials.createInsecure());
    clients.push(client);
    return client as AnyClient;
  };

  before(async () => {
    const ready = async (endpoint: string) => {
      const response = await fetch(`http://${endpoint}/health`).catch(() => undefined);
      return { code: response?.ok === true ? 0 : 1, stdout: '', error: '' };
    };
    kvs = await serveKvs(1, [], { ready });
  });
  after(async () => {
    for (const client of clients) client.close();
    await kvs[Symbol.asyncDispose]();
  });

  it('check and watch its health', async () => {
    const health = open(service);
    const check = (name: string): Promise<object> =>
      new Promise((resolve, reject) => {
        health['check']!({ service: name }, (error: ServiceError | null, response: object) => {
          if (error === null) resolve(response);
          else reject(error);
        });
      });
    expect(await check('')).to.deep.equal({ status: 'SERVING' });
    const refused = await check('unknown').catch((error: unknown) => error);
    expect(refused).to.include({ code: status.NOT_FOUND });
    const watch = health['watch']!({ service: '' }) as ClientReadableStream<object>;
    const [first] = (await once(watch, 'data')) as [object];
    expect(first).to.deep.equal({ status: 'SERVING' });
    watch.on('error', () => undefined);
    watch.cancel();
  });

  for (const version of ['v1', 'v1alpha']) {
    it(`find all services by reflection ${version}, and can call them`, async () => {
      const folder = path.dirname(createRequire(import.meta.url).resolve('@grpc/reflection/package.json'));
      const file = path.join(folder, `build/proto/grpc/reflection/${version}/reflection.proto`);
      const name = `grpc.reflection.${version}.ServerReflection`;
      const reflection = open(loadSync(file, { oneofs: true })[name] as ServiceDefinition);
      const stream = reflection['ServerReflectionInfo']!() as ClientDuplexStream<object, any>;
      const responses: any[] = [];
      stream.on('data', (response) => responses.push(response));
      const ended = once(stream, 'end');
      stream.write({ listServices: '*' });
      // More than a connection takes at once.
      const symbols = Array.from({ length: 5 }, () => SERVICES).flat();
      for (const symbol of symbols) stream.write({ fileContainingSymbol: symbol });
      stream.end();
      await ended;
      const [listed, ...described] = responses;
      expect(listed.listServicesResponse.service.map((each: { name: string }) => each.name).sort()).to.deep.equal(
        SERVICES,
      );
      expect(described.map(({ originalRequest }) => originalRequest.fileContainingSymbol)).to.deep.equal(symbols);

      const files = described[SERVICES.indexOf('v3lockpb.Lock')].fileDescriptorResponse.fileDescriptorProto;
      expect(files[0].toString(), 'tools resolve types by the imports').to.include('etcdserverpb/rpc.proto');
      const definitions = loadFileDescriptorSetFromBuffer(setOf(files));
      expect(loadPackageDefinition(definitions)).to.have.property('v3lockpb');
      const kv = open(definitions['etcdserverpb.KV'] as ServiceDefinition);
      const key = Buffer.from(version);
      const call = (method: string, request: object): Promise<any> =>
        new Promise((resolve, reject) => {
          kv[method]!(request, (error: ServiceError | null, response: object) => {
            if (error === null) resolve(response);
            else reject(error);
          });
        });
      await call('Put', { key, value: Buffer.from('by reflection') });
      expect((await call('Range', { key })).kvs[0].value.toString()).to.equal('by reflection');
    });
  }

  it('find its metrics, also under names of etcd, and its versions', async () => {
    const at = `http://${kvs.endpoints[0]!}`;
    const metrics = await (await fetch(`${at}/metrics`)).text();
    expect(metrics.split('\n')).to.include.members(['etcd_server_has_leader 1', 'etcd_server_is_leader 1']);
    expect(metrics)
      .to.match(/^process_cpu_seconds_total /m)
      .and.to.match(/^lol_\w+\{.*group="main".*\} \d/m);
    const versions = (await (await fetch(`${at}/version`)).json()) as object;
    expect(versions).to.have.all.keys('etcdserver', 'etcdcluster', 'storage');
    for (const version of Object.values(versions)) expect(version).to.match(/^\d+\.\d+\.\d+$/);
  });

  it('may send a body with a GET, as Patroni does', async () => {
    const { port, hostname } = new URL(`http://${kvs.endpoints[0]!}`);
    // fetch does not allow a body with a GET.
    const outgoing = request({ port, hostname, path: '/version', headers: { 'content-length': 2 } }).end('{}');
    const [response] = (await once(outgoing, 'response')) as [IncomingMessage];
    response.resume();
    expect(response.statusCode).to.equal(200);
  });
});
