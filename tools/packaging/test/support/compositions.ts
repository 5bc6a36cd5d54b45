import { readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../../src/workspace.js';

type Edit = readonly [from: RegExp, to: string];

/** What a user might install and compose. */
export interface Composition {
  /** Direct dependencies only. */
  readonly packages: readonly string[];
  /** The edits that adapt the counter in examples/parts.ts to these packages. */
  readonly edits: readonly Edit[];
}

const MEMORY: readonly Edit[] = [
  [/import \{ openStorage \}.*\n/, "import { MemoryStorage } from '@lolraft/storage-memory';\n"],
  [/storage: await openStorage.*\n/, 'storage: new MemoryStorage(),\n'],
];
const ROCKSDB: readonly Edit[] = [
  [/import \{ openStorage \}.*\n/, "import { RocksStorage } from '@lolraft/storage-rocksdb';\n"],
  [/await openStorage/, 'await RocksStorage.open'],
];
const NO_SNAPSHOTS: readonly Edit[] = [
  [/import \{ FsSnapshots \}.*\n/, ''],
  [/ *snapshots: new FsSnapshots.*\n/, ''],
];
const GRPC: readonly Edit[] = [
  [/import \{ WsTransport \}.*\n/, "import { GrpcTransport } from '@lolraft/transport-grpc';\n"],
  [/new WsTransport/, 'new GrpcTransport'],
  [/ws:\/\//, 'grpc://'],
];
const BUCKET = `new S3Snapshots({
    bucket: 'lol',
    client: {
      endpoint: process.env['S3_ENDPOINT'] ?? '', region: 'us-east-1', forcePathStyle: true,
      credentials: { accessKeyId: 'testkey', secretAccessKey: 'testsecret' },
    },
  })`;

export const COMPOSITIONS: readonly Composition[] = [
  { packages: ['raft-core', 'storage-memory', 'transport-ws'], edits: [...MEMORY, ...NO_SNAPSHOTS] },
  { packages: ['raft-core', 'storage-rocksdb', 'transport-ws', 'snapshot-fs'], edits: ROCKSDB },
  {
    packages: ['raft-core', 'storage-memory', 'transport-grpc', 'snapshot-s3'],
    edits: [
      ...MEMORY,
      ...GRPC,
      [/import \{ FsSnapshots \}.*\n/, "import { S3Snapshots } from '@lolraft/snapshot-s3';\n"],
      [/snapshots: new FsSnapshots.*\n/, `snapshots: ${BUCKET},\n`],
    ],
  },
];

/** The counter of examples/parts.ts for this composition, with `base` instead of port 7000. */
export function counterSource({ edits }: Composition, base: number): string {
  const source = readFileSync(path.join(root, 'examples/parts.ts'), 'utf8');
  return [...edits, [/7000/g, String(base)] as const].reduce((text, [from, to]) => {
    if (text.search(from) < 0) throw new Error(`examples/parts.ts has no ${String(from)}`);
    return text.replace(from, to);
  }, source);
}
