import path from 'node:path';
import { makeDataFolder } from '@lolraft/tool-process-kit';
import { compileMutex } from '../lock/etcd-mutex.js';
import type { BenchOptions, LockPart, TargetName } from '../options.js';
import { makeProfileFolder } from '../profile/files.js';
import { benchmark } from './benchmark.js';
import { logProgress } from './output.js';
import { profile } from './profile.js';

const WAITERS = 100;

/** The lock service beside etcd's mutex, with one table for each part. With `--profile`, it profiles lol instead. */
export async function lock(
  targets: readonly TargetName[],
  options: BenchOptions,
  parts: readonly LockPart[],
): Promise<void> {
  if (options.profile !== undefined) makeProfileFolder(options.profile);
  const folder = makeDataFolder(undefined, 'mutex');
  try {
    const needsGo = options.profile === undefined && targets.includes('etcd');
    if (needsGo) logProgress("compiling etcd's client for Go: the first time, this may take some minutes");
    const etcdProgram = needsGo ? await compileMutex(folder.path) : undefined;
    for (const part of parts) {
      const concurrency = part === 'free' ? options.concurrency : [WAITERS];
      const own = { ...options, concurrency, lockLoad: { part, etcdProgram } };
      if (options.profile === undefined) await benchmark(targets, own);
      else await profile(path.join(options.profile, part), own);
    }
  } finally {
    folder.remove();
  }
}
