import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { minorVersionOf } from './servers.js';

/** The program that reads snapshot files. etcd 3.4 has no etcdutl, and from 3.6 on, etcdctl can only save them. */
export function snapshotTool(): 'etcdctl' | 'etcdutl' {
  return minorVersionOf('etcdctl') < 6 ? 'etcdctl' : 'etcdutl';
}

async function runSnapshotCommand(...args: readonly string[]): Promise<string> {
  const env = { ...process.env, ETCDCTL_API: '3' };
  return (await promisify(execFile)(snapshotTool(), ['snapshot', ...args], { env })).stdout;
}

/** Creates a data directory of etcd from a snapshot. */
export async function restoreSnapshot(file: string, dataDir: string): Promise<void> {
  await runSnapshotCommand('restore', file, '--data-dir', dataDir);
}

/** The result of `snapshot status`, which also checks the file's integrity. */
export async function snapshotStatus(file: string): Promise<unknown> {
  return JSON.parse(await runSnapshotCommand('status', file, '-w', 'json'));
}
