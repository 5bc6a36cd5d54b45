import path from 'node:path';
import type { Export } from './surface.js';

/** A part of a module's page. */
export interface NameGroup {
  readonly title: string;
  /** Matches `FILE#NAME`, where the file is that of the declaration, from the package's `src` on, without `.ts`. */
  readonly pattern: RegExp;
}

/** The modules whose names serve several kinds of readers. A name is in the first group that matches. */
export const NAME_GROUPS: Readonly<Record<string, readonly NameGroup[]>> = {
  '@lolraft/raft-core': [
    {
      title: 'For apps: nodes, apps and calls',
      pattern: /^(node\/(?!system-clock)|input\/|ports\/(app|durable-state#)|model\/ids#)/,
    },
    {
      title: 'For apps: status, members and settings',
      pattern:
        /^(model\/(configuration|membership|group-)|consensus\/options|model\/service#(?!.*(Request|Response|Item)$))/,
    },
    { title: 'For apps: services', pattern: /^(ports\/mounted-service|model\/(service-description|access))#/ },
    { title: 'For apps: errors', pattern: /^model\/(errors|damaged-directory)#/ },
    {
      title: 'For authors of adapters: storage',
      pattern: /^(ports\/(storage|group-write|directory-format|stored-entries)#|model\/(entry|state#|notes#|crc32c#))/,
    },
    { title: 'For authors of adapters: snapshot stores', pattern: /^ports\/(snapshot|archive#)/ },
    { title: 'For authors of adapters: transports', pattern: /^(ports\/transport|model\/service)#/ },
    { title: 'For authors of adapters: clocks', pattern: /^(ports\/clock|node\/system-clock)#/ },
    { title: 'For authors of the protocol: messages', pattern: /^model\/(messages|seat|versions|features)#/ },
    { title: 'For authors of the protocol: consensus and sessions', pattern: /^(consensus|sessions)\// },
  ],
};

/** The exports by the titles of their groups, in the order of `groups`. @throws if an export is in no group. */
export function groupExports(exports: readonly Export[], groups: readonly NameGroup[]): Map<string, Export[]> {
  const grouped = new Map(groups.map(({ title }) => [title, [] as Export[]]));
  for (const each of exports) {
    const file = each.symbol.declarations?.[0]?.getSourceFile().fileName ?? '';
    const key = `${file.replace(/^.*\/src\//, '').slice(0, -path.extname(file).length)}#${each.name}`;
    const group = groups.find(({ pattern }) => pattern.test(key));
    if (group === undefined) throw new Error(`${key} is in no group: add it to tools/book/src/api/name-groups.ts`);
    grouped.get(group.title)?.push(each);
  }
  return grouped;
}
