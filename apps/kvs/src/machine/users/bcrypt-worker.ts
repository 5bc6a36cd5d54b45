// The thread of `bcrypt.ts`.
import { parentPort, workerData } from 'node:worker_threads';
import { compareSync, hashSync } from 'bcryptjs';
import type { BcryptJob } from './bcrypt.js';

const job = workerData as BcryptJob;
parentPort?.postMessage('hash' in job ? compareSync(job.password, job.hash) : hashSync(job.password, job.cost));
