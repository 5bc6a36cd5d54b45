// Usage: kvs fill | kvs handover | sqlite fill | sqlite small
import { rmSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { KvsClient } from '@lolraft/kvs-client';
import { RaftClient } from '@lolraft/raft-client';
import { RaftError } from '@lolraft/raft-core';
import { connect, WsClientTransport } from 'lolraft';
import { sqliteTally } from './sqlite-app.js';

const [kind, action] = process.argv.slice(2);
const endpoints = process.env['RAFTCTL_ENDPOINTS']?.split(',') ?? [];
const options = { transport: new WsClientTransport(), timeout: action === 'small' ? 60_000 : 5000 };
const VALUE = 'x'.repeat(16 * 1024);

/** Entries by which a follower may lag. Beyond 1,024 it needs a snapshot, for which a full disk has no space. */
const MAX_LAG = 256;
const admin = new RaftClient({ transport: new WsClientTransport(), endpoints });

/** The wait is bounded, because a follower whose disk is full does not catch up. */
async function awaitFollowers(): Promise<void> {
  for (let polls = 0; polls < 100; polls++) {
    const { lastIndex, peers } = await admin.status();
    if (peers.every(({ replication }) => lastIndex - (replication?.matchIndex ?? 0) <= MAX_LAG)) return;
    await setTimeout(50);
  }
}

/** Writes until even the client's retries are refused for lack of space. */
async function fill(write: (n: number) => Promise<unknown>): Promise<void> {
  let next = 0;
  let caughtUp: Promise<unknown> | undefined;
  const writer = async (): Promise<void> => {
    for (;;) {
      try {
        const n = next++;
        if (n % MAX_LAG === 0 && action !== 'handover') caughtUp = Promise.allSettled([awaitFollowers()]);
        await caughtUp;
        await write(n);
      } catch (error) {
        if (!(error instanceof RaftError)) throw error;
        // The disks of the followers may fill before that of the leader.
        if (/is full|has free disk space/.test(error.message)) return;
      }
    }
  };
  await Promise.all(Array.from({ length: 16 }, writer));
}

if (kind === 'kvs') {
  const client = new KvsClient({ ...options, endpoints });
  await fill((n) => client.put(`old/${n}`, VALUE));
  if (action === 'handover') {
    const { leader } = await admin.status();
    for (const node of ['n1', 'n2', 'n3']) if (node !== leader) rmSync(`${node}/filler`);
    await client.put('large', VALUE, { timeout: 60_000 });
  }
  await client.close();
} else {
  const client = connect(sqliteTally, endpoints, options);
  if (action === 'fill') await fill(() => client.commands.add(VALUE));
  else await client.commands.add('small');
  console.log(`the count is ${await client.queries.count('small')}`);
  await client.close();
}
await admin.close();
