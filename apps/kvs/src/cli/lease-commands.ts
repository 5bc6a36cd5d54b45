import process from 'node:process';
import { EXIT } from '@lolraft/cli';
import { milliseconds, missingUnitNote, print, processTerminal, table, wholeNumber } from '@lolraft/cli/internal';
import type { KvsClient } from '@lolraft/kvs-client';
import { InvalidArgumentError, systemClock } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { Command } from 'commander';
import { hasShards } from '../shards/backup/backup-source.js';
import { countOnShards } from '../shards/leases/revoked-keys.js';
import { jsonBytes, printBytes, displayBytes } from './io.js';
import { addClientOptions, type ClientOptions, encodingOf, withClient } from './session.js';

const ID = 'number of the lease';

/** @throws {InvalidArgumentError} */
export function leaseId(text: string): number {
  const id = wholeNumber(text, 'lease');
  if (id === 0) throw new InvalidArgumentError('lease must be above 0');
  return id;
}

/**
 * A time to live in milliseconds. A number without a unit is milliseconds too, but etcd and Redis take seconds, so it
 * gets a note on standard error.
 * @throws {InvalidArgumentError}
 */
export function timeToLive(text: string): number {
  const ttl = milliseconds(text, 'ttl');
  const note = missingUnitNote(text);
  if (note !== undefined) processTerminal.note(`kvs: ${note}`);
  return ttl;
}

function seconds(ms: number): string {
  return `${(ms / 1_000).toFixed(1)}s`;
}

function grant(): Command {
  return addClientOptions(new Command('grant').description('begin a lease, and print its number'))
    .argument('<ttl>', 'how long it lives without a renewal, such as 30s or 5m; without a unit, milliseconds')
    .option('--id <n>', 'a number of your choice (default: a random one)')
    .action(async (text: string, options: ClientOptions & { readonly id?: string }) => {
      await withClient(options, async (client) => {
        const chosen = options.id === undefined ? {} : { id: leaseId(options.id) };
        const { id, ttl } = await client.leases.grant(timeToLive(text), chosen);
        print(options.json === true ? JSON.stringify({ lease: id, ttl }) : String(id));
        return EXIT.ok;
      });
    });
}

function revoke(): Command {
  return addClientOptions(new Command('revoke').description('end a lease, and delete its keys'))
    .argument('<lease>', ID)
    .action(async (text: string, options: ClientOptions) => {
      await withClient(options, async (client) => {
        const id = leaseId(text);
        // The check for shards comes first, so that a revocation that has succeeded is not reported as a failure.
        const isSharded = await hasShards(client);
        const { revision, deleted } = await client.leases.revoke(id);
        const count = isSharded ? countOnShards(deleted) : deleted;
        if (options.json === true) print(JSON.stringify({ revision, deleted: count }));
        else print(count === undefined ? 'revoked; the shards delete its keys in a moment' : `deleted ${count}`);
        return EXIT.ok;
      });
    });
}

/** Renews the lease until it ends or the process is interrupted. @returns false if the lease has ended. */
async function keepAlive(
  client: KvsClient,
  id: number,
  once: boolean,
  onRenewed: (ttl: number) => void,
): Promise<boolean> {
  const interrupted = new AbortController();
  const end = (): void => interrupted.abort();
  process.once('SIGINT', end);
  process.once('SIGTERM', end);
  try {
    for (;;) {
      const ttl = await client.leases.renew(id, { signal: interrupted.signal });
      if (ttl === 0) return false;
      onRenewed(ttl);
      if (once) return true;
      await waitFor(systemClock(), ttl / 3, interrupted.signal);
      if (interrupted.signal.aborted) return true;
    }
  } catch (error) {
    if (interrupted.signal.aborted) return true;
    throw error;
  } finally {
    process.off('SIGINT', end);
    process.off('SIGTERM', end);
  }
}

function keep(): Command {
  return addClientOptions(
    new Command('keep-alive').description('renew a lease until you interrupt it; exit code 3 if it has ended'),
  )
    .argument('<lease>', ID)
    .option('--once', 'renew it once')
    .action(async (text: string, options: ClientOptions & { readonly once?: true }) => {
      await withClient(options, async (client) => {
        const id = leaseId(text);
        const isAlive = await keepAlive(client, id, options.once === true, (ttl) => {
          print(options.json === true ? JSON.stringify({ lease: id, ttl }) : `lease ${id} lives for ${seconds(ttl)}`);
        });
        if (!isAlive && options.json !== true) processTerminal.note(`kvs: there is no lease ${id}, or not any more`);
        return isAlive ? EXIT.ok : EXIT.no;
      });
    });
}

function list(): Command {
  return addClientOptions(new Command('ls').description('list all leases, or the keys of one'))
    .argument('[lease]', ID)
    .action(async (text: string | undefined, options: ClientOptions) => {
      await withClient(options, (client) =>
        text === undefined ? listLeases(client, options) : listKeys(client, leaseId(text), options),
      );
    });
}

async function listLeases(client: KvsClient, { json }: ClientOptions): Promise<number> {
  const rows = [['LEASE', 'TTL', 'KEYS']];
  for await (const { id, ttl, keys } of client.leases.list()) {
    if (json === true) print(JSON.stringify({ lease: id, ttl, keys }));
    else rows.push([String(id), seconds(ttl), String(keys)]);
  }
  if (json !== true) print(table(rows));
  return EXIT.ok;
}

async function listKeys(client: KvsClient, id: number, options: ClientOptions): Promise<number> {
  const encoding = encodingOf(options);
  for await (const key of client.leases.keys(id)) {
    if (options.json === true) print(JSON.stringify({ key: jsonBytes(key, encoding) }));
    else await printBytes(displayBytes(key, encoding));
  }
  return EXIT.ok;
}

function time(): Command {
  return addClientOptions(
    new Command('ttl').description('print how long a lease still lives; exit code 3 if there is none'),
  )
    .argument('<lease>', ID)
    .action(async (text: string, options: ClientOptions) => {
      await withClient(options, async (client) => {
        const found = await client.leases.timeToLive(leaseId(text));
        if (options.json === true)
          print(JSON.stringify(found === undefined ? null : { lease: found.id, ttl: found.ttl, left: found.left }));
        else if (found !== undefined) print(`${seconds(found.left)} of ${seconds(found.ttl)}`);
        return found === undefined ? EXIT.no : EXIT.ok;
      });
    });
}

export function leaseCommand(): Command {
  const command = new Command('lease').description('keys that vanish with their owner: see kvs put --lease');
  for (const one of [grant(), revoke(), keep(), time(), list()]) command.addCommand(one);
  return command;
}
