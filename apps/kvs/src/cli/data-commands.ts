import { EXIT } from '@lolraft/cli';
import { commandProcess, print, processTerminal, wholeNumber } from '@lolraft/cli/internal';
import {
  type ChangeOptions,
  type KvsClient,
  MAX_VALUE_BYTES,
  type Expectation,
  type KeyValue,
  NotOnShardsError,
  type Range,
} from '@lolraft/kvs-client';
import { InvalidArgumentError, type ReadLevel } from '@lolraft/raft-core';
import { Command, Option } from 'commander';
import { keyValueView } from '../api/json/views.js';
import { deleteInParts, needsParts } from './delete-in-parts.js';
import {
  decodeText,
  type Encoding,
  inlineText,
  isBinary,
  jsonBytes,
  printBytes,
  printRaw,
  readStdin,
  readValueFile,
  displayBytes,
  TAB,
} from './io.js';
import { leaseId, timeToLive } from './lease-commands.js';
import { addClientOptions, type ClientOptions, encodingOf, withClient } from './session.js';

function jsonOf(kv: KeyValue, encoding: Encoding): object {
  return keyValueView(kv, (bytes) => jsonBytes(bytes, encoding));
}

interface ValueFlags extends ClientOptions {
  readonly file?: string;
}

function addValue(command: Command): Command {
  return command
    .argument('[value]', 'the value; with - or no value, standard input is read, unchanged')
    .option('--file <file>', 'read the value from this file, unchanged');
}

async function valueOf(text: string | undefined, { file, ...options }: ValueFlags): Promise<Uint8Array> {
  if (file !== undefined) {
    if (text !== undefined) throw new InvalidArgumentError('the value is given twice: as an argument, and by --file');
    return readValueFile(file, MAX_VALUE_BYTES);
  }
  if (text !== undefined && text !== '-') return decodeText(text, encodingOf(options), 'the value');
  if (text === undefined && commandProcess().stdin.isTTY) processTerminal.note('kvs: type the value, then Ctrl-D');
  const bytes = await readStdin(MAX_VALUE_BYTES);
  // No value is probably a mistake: an unset shell variable expands to no argument, and a script's input may be empty.
  if (text === undefined && bytes.length === 0)
    throw new InvalidArgumentError("there is no value, and standard input is empty; an empty value is ''");
  return bytes;
}

interface ReadFlags extends ClientOptions {
  readonly level: ReadLevel['type'];
  readonly revision?: string;
}

function readOptions({ level, revision }: ReadFlags): { level: ReadLevel['type']; revision?: number } {
  return { level, ...(revision === undefined ? undefined : { revision: wholeNumber(revision, 'revision') }) };
}

function addReadOptions(command: Command): Command {
  return addClientOptions(command)
    .addOption(
      new Option(
        '--level <level>',
        'linearizable: see every acknowledged write; lease: the same, but relies on clocks; local: may be outdated',
      )
        .choices(['linearizable', 'lease', 'local'])
        .default('linearizable'),
    )
    .option('--revision <n>', 'read this earlier revision');
}

interface GuardFlags extends ClientOptions {
  readonly guard?: string;
  readonly guardToken?: string;
}

function addGuardOptions(command: Command): Command {
  return command
    .option(
      '--guard <name>',
      'refuse the change if a newer --guard-token was seen under this name: stops writers that have lost a lock',
    )
    .option('--guard-token <n>', 'the fencing token, a positive integer');
}

function guardOptions({ guard: name, guardToken: token }: GuardFlags): ChangeOptions {
  if ((name === undefined) !== (token === undefined))
    throw new InvalidArgumentError('--guard and --guard-token must be used together');
  return name === undefined || token === undefined ? {} : { guard: { name, token: wholeNumber(token, 'token') } };
}

interface PutFlags extends GuardFlags, ValueFlags {
  readonly lease?: string;
  readonly keepLease?: true;
  readonly ttl?: string;
}

function put(): Command {
  return addValue(addGuardOptions(addClientOptions(new Command('put').description('set a key'))).argument('<key>'))
    .option('--lease <n>', 'delete the key when this lease ends; without it, the key has none from now on')
    .addOption(new Option('--keep-lease', 'keep the current lease of the key').conflicts('lease'))
    .addOption(
      new Option('--ttl <time>', 'delete the key after this time, such as 30s or 5m, by a new lease').conflicts([
        'lease',
        'keepLease',
      ]),
    )
    .action(async (key: string, value: string | undefined, options: PutFlags) => {
      await withClient(options, async (client) => {
        const encoding = encodingOf(options);
        const { lease, keepLease = false } = options;
        const putOptions = {
          ...guardOptions(options),
          keepLease,
          ...(lease !== undefined && { lease: leaseId(lease) }),
        };
        const ttl = options.ttl === undefined ? undefined : timeToLive(options.ttl);
        const name = decodeText(key, encoding, 'the key');
        const bytes = await valueOf(value, options);
        // The lease begins after the value is read, which may take long. If the put fails, the lease expires unused.
        const granted = ttl === undefined ? undefined : { lease: (await client.leases.grant(ttl)).id };
        const { revision } = await client.put(name, bytes, { ...putOptions, ...granted });
        print(options.json === true ? JSON.stringify({ revision, ...granted }) : `revision ${String(revision)}`);
        return EXIT.ok;
      });
    });
}

