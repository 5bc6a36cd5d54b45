// Checks that examples in the docs work: programs compile, and commands have the options shown.
import { execFile, execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { type CommandInfo, describeProgram, freePorts } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import ts from 'typescript';
import { faultOf } from './support/pages/declared.js';
import { AMBIENT_DECLARATIONS } from './support/pages/ambient-declarations.js';
import { type Block, blocksOf, pages, read, spansOf } from './support/pages/pages.js';
import { root } from './support/pages/root.js';
import { commandsIn } from './support/pages/shell-commands.js';
import { compile } from './support/pages/compile.js';

const run = promisify(execFile);
const PROGRAMS = ['kvs', 'lock', 'raftctl'];

/** Languages that this file checks on every page. Other tests also run most shell blocks. */
const CHECKED_HERE = new Set(['ts', 'sh', 'json']);
/** Drawings, templates and program output. */
const NOTHING_TO_RUN = new Set(['text', 'mermaid']);
/** Blocks that a specific test checks, with their page and count. Any additional block would go unchecked. */
const CHECKED_THERE: Readonly<Record<string, readonly [page: string, blocks: number]>> = {
  // testkit-readme.system.ts runs these blocks.
  js: ['docs/reference/testkit.md', 3],
  'js testkit': ['packages/raft-testkit/README.md', 1],
  // apps/kvs/test/cli/client-readme.system.ts and apps/lock/test/client/readme.system.ts run these blocks.
  'js kvs': ['packages/kvs-client/README.md', 1],
  'js lock': ['packages/lock-client/README.md', 1],
  // tools/packaging/test/frameworks.release.ts compiles and runs the recipes.
  'ts recipe': ['docs/frameworks.md', 6],
  // runbook-drill.system.ts runs the drill.
  'ts drill': ['docs/runbooks/backup-and-restore.md', 1],
  // raftctl-sql.system.ts runs this block.
  'sh sqlite': ['docs/runbooks/backup-and-restore.md', 1],
  // The last suite of this file runs the Python blocks.
  python: ['docs/other-languages.md', 1],
  'python readme': ['packages/app-bridge/README.md', 1],
  // packages/raft-metrics/test/dashboard.test.ts checks the paths in this Prometheus configuration.
  yaml: ['docs/metrics.md', 1],
  // helm/chart.release.ts compares the names in these blocks with those of the chart.
  'yaml chart': ['docs/reference/chart.md', 2],
  // first-cluster.system.ts runs the unit's command.
  'ini systemd': ['docs/first-cluster.md', 1],
  // These blocks need other machines, with systemd and a firewall: only their commands and options are checked here.
  'sh install': ['docs/first-cluster.md', 3],
  'sh machine': ['docs/first-cluster.md', 1],
  // packages/raft-wire/test/docs.test.ts encodes these messages.
  'hex hello': ['docs/reference/protocol.md', 1],
  'hex hello-reply': ['docs/reference/protocol.md', 1],
  'hex call': ['docs/reference/protocol.md', 1],
  'hex reply': ['docs/reference/protocol.md', 1],
  // guide.system.ts runs the rest of the page, with these packages from the checkout.
  'sh packages': ['docs/guide.md', 1],
  'diff guide': ['docs/guide.md', 1],
  // tools/packaging/test/starter compares the excerpts with the starter, and applies the changes to it.
  'ts starter': ['docs/web-app.md', 3],
  diff: ['docs/web-app.md', 1],
  // erasure.system.ts deploys this block.
  sql: ['docs/reference/erasure.md', 1],
  // packages/app-sqlite/test/growth.system.ts runs this block.
  'sql growth': ['docs/reference/growth.md', 1],
  // nginx.system.ts uses this configuration unchanged.
  nginx: ['docs/reference/server.md', 1],
};

/** Third-party programs that a reader has or is told to install. */
const OTHERS = new Set([
  ...[
    'awk',
    'bash',
    'cat',
    'chmod',
    'chown',
    'cp',
    'curl',
    'cut',
    'etcdctl',
    'date',
    'git',
    'grep',
    'helm',
    'kubectl',
    'head',
    'kill',
    'ls',
    'mkdir',
    'mv',
    'openssl',
  ],
  ...['rm', 'rsync', 'sed', 'sh', 'sleep', 'systemctl', 'tail', 'test', 'touch', 'ufw', 'useradd'],
  // Shell builtins.
  ...['.', 'cd', 'echo', 'exit', 'export', 'jobs', 'printf', 'read', 'set', 'source', 'trap', 'true', 'umask', 'wait'],
  'unset',
  // buf calls a node over gRPC.
  'buf',
  // tools/packaging runs the commands of these package managers.
  ...['bun', 'pnpm', 'yarn'],
]);
/** Commands that `npx` downloads. */
const FETCHED = new Set(['jest', 'pino-pretty', 'tsx']);

/** Pages whose reader works in a copy of the starter. */
const STARTER_PAGES = new Set(['docs/web-app.md', 'starter/README.md']);

/** runbooks.system.ts, runbooks.release.ts and app-bugs/runbook.system.ts run every block of these pages. */
const isRunbook = (page: string): boolean => /^docs\/(runbooks\/|reference\/recovery)/.test(page);

const all = pages().flatMap(blocksOf);
const where = ({ page, line }: Block): string => `${page}:${line}`;
const of = (...languages: string[]): Block[] => all.filter(({ language }) => languages.includes(language));

interface Manifest {
  readonly scripts: Readonly<Record<string, string>>;
  readonly bin?: Readonly<Record<string, string>>;
}
const manifestOf = (folder: string): Manifest =>
  JSON.parse(readFileSync(path.join(root, folder, 'package.json'), 'utf8')) as Manifest;

const sources = new Map<string, string>();

/** The sources of the tool behind an npm script, which contain its option names. */
function sourcesOf(folder: string, script: string): string {
  const tool = folder === '.' ? (/\btools\/\w+(?=[\w./-]*\.m?js( --\S+)*$)/.exec(script)?.[0] ?? '.') : folder;
  const known = sources.get(tool);
  if (known !== undefined) return known;
  const text = execFileSync('git', ['grep', '-h', '--untracked', '-e', '', '--', `${tool}/*.ts`, `${tool}/*.mjs`], {
    ...{ cwd: root, encoding: 'utf8', maxBuffer: 2 ** 26 },
  });
  sources.set(tool, text);
  return text;
}

/** The reason why `npm` would reject this command, if any. */
function faultOfNpm([command = '', ...words]: readonly string[], page: string): string | undefined {
  const workspace = words.indexOf('-w');
  const isInStarter = STARTER_PAGES.has(page) && !words.includes('--prefix');
  const folder = workspace >= 0 ? (words[workspace + 1] ?? '') : isInStarter ? 'starter' : '.';
  if (!existsSync(path.join(root, folder, 'package.json'))) return `there is no ${folder}`;
  const { scripts } = manifestOf(folder);
  if (command === 'run') {
    const [name = ''] = words;
    const script = scripts[name];
    if (script === undefined) return `there is no script ${name} in ${folder}`;
    const options = words.slice(words.indexOf('--') + 1).filter((word) => word.startsWith('--'));
    const missing = options.find(
      (option) => !new RegExp(`(--|\\b)${option.slice(2)}\\b`).test(sourcesOf(folder, script)),
    );
    return missing === undefined ? undefined : `${name} has no ${missing}`;
  }
  const isFromRegistry = command === 'install' && !words.includes('--registry');
  if (isFromRegistry && words.some((word) => /^@?lolraft\b/.test(word))) return 'lol is in no public registry';
  if (command === 'start' || command === 'test')
    return scripts[command] === undefined ? `there is no script ${command} in ${folder}` : undefined;
  return ['ci', 'install', 'ls', 'publish', 'sbom'].includes(command) ? undefined : `unknown npm command ${command}`;
}

/** The reason why `npx` would not run the intended command, if any. */
function faultOfNpx(words: readonly string[]): string | undefined {
  const isOffline = words[0] === '--offline';
  const [command = ''] = words.slice(isOffline ? 1 : 0);
  // lol owns no name in the public registry, from which npx fetches a command that is not installed.
  if (command in (manifestOf('.').bin ?? {}) && !isOffline) return `npx ${command} needs --offline`;
  const isInstalled = ['.', 'tools/packaging'].some((at) =>
    existsSync(path.join(root, at, 'node_modules/.bin', command)),
  );
  return FETCHED.has(command) || isInstalled ? undefined : `no ${command}`;
}

function faultOfCommand(
  [program = '', ...words]: readonly string[],
  declared: ReadonlyMap<string, CommandInfo>,
  known: ReadonlySet<string>,
  isComplete: boolean,
  page = '',
): string | undefined {
  const ours = declared.get(program);
  if (ours !== undefined) return faultOf(ours, words, isComplete);
  if (program === 'npm') return faultOfNpm(words, page);
  const [file = ''] = words;
  if (program === 'npx') return faultOfNpx(words);
  if (program === 'node') {
    const isShown = page !== '' && blocksOf(page).some(({ text }) => text.startsWith(`// ${file}\n`));
    return file.startsWith('-') || isShown || existsSync(path.join(root, file)) ? undefined : `there is no ${file}`;
  }
  return OTHERS.has(program) || known.has(program) ? undefined : `what is ${program}?`;
}

describe('code in the docs', function () {
  this.timeout(300_000);

  it('is checked by some test', () => {
    const others = all
      .filter(({ language }) => !CHECKED_HERE.has(language) && !NOTHING_TO_RUN.has(language))
      .filter(({ page }) => !isRunbook(page));
    const faults = others.filter(({ page, language }) => CHECKED_THERE[language]?.[0] !== page);
    expect(faults.map((block) => `${where(block)}: ${block.language}`)).to.deep.equal([]);
    for (const [language, [page, blocks]] of Object.entries(CHECKED_THERE))
      expect(of(language), `${language} in ${page}`).to.have.length(blocks);
  });

  it('compiles with the settings of tsc --init if it is TypeScript', () => {
    // One folder per page, so that its programs can import each other by the file names in their first lines.
    const home = path.join(root, 'tools/integration/pages');
    const sources = new Map([[path.join(home, 'ambient-declarations.ts'), AMBIENT_DECLARATIONS]]);
    const blocks = new Map<string, Block>();
    for (const block of of('ts')) {
      const name = /^\/\/ (\S+\.m?ts)\n/.exec(block.text)?.[1] ?? `line-${block.line}.ts`;
      const file = path.join(home, block.page.replaceAll(/[/.]/g, '-'), name);
      expect(blocks.has(file), `${block.page} has two programs ${name}`).to.equal(false);
      sources.set(file, `${block.text}\nexport {};\n`);
      blocks.set(file, block);
      // A program may also import the examples that its page links to by their names.
      for (const [, linked = ''] of read(block.page).matchAll(/\[(\w+\/\w+\.ts)\]\(\.\.\/examples\/\1\)/g))
        sources.set(path.join(path.dirname(file), linked), read(`examples/${linked}`));
    }
    const faults = compile(home, sources).map((fault) => {
      const why = ts.flattenDiagnosticMessageText(fault.messageText, ' ');
      const block = blocks.get(fault.file?.fileName ?? '');
      const line = fault.file?.getLineAndCharacterOfPosition(fault.start ?? 0).line ?? 0;
      return block === undefined ? `${fault.file?.fileName}: ${why}` : `${block.page}:${block.line + 1 + line}: ${why}`;
    });
    expect(faults).to.deep.equal([]);
  });

  it('parses if it is JSON', () => {
    for (const block of of('json')) expect(() => JSON.parse(block.text) as unknown, where(block)).not.to.throw();
  });

  describe('on a command line', () => {
    const declared = new Map<string, CommandInfo>();
    before(() => {
      for (const program of PROGRAMS) declared.set(program, describeProgram(program));
    });

    it('is validated as its program would validate it', () => {
      const faultsIn = (script: string): (string | undefined)[] =>
        commandsIn(script).map((command) => faultOfCommand(command, declared, new Set(), true));
      const sound = [
        'members=n1=ws://127.0.0.1:7001 kvs serve --id n1 > "$n.log" 2>&1 &  # not --this',
        "for n in n1 n2; do raftctl change 'add n4 ws://a:1' \\\n  --force; done",
        'kvs get a --timeout 5s | grep -q x && lock run --try name -- sh -c "exit 3"',
      ];
      for (const script of sound) expect(new Set(faultsIn(script)), script).to.deep.equal(new Set([undefined]));
      for (const [script, fault] of [
        ['kvs put a b --gaurd lock', /^put has no --gaurd$/],
        ['echo "$(kvs pit a b)"', /^kvs has no command pit$/],
        ['until raftctl log verify; do sleep 1; done', /^verify takes 1 to 1 arguments, not 0$/],
        ['npm run bench -- --raeds 1', /^bench has no --raeds$/],
        ['npm run bnech', /no script bnech/],
        ['npx lol-sim --seeds 1', /needs --offline/],
        ['npm install @lolraft/raft-core', /no public registry/],
        ['kvz get a', /^what is kvz\?$/],
      ] as const)
        expect(
          faultsIn(script).find((each) => each !== undefined),
          script,
        ).to.match(fault);
    });

    it('uses only existing programs, commands and options', () => {
      const faults: string[] = [];
      for (const page of pages().filter((name) => !isRunbook(name))) {
        const scripts = all.filter((block) => block.page === page && block.language.startsWith('sh'));
        const known = new Set(
          scripts.flatMap(({ text }) => [...text.matchAll(/^(\w+)\(\)/gm)].map(([, name = '']) => name)),
        );
        for (const script of scripts)
          for (const command of commandsIn(script.text)) {
            const [program = ''] = command;
            // A command may be a script beside the page.
            if (program.includes('/') && existsSync(path.join(root, path.dirname(page), program))) continue;
            const fault = faultOfCommand(command, declared, known, true, page);
            if (fault !== undefined) faults.push(`${where(script)}: ${command.join(' ')}: ${fault}`);
          }
      }
      expect(faults).to.deep.equal([]);
    });

    it('uses only existing commands and options in inline code', () => {
      const faults: string[] = [];
      for (const page of pages())
        for (const span of spansOf(page)) {
          if (!/^(kvs|lock|raftctl|npm|npx) [a-z-]/.test(span)) continue;
          // Brackets mark optional parts, and a bar separates alternatives.
          const words = span.replaceAll(/\.\.\.|[[\]|]/g, ' ').trim();
          for (const command of commandsIn(words)) {
            const fault = faultOfCommand(command, declared, new Set(), false, page);
            if (fault !== undefined) faults.push(`${page}: ${span}: ${fault}`);
          }
        }
      expect(faults).to.deep.equal([]);
    });
  });

  describe('for an app in Python', () => {
    let folder = '';
    before(() => {
      // The folder is beside this test, so that programs in it find the packages.
      folder = mkdtempSync(fileURLToPath(new URL('./doc-blocks-', import.meta.url)));
    });
    after(() => rmSync(folder, { recursive: true, force: true }));

    it('runs: the node and the app fit each other', async () => {
      const [node, python] = blocksOf('docs/other-languages.md');
      expect([node?.language, python?.language]).to.deep.equal(['ts', 'python']);
      expect(blocksOf('packages/app-bridge/README.md')[0]?.text).to.equal(python?.text);
      const { outputText } = ts.transpileModule(node?.text ?? '', {
        compilerOptions: { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.ESNext },
      });
      const [port, http] = await freePorts(2);
      const program = outputText.replaceAll(/7001|9464/g, (each) => String(each === '7001' ? port : http));
      writeFileSync(path.join(folder, 'program.mjs'), program);
      writeFileSync(path.join(folder, 'counter.py'), python?.text ?? '');
      copyFileSync(path.join(root, 'packages/app-bridge/examples/python/lol_app.py'), path.join(folder, 'lol_app.py'));
      const { stdout } = await run(process.execPath, ['program.mjs'], { cwd: folder, timeout: 120_000 });
      expect(stdout).to.equal('Python has counted to 5\n');
    });
  });
});
