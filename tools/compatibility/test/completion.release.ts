import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { listExports } from '../src/exports.js';
import { ROOT } from '../src/fixtures.js';
import { Editor, isDeprecated } from './support/editor.js';

/** Unpacks the tarballs of all packages into the `node_modules` of a folder. */
function unpackInto(folder: string): void {
  execFileSync('npm', ['run', 'pack', '--', folder], { cwd: ROOT });
  for (const file of readdirSync(folder).filter((name) => name.endsWith('.tgz'))) {
    const name = file.replace(/-\d+\.\d+\.\d+.*/, '').replace('lolraft-', '@lolraft/');
    const into = path.join(folder, 'node_modules', name);
    mkdirSync(into, { recursive: true });
    execFileSync('tar', ['-xzf', path.join(folder, file), '--strip-components=1'], { cwd: into });
  }
}

/** What the page on stability lists for old programs, each as `ENTRY NAME`. */
function legacyNames(): string[] {
  const page = readFileSync(path.join(ROOT, 'docs/reference/stability.md'), 'utf8');
  const rows = /^\| names \|.*(?:\r?\n\|.*)+/m.exec(page)![0].split('\n').slice(2);
  return rows.flatMap((row) => {
    const [, names, entries] = row.split('|').map((cell) => cell.trim().replaceAll('`', '').split(', '));
    return entries!.flatMap((entry) => names!.map((name) => `${entry} ${name}`));
  });
}

describe('an editor, with the packed packages,', () => {
  let folder = '';
  let editor: Editor;
  let entries: string[];
  let internal: string[];
  let listed: Set<string>;

  before(async function () {
    this.timeout(1_200_000);
    folder = mkdtempSync(path.join(tmpdir(), 'lol-completion-'));
    unpackInto(folder);
    editor = new Editor(folder);
    const exports = await listExports(ROOT);
    entries = [...new Set(exports.lines.flatMap((line) => /^(?:value|type) (\S+)/.exec(line)?.[1] ?? []))];
    listed = new Set(exports.lines.map((line) => line.replace(/^\w+ /, '')));
    internal = exports.internal.map((line) => line.replace(/^\w+ /, ''));
  });

  after(() => rmSync(folder, { recursive: true, force: true }));

  const completeImports = (of: Editor) =>
    of
      .complete(entries.map((entry) => `import { | } from '${entry}';`).join('\n'))
      .flatMap((completions, position) => completions.map((each) => ({ ...each, entry: entries[position]! })));
  const deprecatedImports = (of: Editor): string[] =>
    completeImports(of)
      .filter(isDeprecated)
      .map(({ entry, name }) => `${entry} ${name}`);

  it('marks exactly the internal, legacy and former names of each entry as deprecated', () => {
    const former = deprecatedImports(new Editor(ROOT));
    expect(former).to.include('lolraft CommandTerms').and.not.include('lolraft AppNode');
    const expected = new Set([...internal, ...legacyNames(), ...former]);
    const marked = deprecatedImports(editor);
    expect([...expected].filter((name) => !marked.includes(name))).to.deep.equal([]);
    // `listExports` omits a function that is exported only as a type.
    expect(marked.filter((name) => listed.has(name) && !expected.has(name))).to.deep.equal([]);
  });

  it('warns of the import of an internal name, and of none of the API', () => {
    const api = completeImports(editor).filter((each) => !isDeprecated(each));
    const imports = api.map(({ entry, name }, position) => `import { ${name} as n${position} } from '${entry}';`);
    expect(api.map(({ name }) => name)).to.include.members(['defineApp', 'start', 'RaftHost']);
    const text = [...imports, "import { copyBytes } from '@lolraft/raft-core';"].join('\n');
    expect(editor.deprecatedIn(text)).to.deep.equal(['copyBytes']);
  });

  it('marks an internal name that it offers to import', () => {
    const options = { includeCompletionsForModuleExports: true };
    const offered = editor.complete("import '@lolraft/raft-core'; copyByte|", options).flat();
    const named = offered.filter(({ name }) => name === 'copyBytes');
    expect(named.map(isDeprecated)).to.deep.equal([true]);
  });

  for (const [text, api, other] of [
    ["import { | } from 'lolraft';", 'start', 'AppClient'],
    ["import { | } from '@lolraft/raft-core';", 'typedApp', 'copyBytes'],
    ["import { RaftClient } from 'lolraft'; declare const client: RaftClient; client.|", 'write', 'eraseAt'],
  ] as const)
    it(`sorts ${api} before ${other}`, () => {
      const completions = editor.complete(text).flat();
      const sorted = completions.sort((a, b) => a.sortText.localeCompare(b.sortText) || a.name.localeCompare(b.name));
      expect(sorted.map(({ name }) => name).filter((name) => name === api || name === other)).to.deep.equal([
        api,
        other,
      ]);
    });
});
