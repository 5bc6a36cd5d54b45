import { type DeclaredApp, defineApp } from 'lolraft';
import { app as withCalls } from './shop.js';

export { request, setup } from './shop.js';

export const app: DeclaredApp = defineApp({ ...withCalls, replicate: 'changes' });
