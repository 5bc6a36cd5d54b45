// Part of each compiled module. Its CommonJS files load packages with `require`, which an ES module lacks.
import { createRequire } from 'node:module';

globalThis.require = createRequire(import.meta.url);
