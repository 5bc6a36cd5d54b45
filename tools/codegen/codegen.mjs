// npm run codegen: generates the src/generated/ folder of each package that has .proto files.
//   --check         writes nothing, and fails if the generated files are stale
//   --out <folder>  writes to a subfolder of this folder for each package
//   --only <name>   one package
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { generate } from './generate.mjs';
import { differences, write } from './output.mjs';

/**
 * The packages, each with the protobuf package that it exports as `proto`. `isDescribed` adds descriptors for server
 * reflection, and `isJson` adds shapes for JSON encoding. `namedExports` can be bundled without the other messages.
 */
const MODULES = [
  {
    name: 'raft-wire',
    namespace: 'lol.v1',
    isDescribed: true,
    namedExports: ['PeerMessage', 'Seat', 'SnapshotReplyStatus'],
  },
  { name: 'kvs-client', namespace: 'lol.kvs.v1', isDescribed: true },
  { name: 'lock-client', namespace: 'lol.lock.v1', isDescribed: true, isPublic: true },
  { name: 'raft-metrics', namespace: 'lol.metrics.v1', isDescribed: true },
  {
    name: 'kvs',
    folder: 'apps',
    namespace: 'etcdserverpb',
    isJson: true,
    isDescribed: true,
    exactFields: ['ID', 'lease', 'watch_id'],
  },
];

const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../..');
const { check, out, only } = parseArgs({
  options: { check: { type: 'boolean', default: false }, out: { type: 'string' }, only: { type: 'string' } },
}).values;
const chosen = MODULES.filter(({ name }) => only === undefined || name === only);
if (chosen.length === 0) {
  console.error(`--only names none of ${MODULES.map(({ name }) => name).join(', ')}`);
  process.exit(2);
}

let stale = 0;
for (const { name, folder = 'packages', namespace, ...options } of chosen) {
  const project = path.join(root, folder, name);
  const target = out === undefined ? path.join(project, 'src/generated') : path.join(out, name);
  const files = generate(path.join(project, 'proto'), namespace, options);
  if (check) {
    const lines = differences(target, files);
    for (const line of lines) console.error(path.join(path.relative('.', target), line));
    if (lines.length === 0) console.log(`${name}: ${files.size} generated files are fresh`);
    stale += lines.length;
  } else {
    write(target, files);
    console.log(`generated ${[...files.keys()].join(', ')} in ${target}`);
  }
}
if (stale > 0) {
  console.error('The generated code is not what the .proto files give: run "npm run codegen" and commit its result.');
  process.exit(1);
}
