import { isUtf8 } from 'node:buffer';
import { EXIT, Fields, parseJson } from '@lolraft/cli';
import { commandProcess, print, processTerminal } from '@lolraft/cli/internal';
import { MAX_RESPONSE_BYTES, type OperationResult } from '@lolraft/kvs-client';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import { Command } from 'commander';
import { type TxnForm, txnOf } from '../api/json/txn.js';
import { txnView } from '../api/json/views.js';
import { printBytes, readStdin, readValueFile, TAB } from './io.js';
import { addClientOptions, type ClientOptions, refuseEncoding, withClient } from './session.js';

/** The size limit of a transaction's JSON. The largest value is 32 MiB, and JSON may write a byte as six. */
const MAX_BYTES = 6 * MAX_RESPONSE_BYTES;

const HELP = `
A transaction is JSON. If all comparisons in "if" hold, the operations in "then" are done, else those in "else". All
of them are done at one revision, or none.

  kvs txn <<'END'
  {
    "if":   [ { "key": "stock/7", "value": "12" },
              { "key": "order/1", "exists": false } ],
    "then": [ { "op": "put", "key": "stock/7", "value": "11" },
              { "op": "put", "key": "order/1", "value": "7" } ],
    "else": [ { "op": "get", "key": "stock/7" } ]
  }
  END

A comparison has one of value, exists, modRevision, createRevision, version and lease, and may have "relation": "=", "!=", "<" or ">".
An operation has "op": put (key, value), delete, get (limit, revision, keysOnly, countOnly), or txn with an if, then and else of its
own. put and delete return the previous value if they have "prevKv": true.
Instead of "key", all but put can have "prefix", "from" with or without "to", or "all": true.
Write bytes that are not UTF-8 as { "base64": "..." }. "guard": { "name": "lock", "token": 7 } refuses clients that have lost a lock.

Exit codes: 0 if "then" was done, 3 if "else" was.
`;

async function read(file: string | undefined): Promise<TxnForm> {
  const isStdin = file === undefined || file === '-';
  if (isStdin && commandProcess().stdin.isTTY)
    processTerminal.note('kvs: type the transaction, then Ctrl-D; kvs txn --help shows one');
  const bytes = isStdin ? await readStdin(MAX_BYTES) : await readValueFile(file, MAX_BYTES);
  // Decoding would silently replace the invalid bytes.
  if (!isUtf8(bytes)) throw new InvalidArgumentError('the transaction is not valid UTF-8: save it as UTF-8');
  let value: unknown;
  try {
    value = parseJson(new TextDecoder().decode(bytes));
  } catch (error) {
    throw new InvalidArgumentError(`the transaction is not JSON (kvs txn --help shows one): ${errorMessage(error)}`);
  }
  return txnOf(Fields.of(value, 'the transaction'));
}

/** Prints the results of reads and deletions. Puts print nothing. */
async function show(results: readonly OperationResult[]): Promise<void> {
  for (const result of results) {
    if (result.type === 'range') {
      if (result.kvs.length === 0) print(`keys ${String(result.count)}`);
      for (const kv of result.kvs) await printBytes(kv.key, TAB, kv.value);
    } else if (result.type === 'deleteRange') print(`deleted ${String(result.deleted)}`);
    else if (result.type === 'txn') await show(result.results);
  }
}

export function txnCommand(): Command {
  return addClientOptions(new Command('txn').description('compare keys, and read or change keys, all in one step'))
    .argument('[file]', 'file with the transaction (default: standard input)')
    .addHelpText('after', HELP)
    .action(async (file: string | undefined, options: ClientOptions) => {
      await withClient(options, async (client) => {
        refuseEncoding(options, 'a transaction');
        const { txn, guard } = await read(file);
        const { compare, success, failure } = txn;
        const done = await client.txn(compare, success, failure, guard === undefined ? {} : { guard });
        if (options.json === true) await printBytes(Buffer.from(JSON.stringify(txnView(done.revision, done))));
        else {
          print(`${done.succeeded ? 'then' : 'else'}: revision ${String(done.revision)}`);
          await show(done.results);
        }
        return done.succeeded ? EXIT.ok : EXIT.no;
      });
    });
}
