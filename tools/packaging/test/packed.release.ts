import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { checkPackage, createPackageFromTarballData } from '@arethetypeswrong/core';
import { expect } from 'chai';
import { before, describe, it } from 'mocha';
import { publint } from 'publint';
import { formatMessage } from 'publint/utils';
import { type Package, publishedPackages, root } from '../src/workspace.js';
import { Project } from './support/project.js';
import { copyPublished } from './support/scripts.js';
import { type Tarballs, tarballs } from './support/tarballs.js';

/** What a package may contain. */
const ALLOWED = [
  /^(package\.json|README\.md|LICENSE)$/,
  /^(llms\.txt|CHANGELOG\.md|docs\/.*\.md|docs\/files\/.*)$/,
  /^bin\/[\w-]+\.[cm]js$/,
  /^dist\/program\/(\w+\.cjs(\.map)?|LICENSES\.txt)$/,
  /^dist\/program\/files\/[\w-]+\/.*\.proto$/,
  /^dist\/src\/.*\.(c?js|d\.c?ts)$/,
  /^src\/generated\/[\w-]+\.(js|d\.ts)$/,
  /^proto\/.*\.proto$/,
  /^grafana\/.*\.json$/,
  /^prometheus\/.*\.yml$/,
  /^examples\/python\/\w+\.py$/,
];
/** Dependencies that come inside a package. Their browser builds are left out. */
const BUNDLED = /^node_modules\/((protobufjs|long|sorted-btree)\/(?!dist\/)|croner\/(?!dist\/.*umd))/;
/** Packages are ES modules. Each supported Node can `require` them, which this check does not know. */
const ESM_ONLY: ReadonlySet<string> = new Set(['CJSResolvesToESM']);

describe('packed packages', () => {
  const packages = publishedPackages();
  let packed: Tarballs | undefined;

  before(async function () {
    this.timeout(300_000);
    packed = await tarballs();
  });

  function tarballOf(item: Package): Uint8Array {
    if (packed === undefined) throw new Error('nothing was packed');
    return packed.of(item);
  }

  /** Paths within the package. */
  function contentsOf(item: Package): string[] {
    const folder = `/node_modules/${item.name}/`;
    return createPackageFromTarballData(tarballOf(item))
      .listFiles()
      .map((file) => file.replace(folder, ''));
  }

  it('bring the licence of each dependency that is inside them', () => {
    const files = packages.flatMap(contentsOf).filter((file) => /^node_modules\/[^/]+\/LICENSE$/.test(file));
    const names = ['protobufjs', 'long', 'sorted-btree', 'croner'];
    expect(files).to.have.members(names.map((name) => `node_modules/${name}/LICENSE`));
  });

  it('of apps bring their commands in bundles, with the licences of what is in these', () => {
    for (const item of packages.filter(({ folder }) => path.basename(path.dirname(folder)) === 'apps')) {
      const app = path.basename(item.folder);
      const contents = contentsOf(item);
      const program = ['start.cjs', 'client.cjs', 'full.cjs', 'LICENSES.txt'].map((name) => `dist/program/${name}`);
      expect(contents).to.include.members([`bin/${app}.cjs`, `bin/${app}.mjs`, ...program]);
      const licences = readFileSync(path.join(root, 'apps', app, 'dist/program/LICENSES.txt'), 'utf8');
      for (const name of ['commander', 'ws', 'protobufjs'])
        expect(licences).to.match(new RegExp(`^${name} [\\d.]+$`, 'm'));
    }
  });

  for (const item of packages) {
    const { name } = item;

    it(`${name} contains what users need, and nothing else`, async () => {
      const contents = contentsOf(item).filter((file) => !BUNDLED.test(file));
      expect(contents.filter((file) => !ALLOWED.some((pattern) => pattern.test(file)))).to.deep.equal([]);
      expect(contents).to.include.members(['package.json', 'README.md', 'LICENSE']);
      using project = new Project();
      const copy = project.path('copy');
      await copyPublished(name, copy);
      const copied = readdirSync(copy, { recursive: true, encoding: 'utf8' }).filter((file) =>
        statSync(path.join(copy, file)).isFile(),
      );
      expect(copied, 'what copies have').to.have.members(contents);
      expect(readFileSync(path.join(item.folder, 'LICENSE'), 'utf8')).to.equal(
        readFileSync(path.join(root, 'LICENSE'), 'utf8'),
      );
    });

    it(`${name} has no link to a file that it lacks`, () => {
      const contents = contentsOf(item);
      const read = (page: string): string =>
        execFileSync('tar', ['-xzOf', '-', `package/${page}`], { input: tarballOf(item), encoding: 'utf8' });
      const dead = contents
        .filter((file) => /\.md$|^llms\.txt$/.test(file))
        .flatMap((page) => {
          const text = read(page).replaceAll(/^```[^]*?^```/gm, '');
          const targets = text.match(/(?<=\]\()(?!\w+:)[^)#\s]+/g) ?? [];
          return targets.map((target) => path.posix.join(path.posix.dirname(page), target));
        })
        .filter((file) => !contents.includes(file));
      expect(dead).to.deep.equal([]);
    }).timeout(60_000);

    it(`${name} is found by every tool that looks for it`, async () => {
      const { messages, pkg } = await publint({
        pack: { tarball: new Uint8Array(tarballOf(item)).buffer },
        strict: true,
      });
      expect(messages.map((message) => formatMessage(message, pkg))).to.deep.equal([]);
    }).timeout(300_000);

    if (item.types !== undefined)
      it(`${name} has types where its code is`, async () => {
        const data = createPackageFromTarballData(tarballOf(item));
        const analysis = await checkPackage(data, { entrypoints: [...item.entries] });
        if (!analysis.types) throw new Error('no types');
        expect(analysis.problems.filter(({ kind }) => !ESM_ONLY.has(kind))).to.deep.equal([]);
      }).timeout(300_000);
  }
});
