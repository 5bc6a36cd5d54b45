// For lint.mjs --all: the same rules on a single program in which the projects import each other's sources. Shared
// files are then read and type-checked once, and no build is needed.
import path from 'node:path';
import ts from 'typescript';
import config from '../../eslint.config.js';
import { projectFolders, root, sourcesByName } from './projects.mjs';

const file = path.join(root, 'tools/bootstrap/tsconfig.all.json');
const { fileNames, options } = ts.parseJsonConfigFileContent(
  ts.readConfigFile(file, ts.sys.readFile).config,
  ts.sys,
  path.dirname(file),
);
const paths = sourcesByName(projectFolders());
// Projects for browsers have a second program, because the DOM's types replace globals of Node, such as `fetch`.
const usesDom = (name) => /^tools[\\/](bench|book|playground)[\\/]/.test(path.relative(root, name));
const programs = [
  ts.createProgram(
    fileNames.filter((name) => !usesDom(name)),
    { ...options, paths },
  ),
  ts.createProgram(fileNames.filter(usesDom), { ...options, paths, lib: [...options.lib, 'lib.dom.d.ts'] }),
];

export default [
  ...config,
  {
    files: ['**/*.ts'],
    languageOptions: { parserOptions: { projectService: false, programs } },
  },
];
