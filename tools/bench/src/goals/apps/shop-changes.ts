// The realistic app for `--goals older`. With this option, 0.4.0 logs changes too.
import { type DeclaredApp, defineApp } from 'lolraft';
import { app as shop } from './shop.js';

export { request, setup } from './shop.js';

export const app: DeclaredApp = defineApp({ ...shop, replicate: 'changes' });
