import type { Package } from '../pages/packages.js';
import { code, table } from './markdown.js';

/** The sections of the page, each with its packages in their order. The last section has all other packages. */
const SECTIONS: Readonly<Record<string, readonly string[]>> = {
  'Raft and its adapters': [
    ...['raft-core', 'raft-client', 'transport-ws', 'transport-grpc'],
    ...['storage-wal', 'storage-rocksdb', 'storage-memory', 'snapshot-s3', 'snapshot-fs'],
  ],
  'Services and their administration': ['kvs', 'kvs-client', 'lock', 'lock-client', 'raftctl'],
  'Your own apps': ['lolraft', 'app', 'app-sqlite', 'sharding', 'app-bridge'],
};

export function packagesPage(packages: readonly Package[]): string[] {
  const shortName = ({ name }: Package): string => name.replace('@lolraft/', '');
  const section = (title: string, some: readonly Package[]): string[] => [
    `## ${title}`,
    table(
      ['package', 'what it is'],
      some.map(({ name, folder, description }) => [`[${code(name)}](../../../${folder}/README.md)`, description]),
    ),
  ];
  const listed = Object.values(SECTIONS).flat();
  const others = packages.filter((each) => !listed.includes(shortName(each)));
  return [
    '# All packages',
    '[Install](../../packages.md) says which of them you need.',
    ...Object.entries(SECTIONS).flatMap(([title, names]) =>
      section(
        title,
        names.flatMap((name) => packages.filter((each) => shortName(each) === name)),
      ),
    ),
    ...section('Shared parts', others),
  ];
}
