import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { GrpcClientTransport, GrpcTransport, type GrpcTransportOptions } from '@lolraft/transport-grpc';
import { type DeclaredNode, start } from 'lolraft';
import * as apps from './apps.js';
import { failure } from './failure.js';

type Security = Pick<GrpcTransportOptions, 'tls' | 'access'>;
type Options = { name: 'blocking' | 'reports'; id: string; members: Record<string, string>; folder: string };
const { name, tls, access, ...options } = JSON.parse(process.argv[2]!) as Options & Security;
const { protocol, host: listen } = new URL(options.members[options.id]!);
const security = { ...(tls && { tls }), ...(access && { access }) };
const grpc = () => ({
  transport: () => new GrpcTransport({ listen, ...security }),
  clientTransport: new GrpcClientTransport(tls && { tls }),
});
const node: DeclaredNode<typeof apps.blocking> = await start({
  ...options,
  ...(protocol.startsWith('grpc') ? grpc() : security),
  app: apps[name as 'blocking'],
  onError: (error, call) =>
    console.error(`onError ${call.kind} ${call.name}: ${JSON.stringify((error as Error).stack)}`),
});
if (name === 'blocking') {
  const file = path.join(options.folder, '..', 'cron');
  node.cron('digest', '* * * * * *', async () => existsSync(`${file}.due`) && node.commands.block(file));
}
if (name === 'reports') {
  // A test writes this file and sends the signal to make a call through this node.
  const file = path.join(options.folder, '..', `${options.id}.call`);
  const { commands, queries } = node as unknown as DeclaredNode<typeof apps.reports>;
  process.on('SIGUSR2', () => {
    const { kind, rows } = JSON.parse(readFileSync(file, 'utf8')) as { kind: 'command' | 'query'; rows: number };
    const call = kind === 'command' ? commands.sum : queries.sumQuery;
    void failure(call(rows, { timeout: 120_000 })).then((text) => console.log(`own call of ${rows}: ${text}`));
  });
}
console.log('"msg":"ready"');