interface GetFlags extends ReadFlags {
  readonly prefix?: string;
  readonly raw?: true;
}

function get(): Command {
  return addReadOptions(new Command('get').description('print the value of a key, or all keys with a prefix'))
    .argument('[key]')
    .addOption(
      new Option('--prefix <prefix>', 'print the keys with this prefix and their values, as range does').conflicts(
        'raw',
      ),
    )
    .addOption(
      new Option(
        '--raw',
        'print the value unchanged, without a newline; values with a zero byte are always printed so; ' +
          '--hex and --base64 then only concern the key',
      ).conflicts('json'),
    )
    .action(async (key: string | undefined, options: GetFlags) => {
      await withClient(options, async (client) => {
        const encoding = encodingOf(options);
        if ((key === undefined) === (options.prefix === undefined))
          throw new InvalidArgumentError('name a key, or --prefix');
        if (key === undefined) {
          const printed = await printRange(client, rangeOf(undefined, options, encoding), options);
          return printed === 0 ? EXIT.no : EXIT.ok;
        }
        const kv = await client.get(decodeText(key, encoding, 'the key'), readOptions(options));
        if (options.json === true) print(JSON.stringify(kv === undefined ? null : jsonOf(kv, encoding)));
        else if (kv !== undefined && (options.raw === true || (encoding === 'utf8' && isBinary(kv.value))))
          await printRaw(kv.value);
        else if (kv !== undefined) await printBytes(displayBytes(kv.value, encoding));
        return kv === undefined ? EXIT.no : EXIT.ok;
      });
    });
}

interface DeleteFlags extends GuardFlags {
  readonly prefix?: string;
  readonly all?: true;
  readonly inParts?: true;
}

interface Deletion {
  /** The store's revision after the delete. Absent for a delete in parts. */
  readonly revision?: number;
  readonly deleted: number;
}

function del(): Command {
  return addGuardOptions(addClientOptions(new Command('del').description('delete a key, or all keys with a prefix')))
    .argument('[key]')
    .option('--prefix <prefix>', 'delete all keys with this prefix')
    .option('--all', 'delete every key; also needed with an empty prefix')
    .option('--in-parts', 'delete any number of keys, also of several shards, but not atomically')
    .action(async (key: string | undefined, options: DeleteFlags) => {
      await withClient(options, async (client) => {
        const { revision, deleted } = await deleteKeys(client, key, options, encodingOf(options));
        print(options.json === true ? JSON.stringify({ revision, deleted }) : `deleted ${String(deleted)}`);
        return deleted === 0 ? EXIT.no : EXIT.ok;
      });
    });
}

async function deleteKeys(
  client: KvsClient,
  key: string | undefined,
  { prefix, all, ...flags }: DeleteFlags,
  encoding: Encoding,
): Promise<Deletion> {
  if (all === true) {
    // An empty prefix is allowed here. Without --all it is refused, since it may come from an unset shell variable.
    if (key !== undefined || (prefix ?? '') !== '')
      throw new InvalidArgumentError('--all deletes every key, so it takes no key or prefix');
    return deleteRange(client, 'all', flags);
  }
  if (key !== undefined && prefix === undefined) {
    const { revision, deleted } = await client.delete(decodeText(key, encoding, 'the key'), guardOptions(flags));
    return { revision, deleted: deleted ? 1 : 0 };
  }
  if (key !== undefined || prefix === undefined) throw new InvalidArgumentError('name a key, or --prefix');
  if (prefix === '')
    throw new InvalidArgumentError('every key begins with an empty prefix; to delete them all, use --all');
  return deleteRange(client, { prefix: decodeText(prefix, encoding, 'the prefix') }, flags);
}

async function deleteRange(client: KvsClient, range: Range, flags: DeleteFlags): Promise<Deletion> {
  const guard = guardOptions(flags);
  if (flags.inParts === true) return { deleted: await deleteInParts(client, range, guard) };
  try {
    return await client.deleteRange(range, guard);
  } catch (error) {
    if (needsParts(error)) error.message += '. Add --in-parts if the delete need not be atomic';
    throw error;
  }
}

interface RangeFlags extends ReadFlags {
  readonly prefix?: string;
  readonly to?: string;
  readonly limit?: string;
  readonly keysOnly?: true;
  readonly count?: true;
}

function rangeOf(from: string | undefined, { prefix, to }: RangeFlags, encoding: Encoding): Range {
  if (prefix !== undefined) {
    if (from !== undefined || to !== undefined) throw new InvalidArgumentError('--prefix takes no key or --to');
    return { prefix: decodeText(prefix, encoding, 'the prefix') };
  }
  if (from === undefined) {
    if (to !== undefined) throw new InvalidArgumentError('--to needs a first key');
    return 'all';
  }
  return {
    from: decodeText(from, encoding, 'the key'),
    ...(to === undefined ? undefined : { to: decodeText(to, encoding, 'the end') }),
  };
}

