import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { BookError } from '../errors.js';
import { Repository } from '../repository.js';
import { generateFiles } from './generate.js';

try {
  const repository = new Repository();
  for (const [file, text] of await generateFiles(repository)) {
    const target = path.join(repository.root, file);
    mkdirSync(path.dirname(target), { recursive: true });
    writeFileSync(target, text);
    console.log(file);
  }
} catch (error) {
  if (!(error instanceof BookError)) throw error;
  console.error(`docs: ${error.message}`);
  process.exitCode = 1;
}
