// One process of lol in the comparison of libraries. Its arguments and output are those of `programs/libraries`.
// The member after the last address is a remote client. `--against` runs a copy beside another build's packages.
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { RaftClient } from '@lolraft/raft-client';
import { type RaftApp, RaftNode } from '@lolraft/raft-core';
import { FsSnapshots } from '@lolraft/snapshot-fs';
import { WalStorage } from '@lolraft/storage-wal';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { emptyApp } from '../core/empty-app.js';
import { Latencies } from '../load/latencies.js';
import { type Phase, type PhaseResult, RESULT } from './phases.js';

type Write = (command: Uint8Array) => Promise<unknown>;
type Node = RaftNode<Uint8Array, Uint8Array>;

const POLL_MS = 50;

const [side = '', number = '', folder = '', addressList = '', phaseList = ''] = process.argv.slice(2);
const hosts = JSON.parse(addressList) as string[];
const members = hosts.map((host, i) => ({ id: `n${i}`, address: `${side === 'grpc' ? 'grpc' : 'ws'}://${host}` }));
const [id, listen] = [`n${number}`, hosts[Number(number)]];
const app: RaftApp = { ...emptyApp, snapshot: () => ({ read: () => [] }) };

async function startBare(address: string): Promise<[Node, Write]> {
  const Storage = side === 'rocksdb' ? (await import('@lolraft/storage-rocksdb')).RocksStorage : WalStorage;
  const Transport = side === 'grpc' ? (await import('@lolraft/transport-grpc')).GrpcTransport : WsTransport;
  const node = await RaftNode.start({
    id,
    cluster: { name: 'bench', token: 'libraries' },
    initial: 'new',
    members,
    app,
    transport: new Transport({ listen: address }),
    storage: await Storage.open(folder),
    snapshots: new FsSnapshots(path.join(folder, 'snapshots')),
  });
  return [node, (command) => node.write(command)];
}

async function startComposed(): Promise<[Node, Write]> {
  const { start } = await import('lolraft');
  const addresses = Object.fromEntries(members.map((member) => [member.id, member.address]));
  const node = await start({ id, cluster: 'bench', folder, members: addresses, bootstrap: 'auto', app: () => app });
  return [node.raft, (command) => node.write(command)];
}

/** Resolves once this process is the one that writes. */
async function writer(): Promise<Write> {
  if (listen === undefined) {
    const endpoints = members.map(({ address }) => address);
    const client = new RaftClient({ transport: new WsClientTransport(), endpoints });
    await client.write(new Uint8Array());
    return (command) => client.write(command);
  }
  const [node, write] = await (side === 'start' ? startComposed() : startBare(listen));
  while (side === 'client' || node.status().role !== 'leader') await pause(POLL_MS);
  return write;
}

async function measure(write: Write, phase: Phase): Promise<PhaseResult> {
  const { bytes, concurrency, milliseconds, calls = Infinity } = phase;
  const latencies = new Latencies();
  const begun = performance.now();
  const lane = async (): Promise<void> => {
    const command = new Uint8Array(bytes);
    for (let sent = performance.now(); sent - begun < milliseconds && latencies.count < calls; ) {
      await write(command);
      const ended = performance.now();
      latencies.record(ended - sent);
      sent = ended;
    }
  };
  await Promise.all(Array.from({ length: concurrency }, lane));
  return { rate: (1_000 * latencies.count) / (performance.now() - begun), p99: latencies.summary().p99 };
}

const write = await writer();
for (const phase of JSON.parse(phaseList) as Phase[])
  process.stdout.write(`${RESULT}${JSON.stringify(await measure(write, phase))}\n`);
// The benchmark takes an exit for a failure.
await pause(2 ** 31 - 1);
