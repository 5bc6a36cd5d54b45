import { type DeclaredApp, defineApp } from 'lolraft';
import { app as withCalls } from './sql.js';

export { request } from './sql.js';

export const app: DeclaredApp = defineApp({ ...withCalls, replicate: 'changes' });
