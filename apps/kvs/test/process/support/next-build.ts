import { CLUSTER_VERSION_MAX } from '@lolraft/raft-core/internal';
import { changedProgram } from '@lolraft/tool-process-kit';

interface Patch {
  /** A part of a compiled module's path, and the end of that path. */
  readonly folder: string;
  readonly file: string;
  readonly from: string;
  readonly to: string;
}

const CORE = '/raft-core/';

/** The cluster version that only the next build supports. */
export const NEXT_VERSION = CLUSTER_VERSION_MAX + 1;

/**
 * The next version has a new entry kind: each new leader begins its term with such an entry. Before the raise, the next
 * build writes the same as this one. It also treats guarded changes as commands of that version.
 */
const PATCHES: readonly Patch[] = [
  {
    folder: CORE,
    file: '/model/versions.js',
    from: `export const CLUSTER_VERSION_MAX = ${CLUSTER_VERSION_MAX};`,
    to: `export const CLUSTER_VERSION_MAX = ${NEXT_VERSION};`,
  },
  { folder: CORE, file: '/model/versions.js', from: "export const BUILD = '", to: "export const BUILD = 'next-" },
  {
    folder: CORE,
    file: '/model/entry.js',
    from: 'export function isEntryKind(kind) {',
    to: 'export function isEntryKind(kind) { if (kind === 77) return true;',
  },
  { folder: CORE, file: '/model/features.js', from: 'entryKinds: {', to: `entryKinds: { 77: ${NEXT_VERSION},` },
  {
    folder: CORE,
    file: '/consensus/election/first-entries.js',
    from: 'return [...entries, NOOP];',
    to: `return [...entries, s.configuration.clusterVersion >= ${NEXT_VERSION} ? { ...NOOP, kind: 77 } : NOOP];`,
  },
  {
    folder: '/kvs/',
    file: '/machine/app.js',
    from: 'validate(payload, info) {',
    to: `validate(payload, info) {
      if (readCommand(payload).request?.type === 'guarded')
        requireClusterVersion(${NEXT_VERSION}, info.clusterVersion, 'a guarded change');`,
  },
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
