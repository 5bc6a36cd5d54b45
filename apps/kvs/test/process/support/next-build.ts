import { changedProgram } from '@lolraft/tool-process-kit';

interface Patch {
  /** A part of a compiled module's path, and the end of that path. */
  readonly folder: string;
  readonly file: string;
  readonly from: string;
  readonly to: string;
}

const CORE = '/raft-core/';

/**
 * The next build knows cluster version 11, which has a new entry kind: each new leader begins its term with such an
 * entry. Before the raise it writes the same as this build. It also treats guarded changes as commands of version 11.
 */
const PATCHES: readonly Patch[] = [
  {
    folder: CORE,
    file: '/model/versions.js',
    from: 'export const CLUSTER_VERSION_MAX = 10;',
    to: 'export const CLUSTER_VERSION_MAX = 11;',
  },
  { folder: CORE, file: '/model/versions.js', from: "export const BUILD = '", to: "export const BUILD = 'next-" },
  {
    folder: CORE,
    file: '/model/entry.js',
    from: 'export function isEntryKind(kind) {',
    to: 'export function isEntryKind(kind) { if (kind === 77) return true;',
  },
  { folder: CORE, file: '/model/features.js', from: 'entryKinds: {', to: 'entryKinds: { 77: 11,' },
  {
    folder: CORE,
    file: '/consensus/election/first-entries.js',
    from: 'record === undefined ? [NOOP] :',
    to: 'record === undefined ? [s.configuration.clusterVersion >= 11 ? { ...NOOP, kind: 77 } : NOOP] :',
  },
  { folder: '/kvs/', file: '/machine/state/commands-since.js', from: 'guarded: 1', to: 'guarded: 11' },
];

let built: Promise<string> | undefined;

/** The path of the next build's `kvs`: this build with patches. It lets a cluster run two builds. */
export function nextBuild(): Promise<string> {
  return (built ??= build());
}

async function build(): Promise<string> {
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
