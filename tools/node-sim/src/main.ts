// Usage: see README.md.
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { compileFunction } from 'node:vm';
import { bundle } from './bundle.js';

const filename = fileURLToPath(new URL('../bundle.cjs', import.meta.url));
const code = await bundle();
// The file only explains stack traces. Another run may be writing it.
writeFileSync(filename, code);
compileFunction(code, ['require'], { filename }).call(undefined, createRequire(filename));
