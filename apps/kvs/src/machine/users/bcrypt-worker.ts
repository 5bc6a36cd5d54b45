// The thread of `matchesBcrypt`.
import { parentPort, workerData } from 'node:worker_threads';
import { compareSync } from 'bcryptjs';
import type { BcryptCheck } from './bcrypt.js';

const { password, hash } = workerData as BcryptCheck;
parentPort?.postMessage(compareSync(password, hash));
