import { type DeclaredApp, defineApp } from 'lolraft';
import { app as withCalls } from './drizzle.js';

export { request } from './drizzle.js';

export const app: DeclaredApp = defineApp({ ...withCalls, replicate: 'changes' });
