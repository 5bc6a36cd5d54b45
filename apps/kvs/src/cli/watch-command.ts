import { EXIT } from '@lolraft/cli';
import { wholeNumber } from '@lolraft/cli/internal';
import type { Change, KvsClient, WatchedKeys } from '@lolraft/kvs-client';
import { followKeys } from '@lolraft/kvs-client/internal';
import { InvalidArgumentError, systemClock } from '@lolraft/raft-core';
import { Command, Option } from 'commander';
import { changeView } from '../api/json/views.js';
import { runForChange } from './change-command.js';
import { decodeText, type Encoding, jsonBytes, printBytes, displayBytes, TAB } from './io.js';
import { addClientOptions, type ClientOptions, encodingOf, withClient } from './session.js';

const HELP = `
Each change is a line: put, the key and the value, or delete and the key, with tabs between them.

The command of --exec runs once for each change, in order, and the next change waits for it. It gets the new value on standard
input, unchanged; with --json, the change as JSON. Its environment has LOL_WATCH_TYPE (put or delete), LOL_WATCH_REVISION,
LOL_WATCH_KEY, LOL_WATCH_VALUE and, with --prev, LOL_WATCH_PREVIOUS. Binary or oversized data is left out
there. If the command fails, the watch ends with exit code 1, and shows how to resume.

With --initial, each present key comes first, as a put. If later changes are compacted before they are read, the watch
continues with the difference to the present keys. For that, it keeps all watched values in memory. To resume, run it again.

A store with shards has no revision in common: there, a watch begins from now on.
`;

interface WatchFlags extends ClientOptions {
  readonly to?: string;
  readonly prefix?: string;
  readonly fromRevision?: string;
  readonly initial?: true;
  readonly prev?: true;
  readonly only?: 'puts' | 'deletions';
  readonly exec?: string;
}

function keysOf(key: string | undefined, { prefix, to }: WatchFlags, encoding: Encoding): WatchedKeys {
  if (prefix !== undefined) {
    if (key !== undefined || to !== undefined) throw new InvalidArgumentError('--prefix takes no key or --to');
    return { prefix: decodeText(prefix, encoding, 'the prefix') };
  }
  if (key === undefined) {
    if (to !== undefined) throw new InvalidArgumentError('--to needs a first key');
    return 'all';
  }
  const first = decodeText(key, encoding, 'the key');
  return to === undefined ? { key: first } : { from: first, to: decodeText(to, encoding, 'the end') };
}

function lineOf(change: Change, hasPrevious: boolean, encoding: Encoding): Uint8Array[] {
  const parts = [Buffer.from(change.type), TAB, displayBytes(change.key, encoding)];
  if (change.type === 'put') parts.push(TAB, displayBytes(change.value, encoding));
  else if (hasPrevious) parts.push(TAB);
  if (hasPrevious) parts.push(TAB, displayBytes(change.prevKv?.value ?? new Uint8Array(0), encoding));
  return parts;
}

/** The present keys as puts, and then their changes. */
async function* withInitial(client: KvsClient, keys: WatchedKeys, { prev, only }: WatchFlags): AsyncGenerator<Change> {
  for await (const changes of followKeys(client, keys, { clock: systemClock() }))
    for (const change of changes)
      if (only === undefined || (only === 'puts') === (change.type === 'put'))
        yield prev === true ? change : { ...change, prevKv: undefined };
}

export function watchCommand(): Command {
  return addClientOptions(new Command('watch').description('print changes of keys as they are made'))
    .argument('[key]', 'the key; without it, all keys')
    .option('--to <key>', 'watch all keys from the first one up to this one')
    .option('--prefix <prefix>', 'watch all keys with this prefix')
    .option('--from-revision <n>', 'begin with the changes of this revision (default: those from now on)')
    .addOption(new Option('--initial', 'begin with the present values').conflicts('fromRevision'))
    .option('--prev', 'also print the previous value, in a last column')
    .addOption(new Option('--only <kind>', 'only changes of this kind').choices(['puts', 'deletions']))
    .option('--exec <command>', 'run this shell command for each change, and print nothing')
    .addHelpText('after', HELP)
    .action(async (key: string | undefined, options: WatchFlags) => {
      await withClient(options, async (client) => {
        const encoding = encodingOf(options);
        const { fromRevision, prev = false, only, exec, json = false } = options;
        const keys = keysOf(key, options, encoding);
        const watch =
          options.initial === true
            ? undefined
            : client.watch(keys, {
                prevKv: prev,
                ...(fromRevision !== undefined && { fromRevision: wholeNumber(fromRevision, 'from-revision') }),
                ...(only !== undefined && { only }),
              });
        for await (const change of watch ?? withInitial(client, keys, options)) {
          const view = json ? JSON.stringify(changeView(change, (bytes) => jsonBytes(bytes, encoding))) : undefined;
          if (exec !== undefined) await runForChange(exec, change, view, encoding, watch?.revision !== undefined);
          else await printBytes(...(view === undefined ? lineOf(change, prev, encoding) : [Buffer.from(view)]));
        }
        return EXIT.ok;
      });
    });
}
