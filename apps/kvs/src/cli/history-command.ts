import { EXIT } from '@lolraft/cli';
import { print, table, wholeNumber } from '@lolraft/cli/internal';
import type { KvsClient, ShardStats } from '@lolraft/kvs-client';
import { Command } from 'commander';
import { type Encoding, inlineText, jsonBytes } from './io.js';
import { addClientOptions, type ClientOptions, encodingOf, withClient } from './session.js';

interface Flags extends ClientOptions {
  readonly revisions?: string;
  readonly bytes?: string;
}

const ALL = 'all';

function parseBound(text: string, what: string): number {
  return text === ALL ? Number.MAX_SAFE_INTEGER : wholeNumber(text, what);
}

function formatBound(bound: number): string {
  // Shards use `MAX_SAFE_INTEGER - 1` for unlimited revisions.
  return bound >= Number.MAX_SAFE_INTEGER - 1 ? ALL : String(bound);
}

async function retain(client: KvsClient, { revisions, bytes }: Flags): Promise<void> {
  if (revisions === undefined && bytes === undefined) return;
  await client.setRetention({
    ...(revisions !== undefined && { revisions: parseBound(revisions, 'revisions') }),
    ...(bytes !== undefined && { bytes: parseBound(bytes, 'bytes') }),
  });
}

function tableOf(stores: readonly ShardStats[], encoding: Encoding): string {
  const [first] = stores;
  const revisionsOf = ({ compactRevision, revision }: ShardStats): string => `${compactRevision} to ${revision}`;
  if (stores.length > 1 || first === undefined)
    return table([
      ['KEYS FROM', 'REVISIONS', 'BYTES', 'AT MOST'],
      ...stores.map((one, i) => [
        ...[i === 0 ? '' : inlineText(one.range.key, encoding), revisionsOf(one)],
        ...[String(one.historyBytes), formatBound(one.retention.bytes)],
      ]),
    ]);
  const { historyBytes, retention } = first;
  return table([
    ['revisions', revisionsOf(first), `at most ${formatBound(retention.revisions)}`],
    ['bytes', String(historyBytes), `at most ${formatBound(retention.bytes)}`],
  ]);
}

/** `kvs history`: shows or sets the history retention of the store. */
export function historyCommand(): Command {
  return addClientOptions(
    new Command('history').description('show how much history is kept, or set its limits; see kvs compact'),
  )
    .option('--revisions <n|all>', 'keep at most this many revisions')
    .option('--bytes <n|all>', 'keep at most this many bytes of replaced and deleted values, per shard')
    .action(async (options: Flags) => {
      await withClient(options, async (client) => {
        await retain(client, options);
        const encoding = encodingOf(options);
        const stores: ShardStats[] = [];
        for await (const one of client.shardStats()) stores.push(one);
        if (options.json !== true) print(tableOf(stores, encoding));
        else
          for (const [i, one] of stores.entries()) {
            const { range, revision, compactRevision, historyChanges, historyBytes, retention } = one;
            const from = i === 0 ? undefined : jsonBytes(range.key, encoding);
            print(JSON.stringify({ from, revision, compactRevision, historyChanges, historyBytes, retention }));
          }
        return EXIT.ok;
      });
    });
}
