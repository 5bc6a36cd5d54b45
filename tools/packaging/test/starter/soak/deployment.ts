import { mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { LinkProxy } from '@lolraft/raft-testkit/link';
import { isListening, until } from '@lolraft/tool-process-kit';
import { shellBlocks } from '../../support/pages.js';
import { CHAPTER, edit, emptyProject, install } from '../support/chapter.js';
import { addMigration, buildOf, buildServer } from '../support/deploys.js';
import { IDS, Nodes } from '../support/nodes.js';
import { Bucket, BUCKET_ENV } from './bucket.js';
import type { Rows } from './writes.js';

const RADOSGW = '../lol/packages/snapshot-s3/test/support/radosgw.sh';
/** The round-trip time between two nodes, in milliseconds. */
const ROUND_TRIP = 30;
const FIRST_PRICE = 10;

// With the defaults, keys, log and segment would all grow for an hour or more, which would hide any leak.
const KEY_TTL = 120_000;
const COMPACTION = { entries: 3_000, trailingEntries: 300 };
const SEGMENT_BYTES = 512 * 1024;

/** `npm start`, with the probe. A young generation that V8 enlarges late would look like a leak. */
const PROGRAM =
  `node --expose-gc --max-semi-space-size=8 --import '${new URL('memory-probe.js', import.meta.url).href}' ` +
  '--enable-source-maps dist/server.js';
/**
 * Makes glibc return freed buffers to the system. Otherwise the RSS keeps the peak of the archive's hourly merge, which
 * would look like a leak or not, depending on the time of day.
 */
const MALLOC_ENV = { MALLOC_MMAP_THRESHOLD_: 16_384 };

const PRINT_ROWS = `
const db = require('better-sqlite3')('rows.db');
const all = (table) => db.prepare('SELECT * FROM ' + table).all();
console.log(JSON.stringify({ users: all('users'), bookings: all('bookings') }));`;

/** The starter as in production: three nodes with TLS, tokens, the manual bootstrap and a bucket. */
export class Deployment implements AsyncDisposable {
  readonly nodes = new Nodes();
  bucket!: Bucket;
  /** The price of a seat in the newest build. Each build has its own. */
  price = FIRST_PRICE;
  #migrations = 0;
  readonly #project = emptyProject();
  readonly #cleanups: (() => unknown)[] = [];

  async prepare(): Promise<void> {
    await this.#install();
    await this.#createBucket();
    await this.#configureNodes();
  }

  async #install(): Promise<void> {
    const project = this.#project;
    await install(project);
    await project.sh(shellBlocks('Deploy it', CHAPTER)[0]);
    edit(project, 'src/app.ts', "name: 'seats',", `name: 'seats', idempotency: { ttl: ${KEY_TTL} },`);
    edit(project, 'src/login.ts', "LOGIN_LIFETIME = '1h'", "LOGIN_LIFETIME = '7d'");
    const storage = `await WalStorage.open(options.folder, { segmentBytes: ${SEGMENT_BYTES} })`;
    edit(project, 'src/node.ts', 'start({ backup,', `start({ backup, storage: ${storage},`);
    edit(
      project,
      'src/node.ts',
      'import { start }',
      "import { WalStorage } from '@lolraft/storage-wal';\nimport { start }",
    );
    project.write('print-rows.cjs', PRINT_ROWS);
    await buildServer(project, String(this.price));
  }

  async #createBucket(): Promise<void> {
    let endpoint = process.env['LOL_S3_ENDPOINT'] ?? '';
    this.#cleanups.push(() => this.#project.sh(`${RADOSGW} stop ../ceph`));
    endpoint ||= (await this.#project.sh(`${RADOSGW} start ../ceph`)).trim();
    this.bucket = new Bucket(endpoint);
    this.#cleanups.push(() => this.bucket[Symbol.dispose]());
    await this.bucket.create();
  }

  async #configureNodes(): Promise<void> {
    const project = this.#project;
    await this.raftctl('cert create-ca');
    await this.raftctl('token create ops --role admin --expires 30d --append access > ops.token');
    const members: Record<string, string> = {};
    for (const node of (await this.nodes.add(...IDS)).nodes) {
      const { id, port } = node;
      await this.raftctl(`cert create-node ${id} --host 127.0.0.1`);
      const link = await LinkProxy.start(`wss://127.0.0.1:${port}`, { roundTrip: ROUND_TRIP });
      this.#cleanups.push(() => link.close());
      members[id] = link.address;
      node.dataDir = path.join(this.diskOf(id), 'data');
      this.nodes.options.set(id, {
        members,
        listen: `127.0.0.1:${port}`,
        bootstrap: 'manual',
        tlsCa: project.path('ca.pem'),
        tlsCert: project.path(`${id}.pem`),
        tlsKey: project.path(`${id}.key`),
        accessFile: project.path('access'),
        compaction: COMPACTION,
      });
    }
    Object.assign(project.env, BUCKET_ENV, {
      RAFTCTL_ENDPOINTS: Object.values(members).join(),
      RAFTCTL_TIMEOUT: '3m',
      RAFTCTL_TLS_CA: 'ca.pem',
      RAFTCTL_TOKEN_FILE: 'ops.token',
    });
  }

  /** The folder with a node's data and its temporary files. */
  diskOf(id: string): string {
    return path.join(this.nodes.folder, id);
  }

  raftctl(args: string): Promise<string> {
    return this.#project.sh(`umask 077; node_modules/.bin/raftctl ${args}`);
  }

  /** Starts a node with the newest build. */
  async start(id: string): Promise<void> {
    const { nodes } = this;
    const TMPDIR = path.join(this.diskOf(id), 'tmp');
    mkdirSync(TMPDIR, { recursive: true });
    const variables = { ...BUCKET_ENV, ...MALLOC_ENV, TMPDIR, BACKUP_TO: this.bucket.location };
    const env = Object.entries(variables).map((each) => each.join('='));
    await nodes.launch(id, nodes.command(nodes.node(id), buildOf(this.#project, String(this.price)), PROGRAM, ...env));
  }

  async #listens(id: string, port: 'port' | 'httpPort'): Promise<void> {
    await until(() => {
      this.nodes.check();
      return isListening(this.nodes.node(id)[port]);
    }, `${id} listens`);
  }

  async serves(id: string): Promise<void> {
    await this.#listens(id, 'httpPort');
    await this.nodes.ready(id);
  }

  /** Starts all nodes on empty disks, and returns the output of `raftctl init`. */
  async init(args = ''): Promise<string> {
    for (const id of IDS) {
      rmSync(this.diskOf(id), { recursive: true, force: true });
      await this.start(id);
    }
    for (const id of IDS) await this.#listens(id, 'port');
    const output = await this.raftctl(`init ${args}`);
    for (const id of IDS) await this.serves(id);
    return output;
  }

  /** Builds changed code and returns the name of its new migration, if any. */
  async buildNext(migrates: boolean): Promise<string | undefined> {
    edit(this.#project, 'src/app.ts', `PRICE = ${this.price};`, `PRICE = ${++this.price};`);
    const name = migrates ? `${String(++this.#migrations).padStart(4, '0')}_note` : undefined;
    if (name !== undefined) addMigration(this.#project, name, `ALTER TABLE users ADD note${this.#migrations} text`);
    await buildServer(this.#project, String(this.price));
    return name;
  }

  async rows(): Promise<Rows> {
    await this.raftctl('app export rows.db');
    return JSON.parse(await this.#project.sh('node print-rows.cjs; rm rows.db')) as Rows;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.nodes[Symbol.asyncDispose]();
    for (const cleanup of this.#cleanups.toReversed()) await cleanup();
    this.#project[Symbol.dispose]();
  }
}
