import { execFile, execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { appendFileSync, chownSync, existsSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { freePorts, makeDataFolder, ServerProcess, until } from '@lolraft/tool-process-kit';
import pg from 'pg';
import type { Defer, Side } from '../load/pairs.js';

const DEBIAN_VERSIONS = '/usr/lib/postgresql';
const HOST = '127.0.0.1';
const USER = 'bench';
const SETTINGS = `
listen_addresses = '${HOST}'
unix_socket_directories = ''
synchronous_commit = on
synchronous_standby_names = 'ANY 1 (*)'
`;

/** Creates its tables, and resolves with a function that makes the request with the number `n`. */
export type PostgresLoad = (pool: pg.Pool) => Promise<(n: number) => Promise<unknown>>;

/** The folder of the server's programs, which Debian keeps off the PATH. Undefined if they are not installed. */
export function findPostgres(): string | undefined {
  const versions = existsSync(DEBIAN_VERSIONS) ? readdirSync(DEBIAN_VERSIONS) : [];
  return [
    ...(process.env['PATH'] ?? '').split(path.delimiter),
    ...versions.sort((a, b) => Number(b) - Number(a)).map((version) => path.join(DEBIAN_VERSIONS, version, 'bin')),
  ].find((folder) => ['postgres', 'initdb', 'pg_basebackup'].every((name) => existsSync(path.join(folder, name))));
}

export function postgresVersion(bin: string): string {
  const line = execFileSync(path.join(bin, 'postgres'), ['--version'], { encoding: 'utf8' });
  return `PostgreSQL ${/\d[\d.]*/.exec(line)?.[0] ?? ''}`;
}

/** A primary with two synchronous standbys, and a connection for each open call. */
export function postgresSide(bin: string, load: PostgresLoad): Side {
  return async (options, defer) => {
    const primary = await startPostgres(bin, options.data, defer);
    const pool = new pg.Pool({ ...primary, max: Math.max(...options.concurrency), idleTimeoutMillis: 0 });
    defer(() => pool.end());
    const standbys = "SELECT FROM pg_stat_replication WHERE sync_state = 'quorum'";
    await until(async () => (await pool.query(standbys)).rowCount === 2, 'PostgreSQL has two synchronous standbys');
    const request = await load(pool);
    let next = 0;
    return { name: 'postgres', call: () => request(next++), needsWarmup: false };
  };
}

/** Starts a primary and two standbys in a new folder. @returns how to connect to the primary. */
async function startPostgres(bin: string, data: string | undefined, defer: Defer): Promise<pg.ClientConfig> {
  const { path: cwd, remove } = makeDataFolder(data === undefined ? undefined : path.resolve(data), 'postgres');
  defer(remove);
  // Without a password, any local user could run programs through the server.
  const password = randomUUID();
  writeFileSync(path.join(cwd, 'password'), password);
  // PostgreSQL refuses to run as root.
  const idOf = (flag: string): number => Number(execFileSync('id', [flag, 'nobody'], { encoding: 'utf8' }));
  const owner = process.getuid?.() === 0 ? { uid: idOf('-u'), gid: idOf('-g') } : undefined;
  if (owner !== undefined) for (const name of ['.', 'password']) chownSync(path.join(cwd, name), owner.uid, owner.gid);
  // Inherited variables such as PGHOSTADDR could point the programs to another server.
  const context = { ...owner, cwd, env: { PGPASSWORD: password, LC_ALL: 'C' } };
  const run = (program: string, ...args: string[]): Promise<unknown> =>
    promisify(execFile)(path.join(bin, program), ['-U', USER, ...args], context);
  await run('initdb', '-D', 'n1', '--auth=scram-sha-256', '--pwfile=password');
  appendFileSync(path.join(cwd, 'n1/postgresql.conf'), SETTINGS);
  const ports = await freePorts(3);
  for (const [i, port] of ports.entries()) {
    const id = `n${i + 1}`;
    if (i > 0) await run('pg_basebackup', '-D', id, '-h', HOST, '-p', String(ports[0]), '-R', '--checkpoint=fast');
    const [args, log] = [['-D', id, '-p', String(port)], path.join(cwd, `${id}.log`)];
    const server = await ServerProcess.start(`postgres ${id}`, path.join(bin, 'postgres'), args, log, context);
    defer(() => server.stop());
    await until(() => {
      server.check();
      return server.logTail(Infinity).some((line) => line.includes('ready to accept'));
    }, `postgres ${id} is ready`);
  }
  return { host: HOST, port: ports[0], user: USER, password, database: 'postgres', ssl: false };
}
