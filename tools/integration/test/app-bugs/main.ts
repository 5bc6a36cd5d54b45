import { existsSync } from 'node:fs';
import path from 'node:path';
import { GrpcClientTransport, GrpcTransport, type GrpcTransportOptions } from '@lolraft/transport-grpc';
import { type DeclaredNode, start } from 'lolraft';
import * as apps from './apps.js';

type Security = Pick<GrpcTransportOptions, 'tls' | 'access'>;
type Options = { name: 'blocking'; id: string; members: Record<string, string>; folder: string };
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
  app: apps[name],
  onError: (error, call) =>
    console.error(`onError ${call.kind} ${call.name}: ${JSON.stringify((error as Error).stack)}`),
});
if (name === 'blocking') {
  const file = path.join(options.folder, '..', 'cron');
  node.cron('digest', '* * * * * *', async () => existsSync(`${file}.due`) && node.commands.block(file));
}
console.log('"msg":"ready"');
