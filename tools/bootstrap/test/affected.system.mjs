// nx knows only the dependencies in the manifests. This compares its result with what the sources refer to.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { expect } from 'chai';
import { projectFolders, readManifest, root, withDependencies } from '../projects.mjs';

const { dirname, join } = path.posix;
const require = createRequire(import.meta.url);
const relative = (folder) => path.relative(root, folder).replaceAll(path.sep, '/');
const projects = projectFolders().map((folder) => ({ ...readManifest(folder), folder: relative(folder) }));
const tested = projects.filter(({ scripts }) => scripts?.test !== undefined);
const ownerOf = (file) => projects.find(({ folder }) => file.startsWith(`${folder}/`));
const files = execFileSync('git', ['ls-files', '-co', '--exclude-standard'], { cwd: root, maxBuffer: 2 ** 28 })
  .toString()
  .split('\n')
  .filter((file) => file !== '' && existsSync(path.join(root, file)));
/** Maps each file to itself, and each folder to one of its files. */
const samples = new Map();
for (const file of files) for (let at = file; at !== '.'; at = dirname(at)) samples.set(at, file);

/** The files that a source names: by a package, by a relative path, or by a path from the root. */
function referencesOf(source, { folder }) {
  const text = readFileSync(path.join(root, source), 'utf8').replaceAll(/^\s*(?:\/\/|\/?\*).*/gm, '');
  const compiled = source.endsWith('.ts') ? source.replace(folder, `${folder}/dist`) : source;
  // Products name pages in their messages, and load optional packages that their users have installed.
  const isProduct = /^(?:packages|apps)\/[^/]+\/src\//.test(source);
  const names = isProduct ? [] : (text.match(/(?<=(?:from |import\(|resolve\()')(?:@lolraft\/[\w-]+|lolraft)/g) ?? []);
  const fromRoot = isProduct ? [] : text.match(/(?<=['`}])(?:apps|packages|tools|docs|deploy|starter)\/[\w./-]+/g);
  return [
    ...projects.filter(({ name }) => names.includes(name)).map((each) => `${each.folder}/package.json`),
    ...(text.match(/(?<=['`])(?:\.\.\/)+\w[\w./-]*/g) ?? []).map((each) => join(dirname(compiled), each)),
    ...(fromRoot ?? []),
  ].flatMap((target) => samples.get(target.replace(/\/dist\/.*/, '/package.json').replace(/\/$/, '')) ?? []);
}

/** A program also changes with the packages that it imports. */
function withImports(file) {
  const owner = ownerOf(file);
  if (owner === undefined || !/\.[cm]?[jt]s$|package\.json$/.test(file)) return [file];
  return [file, ...withDependencies([path.join(root, owner.folder)]).map((each) => `${relative(each)}/package.json`)];
}

describe('nx affected', function () {
  this.timeout(300_000);
  const results = new Map();
  let graph;

  before(async () => {
    process.env.NX_ISOLATE_PLUGINS = 'false';
    graph = await require('nx/src/project-graph/project-graph').createProjectGraphAsync();
  });

  /** Calls the function behind the command, which would take seconds for each file. */
  async function affectedBy(file) {
    const { filterAffected } = require('nx/src/project-graph/affected/affected-project-graph');
    const { calculateFileChanges } = require('nx/src/project-graph/file-utils');
    if (!results.has(file)) results.set(file, filterAffected(graph, calculateFileChanges([file])));
    return Object.keys((await results.get(file)).nodes);
  }

  it('has each project whose sources refer to a changed file', async () => {
    const missed = new Set();
    for (const project of tested) {
      if (project.nx?.namedInputs.external.includes('repository')) continue;
      const sources = files.filter((file) => file.startsWith(`${project.folder}/`) && /\.[cm]?[jt]s$/.test(file));
      const foreign = sources
        .flatMap((each) => referencesOf(each, project))
        .filter((each) => ownerOf(each) !== project);
      for (const file of new Set([...new Set(foreign)].flatMap(withImports)))
        if (!(await affectedBy(file)).includes(project.name)) missed.add(`${project.folder}: ${file}`);
    }
    expect([...missed], 'add them to nx.namedInputs.external in the package.json').to.deep.equal([]);
  });

  it('has every project after a change of the shared configuration or the test runner', async () => {
    const configuration = files.filter((file) => /^[^/]*\.(?:json|c?js|npmrc)$/.test(file) && file !== '.c8rc.json');
    for (const file of [...configuration, 'tools/bootstrap/runner/setup.cjs'])
      expect(await affectedBy(file), file).to.include.members(tested.map(({ name }) => name));
  });

  it('has the tools that read the whole repository after any change', async () => {
    const tools = ['book', 'bootstrap', 'codegen', 'compatibility', 'integration', 'mutants', 'packaging'];
    for (const file of ['README.md', '.ci/run', samples.get('deploy'), samples.get('apps/kvs/proto')])
      expect(await affectedBy(file), file).to.include.members(tools.map((name) => `@lolraft/tool-${name}`));
  });

  it('leaves out the packages that a change cannot reach', async () => {
    expect(await affectedBy('apps/lock/src/main.ts'))
      .to.include('@lolraft/lock')
      .and.not.include('@lolraft/raft-core');
  });
});
