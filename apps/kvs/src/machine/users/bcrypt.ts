import { Worker } from 'node:worker_threads';

/**
 * Each step of the bcrypt cost doubles the time of a check. etcd's default, 10, takes about 0.1 s.
 * @limit Cost of the bcrypt hash of a password that is imported from etcd.
 */
export const MAX_BCRYPT_COST = 14;
const MIN_BCRYPT_COST = 4;
const ETCD_COST = 10;
const HASH = /^\$2[aby]\$(\d\d)\$[./A-Za-z0-9]{53}$/;

/** Checks a password against `hash`, or hashes it at `cost`. */
export type BcryptJob = { readonly password: string } & ({ readonly hash: string } | { readonly cost: number });

/** @returns undefined if the text is not a bcrypt hash. */
export function bcryptCostOf(hash: string): number | undefined {
  const cost = Number(HASH.exec(hash)?.[1]);
  return cost >= MIN_BCRYPT_COST ? cost : undefined;
}

/** Whether the text is a hash of bcrypt that kvs checks. Only users that were imported from etcd have one. */
export function isBcrypt(hash: string): boolean {
  return (bcryptCostOf(hash) ?? Infinity) <= MAX_BCRYPT_COST;
}

export async function matchesBcrypt(password: string, hash: string): Promise<boolean> {
  return (await inThread({ password, hash })) === true;
}

/** Hashes a password as etcd does by default. */
export async function hashBcrypt(password: string): Promise<string> {
  return String(await inThread({ password, cost: ETCD_COST }));
}

/**
 * Runs a job on a thread of its own, since the library would block the event loop for 100 ms at a time.
 * Starting the thread takes less time than the job, so none is kept.
 */
function inThread(workerData: BcryptJob): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const worker = new Worker(new URL('./bcrypt-worker.js', import.meta.url), { workerData, execArgv: [] });
    worker.once('message', resolve);
    worker.once('error', reject);
    worker.once('exit', (code) => reject(new Error(`the thread that hashes a password ended with code ${code}`)));
  });
}