function rowOf(kv: KeyValue, { json, keysOnly }: RangeFlags, encoding: Encoding): Uint8Array[] {
  if (json === true) return [Buffer.from(JSON.stringify(jsonOf(kv, encoding)))];
  const key = displayBytes(kv.key, encoding);
  return keysOnly === true ? [key] : [key, TAB, displayBytes(kv.value, encoding)];
}

/** @returns how many keys it has printed. */
async function printRange(client: KvsClient, keys: Range, options: RangeFlags): Promise<number> {
  const encoding = encodingOf(options);
  const keysOnly = options.keysOnly === true;
  const limit = options.limit === undefined ? 0 : wholeNumber(options.limit, 'limit');
  let printed = 0;
  for await (const kv of client.range(keys, { ...readOptions(options), keysOnly, limit })) {
    await printBytes(...rowOf(kv, options, encoding));
    printed++;
  }
  return printed;
}

function range(): Command {
  return addReadOptions(
    new Command('range').description('print keys and values, separated by a tab, in the order of the keys'),
  )
    .argument('[from]', 'the first key; without it, all keys')
    .option('--to <key>', 'end before this key')
    .option('--prefix <prefix>', 'keys with this prefix')
    .option('--limit <n>', 'at most this many keys')
    .option('--keys-only', 'print no values')
    .option('--count', 'print only the number of keys')
    .action(async (from: string | undefined, options: RangeFlags) => {
      await withClient(options, async (client) => {
        const encoding = encodingOf(options);
        const keys = rangeOf(from, options, encoding);
        if (options.count === true) {
          const count = await client.count(keys, readOptions(options));
          print(options.json === true ? JSON.stringify({ count }) : String(count));
          return EXIT.ok;
        }
        await printRange(client, keys, options);
        return EXIT.ok;
      });
    });
}

interface CasFlags extends ClientOptions {
  readonly expect?: string;
  readonly expectRevision?: string;
  readonly expectAbsent?: true;
}

function expectationOf({ expect, expectRevision, expectAbsent }: CasFlags, encoding: Encoding): Expectation {
  if ([expect, expectRevision, expectAbsent].filter((flag) => flag !== undefined).length !== 1) {
    throw new InvalidArgumentError('name one of --expect, --expect-revision and --expect-absent');
  }
  if (expect !== undefined) return { value: decodeText(expect, encoding, 'the expected value') };
  return expectRevision === undefined ? 'absent' : { modRevision: wholeNumber(expectRevision, 'expect-revision') };
}

function cas(): Command {
  return addValue(
    addClientOptions(new Command('cas').description('set a key only if it is as expected')).argument('<key>'),
  )
    .option('--expect <value>', 'expect this value')
    .option('--expect-revision <n>', 'expect that the last change was at this revision')
    .option('--expect-absent', 'expect that the key does not exist')
    .action(async (key: string, value: string | undefined, options: CasFlags & ValueFlags) => {
      await withClient(options, async (client) => {
        const encoding = encodingOf(options);
        const expected = expectationOf(options, encoding);
        const { swapped, revision, current } = await client.cas(
          decodeText(key, encoding, 'the key'),
          expected,
          await valueOf(value, options),
        );
        if (options.json === true)
          print(
            JSON.stringify({ swapped, revision, current: current === undefined ? null : jsonOf(current, encoding) }),
          );
        else if (swapped) print(`revision ${String(revision)}`);
        else
          print(
            current === undefined
              ? 'not swapped: the key does not exist'
              : `not swapped: it is ${inlineText(current.value, encoding)}, of revision ${String(current.modRevision)}`,
          );
        return swapped ? EXIT.ok : EXIT.no;
      });
    });
}

/** @returns the compacted revision, or 0 for a sharded store, in which each shard has its own revisions. */
async function compactStore(client: KvsClient, revision: number | undefined): Promise<number> {
  await client.compact(revision);
  return revision ?? (await client.stats().catch(unlessSharded))?.compactRevision ?? 0;
}

function unlessSharded(error: unknown): undefined {
  if (!(error instanceof NotOnShardsError)) throw error;
}

function compact(): Command {
  return addClientOptions(new Command('compact').description('drop old revisions of all keys, to free memory'))
    .argument('[revision]', 'oldest revision to keep (default: the newest)')
    .action(async (text: string | undefined, options: ClientOptions) => {
      await withClient(options, async (client) => {
        const revision = await compactStore(client, text === undefined ? undefined : wholeNumber(text, 'revision'));
        if (options.json === true) print(JSON.stringify({ revision }));
        else print(revision === 0 ? 'compacted every shard' : `compacted up to revision ${String(revision)}`);
        return EXIT.ok;
      });
    });
}

export function dataCommands(): Command[] {
  return [put(), get(), del(), range(), cas(), compact()];
}
