import { createReadStream, fstatSync, ReadStream } from 'node:fs';
import { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { bytesToJson, EXIT } from '@lolraft/cli';
import { commandProcess, print, processTerminal } from '@lolraft/cli/internal';
import { CrossShardError, type KvsClient, KvsError, MAX_TXN_OPERATIONS, putKey } from '@lolraft/kvs-client';
import { RaftError } from '@lolraft/raft-core';
import { keyOfBytes } from '@lolraft/sharding/client';
import { holdsKey } from '@lolraft/sharding/client/internal';
import { Command } from 'commander';
import { type LeasedPair, LoadedLeases, withLeaseTimes } from './bulk-leases.js';
import { dumpLines, FAILURE_LINE, type NumberedPair, pairsOf } from './bulk-lines.js';
import { printBytes } from './io.js';
import { addClientOptions, type ClientOptions, refuseEncoding, withClient } from './session.js';

/** Size limit of a batch. Every server accepts a transaction of this size. */
const BATCH_BYTES = 256 * 1024;
/** An error message shows at most this many bytes of a key. */
const SHOWN_KEY_BYTES = 200;

/** The warning about what every dump drops. A client cannot count the last three items. */
const NOT_DUMPED =
  "a dump has no revisions, versions, history, history limits, fencing tokens of guards, or etcd's users and roles. " +
  'To keep those, use "kvs snapshot save"';

function warn(text: string): void {
  processTerminal.note(`kvs: warning: ${text}`);
}

function dump(): Command {
  return addClientOptions(new Command('dump').description('print all keys and values of one revision as JSON lines'))
    .option('--prefix <prefix>', 'only keys with this prefix')
    .addHelpText(
      'after',
      '\nEach line is {"key": "...", "value": "..."}. A key with a lease also has "lease": {"id", "ttl", "left"}, in\n' +
        'milliseconds. All else is dropped, such as revisions, and leases without keys.\n' +
        'Each line also has the field "dump", by which load notices missing lines.\n' +
        'If the revision is compacted meanwhile, the dump fails: repeat it, or save a snapshot.\n',
    )
    .action(async (options: ClientOptions & { readonly prefix?: string }) => {
      await withClient(options, async (client) => {
        refuseEncoding(options, 'a dump');
        try {
          const pairs = withLeaseTimes(client, client.range({ prefix: options.prefix ?? '' }));
          for await (const line of dumpLines(pairs)) await printBytes(line);
        } catch (error) {
          await printBytes(FAILURE_LINE);
          throw error;
        }
        warn(NOT_DUMPED);
        return EXIT.ok;
      });
    });
}

function load(): Command {
  return addClientOptions(new Command('load').description('set all keys of a dump, from standard input'))
    .option('--partial', 'accept a dump that lacks lines, as after head or grep')
    .addHelpText(
      'after',
      '\nIt writes up to 128 keys at a time, each batch atomically. It checks a file before the first write.\n' +
        'Keys get a new lease for the time that theirs had left, unless the store still has that lease.\n' +
        'Keys that are not in the dump stay as they are. If loading fails, start it again from the beginning.\n',
    )
    .action(async (options: ClientOptions & { readonly partial?: true }) => {
      await withClient(options, async (client) => {
        refuseEncoding(options, 'a dump');
        const { partial } = options;
        const input = await checkedInput(partial);
        const leases = new LoadedLeases(client);
        let keys = 0;
        try {
          for await (const batch of batchesOf(pairsOf(input, { partial, warn })))
            for await (const written of write(client, leases, await leases.attach(batch))) keys += written;
        } catch (error) {
          if (options.json !== true) processTerminal.note(`kvs: loaded ${keys} keys, then it failed`);
          throw error;
        }
        const { expiredKeys } = leases;
        if (expiredKeys > 0) warn(`keys that were left out, because their lease has ended: ${expiredKeys}`);
        print(options.json === true ? JSON.stringify({ keys }) : `loaded ${keys}`);
        return EXIT.ok;
      });
    });
}

/** Standard input. A regular file is parsed to its end first, so that a faulty one changes no key. */
async function checkedInput(partial: boolean | undefined): Promise<Readable> {
  const { stdin } = commandProcess();
  if (!(stdin instanceof ReadStream && 'fd' in stdin && typeof stdin.fd === 'number')) return stdin;
  const { fd } = stdin;
  if (!fstatSync(fd).isFile()) return stdin;
  await finished(Readable.from(pairsOf(stdin, { partial })).resume());
  // Another program may have read the beginning of the file.
  const start = Math.max(0, fstatSync(fd).size - stdin.bytesRead);
  return createReadStream('', { fd, start, autoClose: false });
}

/**
 * Writes a batch in one transaction or, if the keys are in several shards, in one for each of them.
 * @yields the number of keys of each transaction.
 */
async function* write(
  client: KvsClient,
  leases: LoadedLeases,
  batch: readonly LeasedPair[],
): AsyncGenerator<number, void, undefined> {
  if (batch.length === 0) return;
  try {
    await client.txn(
      [],
      batch.map(({ key, value, leaseId }) => putKey(key, value, false, leaseId === 0 ? undefined : { lease: leaseId })),
    );
    yield batch.length;
  } catch (error) {
    if (error instanceof CrossShardError) {
      for (const shard of error.shards)
        yield* write(
          client,
          leases,
          batch.filter(({ key }) => holdsKey(shard, keyOfBytes(key))),
        );
      return;
    }
    if (error instanceof KvsError && error.code === 'LEASE_NOT_FOUND') {
      const alive = await leases.dropEnded(batch);
      if (alive.length === batch.length) throw error;
      return yield* write(client, leases, alive);
    }
    if (!(error instanceof RaftError) || error.code !== 'ENTRY_TOO_LARGE') throw error;
    const [first] = batch;
    if (first !== undefined && batch.length === 1) throw tooLarge(first, error);
    // Only the server knows its limit, and it does not say which value is over it.
    for (const pair of batch) yield* write(client, leases, [pair]);
  }
}

function tooLarge({ line, key }: NumberedPair, cause: RaftError): RaftError {
  const name = JSON.stringify(bytesToJson(key.subarray(0, SHOWN_KEY_BYTES)));
  const advice = 'leave the line out and add --partial, or raise --max-value-bytes of the nodes';
  return new RaftError(cause.code, `line ${line}, key ${name}: ${cause.message}; ${advice}`, { cause });
}

/** Groups the pairs into batches that fit in one transaction. A transaction cannot change a key twice. */
async function* batchesOf(pairs: AsyncIterable<NumberedPair>): AsyncGenerator<NumberedPair[], void, undefined> {
  let batch = new Map<string, NumberedPair>();
  let size = 0;
  for await (const pair of pairs) {
    const name = Buffer.from(pair.key).toString('latin1');
    const bytes = pair.key.length + pair.value.length;
    if (batch.size > 0 && (batch.size === MAX_TXN_OPERATIONS || size + bytes > BATCH_BYTES || batch.has(name))) {
      yield [...batch.values()];
      batch = new Map();
      size = 0;
    }
    batch.set(name, pair);
    size += bytes;
  }
  if (batch.size > 0) yield [...batch.values()];
}

export function bulkCommands(): Command[] {
  return [dump(), load()];
}
