import { fileURLToPath } from 'node:url';
import { type LocalApp, localCommand, type LocalOptions, integerParser } from '@lolraft/cli/local/internal';

/** Describes the key-value server for a local trial cluster. */
export const LOCAL_KVS: LocalApp = {
  program: fileURLToPath(new URL('../../../../apps/kvs/bin/kvs.cjs', import.meta.url)),
  what: 'a replicated key-value cluster',
  folder: '.lol-data',
  lines: (endpoints) => [
    `export KVS_ENDPOINTS=${endpoints.join(',')}`,
    'npx kvs put hello world          # write a key',
    'npx kvs get hello                # read it',
    'npx kvs status --watch           # watch the nodes while you do the next thing',
  ],
};

export interface DemoOptions extends LocalOptions {
  readonly demo: boolean;
  readonly shards: boolean;
  /** The number of keys that the demo writes before it kills a node. */
  readonly writes: number;
  readonly keep: boolean;
  readonly stay: boolean;
}

/** Exits the process on `--help` or invalid arguments. */
export function parseOptions(args: readonly string[]): DemoOptions {
  return localCommand(LOCAL_KVS)
    .option('--lock', 'run the lock service instead; add --help for its options')
    .option('--demo', 'show how it works: write, kill the leader, go on, restart, check; uses its own folder', false)
    .option('--shards', 'show how keys are split over many groups, and a new node takes its share', false)
    .option(
      '--writes <count>',
      'demo: how many keys to write first',
      integerParser('the number of writes', 1, 100_000),
      1000,
    )
    .option('--keep', 'demo: keep its folder', false)
    .option('--stay', 'demo and shards: keep the nodes and their status pages running until Ctrl-C', false)
    .parse(args, { from: 'user' })
    .opts<DemoOptions>();
}
