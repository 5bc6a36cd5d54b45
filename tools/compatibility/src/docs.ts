import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { FIXTURES } from './fixtures.js';
import { Project } from './project.js';

/**
 * The programs whose output is recorded. They need no other process, and end by themselves.
 * Those with several nodes or `testCluster` are left out: they cost more, and a busy machine exceeds their timeouts.
 */
const RUNNABLE = [
  'docs-sharding/main.mts',
  'docs-snapshots/snapshot.mts',
  'docs-sqlite/bank.mts',
  'docs-state-on-disk/notes.mts',
  'packages-raft-core/node.mts',
  'packages-raft-metrics/metrics.ts',
  'packages-snapshot-fs/folder.mts',
  'packages-storage-rocksdb/rocksdb.mts',
  'packages-storage-wal/wal.mts',
  'packages-transport-grpc/grpc.mts',
  'packages-transport-ws/ws.mts',
];
const PROGRAMS_AT_ONCE = 4;
/** A program may import an example that its page links to by name. */
const LINKED_EXAMPLE = /\[(\w+\/\w+\.ts)\]\(\.\.\/examples\/\1\)/g;

interface Pages {
  readonly pages: () => string[];
  readonly blocksOf: (page: string) => { page: string; line: number; language: string; text: string }[];
}

/** Runs a program of the docs. Its output lacks what may vary: log indexes and snapshot sizes. */
export async function outputOf(project: Project, program: string): Promise<string> {
  const output = await project.run([await project.prepare(program)]);
  return output.replaceAll(/entry \d+( in \d+ bytes)?/g, 'entry N');
}

/** Copies the programs that the release's own tests find in its pages, and records what they print. */
export async function recordDocs(checkout: string, release: string): Promise<void> {
  const load = (name: string): Promise<unknown> =>
    import(pathToFileURL(path.join(checkout, 'tools/integration/dist/test/support/pages', name)).href);
  const { pages, blocksOf } = (await load('pages.js')) as Pages;
  const { AMBIENT_DECLARATIONS } = (await load('ambient-declarations.js')) as { AMBIENT_DECLARATIONS: string };
  const docs = path.join(FIXTURES, release, 'examples/docs');
  for (const { page, line, language, text } of pages().flatMap(blocksOf)) {
    // Blocks such as `ts options` and `ts recipe` are excerpts, or need a framework.
    if (!/^(ts$|js\b)/.test(language)) continue;
    // One folder per page, so that its programs can import each other by the file names in their first lines.
    const name = /^\/\/ (\S+\.m?[jt]s)\n/.exec(text)?.[1] ?? `line-${line}.${language.slice(0, 2)}`;
    const file = path.join(docs, page.replace(/(\/README)?\.md$/, '').replaceAll('/', '-'), name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text);
    for (const [, linked = ''] of readFileSync(path.join(checkout, page), 'utf8').matchAll(LINKED_EXAMPLE))
      cpSync(path.join(checkout, 'examples', linked), path.join(path.dirname(file), linked));
  }
  writeFileSync(path.join(docs, 'ambient-declarations.ts'), AMBIENT_DECLARATIONS);

  using project = new Project(path.join(checkout, 'node_modules'), release, 'examples/docs');
  if (project.problems !== '') throw new Error(project.problems);
  const outputs = Object.fromEntries(RUNNABLE.map((program) => [program, '']));
  const waiting = RUNNABLE.values();
  const work = async (): Promise<void> => {
    for (const program of waiting) outputs[program] = await outputOf(project, program);
  };
  await Promise.all(Array.from({ length: PROGRAMS_AT_ONCE }, work));
  writeFileSync(path.join(docs, 'outputs.json'), `${JSON.stringify(outputs, undefined, 2)}\n`);
}
