// Usage: see README.md.
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { compileFunction } from 'node:vm';
import { bundle } from './bundle.js';

const filename = fileURLToPath(new URL('../bundle.cjs', import.meta.url));
const code = await bundle();
// The bundle is written only to explain stack traces. It runs from memory, because another run may be writing the
// file.
writeFileSync(filename, code);
compileFunction(code, ['require'], { filename }).call(undefined, createRequire(filename));
