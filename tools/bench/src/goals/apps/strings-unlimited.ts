import { type DeclaredApp, defineApp } from 'lolraft';
import { app as limited } from './strings.js';

export { request } from './strings.js';

export const app: DeclaredApp = defineApp({ ...limited, timeLimits: { command: Infinity, query: Infinity } });
