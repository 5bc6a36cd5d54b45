import { changedProgram } from '@lolraft/tool-process-kit';

interface Patch {
  /** A part of a compiled module's address, and its end. */
  readonly folder: string;
  readonly file: string;
  readonly from: string;
  readonly to: string;
}

const CORE = '/raft-core/';

/**
 * The next build knows cluster version 6, which has an entry kind of its own: each new leader then begins its term with one of those.
 * Before the raise it writes what this build does. So with guarded changes, which are a kind of command of version 6 to it.
 */
const PATCHES: readonly Patch[] = [
  {
    folder: CORE,
    file: '/model/versions.js',
    from: 'export const CLUSTER_VERSION_MAX = 5;',
    to: 'export const CLUSTER_VERSION_MAX = 6;',
  },
  { folder: CORE, file: '/model/versions.js', from: "export const BUILD = '", to: "export const BUILD = 'next-" },
  {
    folder: CORE,
    file: '/model/entry.js',
    from: 'export function isEntryKind(kind) {',
    to: 'export function isEntryKind(kind) { if (kind === 77) return true;',
  },
  { folder: CORE, file: '/model/features.js', from: 'entryKinds: {', to: 'entryKinds: { 77: 6,' },
  {
    folder: CORE,
    file: '/consensus/first-entries.js',
    from: 'record === undefined ? [NOOP] :',
    to: 'record === undefined ? [s.configuration.clusterVersion >= 6 ? { ...NOOP, kind: 77 } : NOOP] :',
  },
  { folder: '/kvs/', file: '/state/commands-since.js', from: 'guarded: 1', to: 'guarded: 6' },
];

/** `kvs` of the next build, as a file for `node`: the sources of this one, changed. So two builds meet in one cluster. */
export async function nextBuild(): Promise<string> {
  const done = new Set<Patch>();
  const program = await changedProgram(new URL('../../../src/main.js', import.meta.url), (address, before) =>
    PATCHES.filter(({ folder, file }) => address.includes(folder) && address.endsWith(file)).reduce((text, patch) => {
      if (!text.includes(patch.from)) return text;
      done.add(patch);
      return text.replace(patch.from, patch.to);
    }, before),
  );
  const missing = PATCHES.find((patch) => !done.has(patch));
  if (missing !== undefined)
    throw new Error(`the next build cannot be made: ${missing.file} has no ${JSON.stringify(missing.from)}`);
  return program;
}
