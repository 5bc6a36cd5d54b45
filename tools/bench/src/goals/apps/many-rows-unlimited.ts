import { type DeclaredApp, defineApp } from 'lolraft';
import { app as limited } from './many-rows.js';

export { request, setup } from './many-rows.js';

export const app: DeclaredApp = defineApp({ ...limited, timeLimits: { command: Infinity, query: Infinity } });
