// Runs the recipes of docs/frameworks.md with the real frameworks, from tarballs.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { freePort, isListening, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, afterEach, before, beforeEach, describe, it } from 'mocha';
import { root } from '../src/workspace.js';
import { shellBlocks } from './support/pages.js';
import { Project } from './support/project.js';

const PAGE = 'docs/frameworks.md';
const text = readFileSync(path.join(root, PAGE), 'utf8');
const files = new Map(
  [...text.matchAll(/^```ts recipe\n\/\/ (\S+)\n([\s\S]*?)^```$/gm)].map(([, name = '', code = '']) => [name, code]),
);
const BUN = `@oven/bun-${process.platform}-${process.arch.replace('arm64', 'aarch64')}`;
const PACKAGES = [
  ...['hono@4.13.28', '@hono/node-server@2.1.13', 'tsx@4.23.16', 'vite@8.4.6', `${BUN}@1.5.0`],
  ...['next@16.5.3', 'react@19.3.1', 'react-dom@19.3.1', 'typescript@6', '@types/node@26', '@types/react@19'],
  ...['jest@30.5.2', '@swc/jest@0.2', '@swc/core@1'],
];

/** Loads the app through Vite, edits it, and loads it again. The second round inlines lol, so each load copies it. */
const VITE = `
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'vite';

writeFileSync('entry.ts', \`
  import { AppError, defineApp, start } from 'lolraft';
  import { likes } from './likes';
  const refuse = () => { throw new AppError('NO', 'no', { data: 7 }); };
  export const node = await start({ app: defineApp({ ...likes, commands: { ...likes.commands, refuse } }), dev: true });
  export { AppError };\`);
let count = 0;
for (const noExternal of [[], [/lolraft/]]) {
  const server = await createServer({ server: { middlewareMode: true, ws: false, watch: null }, ssr: { noExternal } });
  const first = await server.ssrLoadModule('/entry.ts');
  const listeners = process.listenerCount('SIGTERM');
  let last;
  for (const step of [10, 100, 1000]) {
    writeFileSync('likes.ts', readFileSync('likes.ts', 'utf8').replace(/\\+= \\d+/, '+= ' + step));
    server.environments.ssr.moduleGraph.invalidateAll();
    last = await server.ssrLoadModule('/entry.ts');
    assert.equal(await first.node.commands.like(), (count += step));
  }
  assert.equal(first.AppError === last.AppError, noExternal.length === 0);
  await assert.rejects(first.node.commands.refuse(), (error) => error instanceof first.AppError && error.data === 7);
  assert.equal(process.listenerCount('SIGTERM'), listeners);
  await last.node.close();
  await server.close();
}
console.log(count);
`;

describe('the recipes for frameworks', function () {
  this.timeout(600_000);
  let project: Project;
  let port = 0;
  let output = '';
  const servers: ChildProcess[] = [];

  before(async () => {
    project = new Project({ NEXT_TELEMETRY_DISABLED: '1', DO_NOT_TRACK: '1' });
    project.addToManifest(JSON.parse(/^```json\n([\s\S]*?)^```$/m.exec(text)?.[1] ?? '') as object);
    await project.sh(`${shellBlocks('From tarballs')[0]}\nnpm install --ignore-scripts ${PACKAGES.join(' ')}`);
  });
  after(() => project[Symbol.dispose]());

  beforeEach(async () => {
    port = await freePort();
    output = '';
    rmSync(project.path('.lol'), { recursive: true, force: true });
    for (const [name, code] of files) write(name, code.replace('3000', String(port)));
  });
  afterEach(async function () {
    await stop('SIGKILL');
    if (this.currentTest?.state === 'failed') console.log(output);
  });

  function write(name: string, code: string): void {
    mkdirSync(path.dirname(project.path(name)), { recursive: true });
    project.write(name, code);
  }

  function serve(command: string, env: NodeJS.ProcessEnv = {}): void {
    const server = spawn('sh', ['-c', command], {
      cwd: project.folder,
      env: { ...project.env, ...env },
      detached: true,
    });
    for (const stream of [server.stdout, server.stderr]) stream.on('data', (chunk) => (output += String(chunk)));
    servers.push(server);
  }

  async function stop(signal: NodeJS.Signals): Promise<void> {
    for (const server of servers.splice(0)) {
      if (server.pid === undefined || server.exitCode !== null) continue;
      const closed = once(server, 'close');
      process.kill(-server.pid, signal);
      await closed;
    }
  }

  /** Repeats a request until the server responds, as a browser would. */
  async function request(route: string, key?: string): Promise<unknown> {
    const options = key === undefined ? {} : { method: 'POST', headers: { 'Idempotency-Key': key } };
    let response: Response | undefined;
    const responds = async (): Promise<boolean> =>
      (response = await fetch(`http://127.0.0.1:${port}/${route}`, options).catch(() => undefined)) !== undefined;
    await until(responds, `a response of ${route}`);
    expect(response?.status).to.equal(200);
    return await response?.json();
  }

  /** Makes a like count 10, and adds a field. */
  function editApp(): void {
    write('likes.ts', (files.get('likes.ts') ?? '').replace('+= 1', '+= state.step').replace(': 0', ': 0, step: 10'));
  }

  function expectOnlyMigrationAdvice(): void {
    expect(output.match(/dev:.*/g)).to.deep.equal([
      'dev: state.step got its initial value. A deployed cluster needs a migration that creates it',
    ]);
  }

  async function untilEdited(count: number): Promise<number> {
    let last = count;
    const countsTen = async (): Promise<boolean> => {
      const before = last;
      last = Number(await request('likes', `edit ${before}`));
      expect(last - before).to.be.oneOf([1, 10]);
      return last - before === 10;
    };
    await until(countsTen, 'the edit');
    return last;
  }

  it('Hono keeps its data and its keys through an edit and a kill, and runs in production', async () => {
    const [command] = shellBlocks('Hono', PAGE);
    serve(command);
    expect([await request('likes', 'a'), await request('likes', 'a')]).to.deep.equal([1, 1]);
    editApp();
    const count = await untilEdited(1);
    await stop('SIGKILL');
    serve(command);
    expect([await request('likes', 'a'), await request('likes', 'b')]).to.deep.equal([1, count + 10]);
    expectOnlyMigrationAdvice();
    await stop('SIGKILL');
    serve('npx tsx server.ts', { NODE_ENV: 'production', LOL_ID: 'n1', LOL_MEMBERS: '{"n1":"ws://127.0.0.1:0"}' });
    expect(await request('likes', 'a')).to.equal(10);
  });

  it('Next.js shares a node between routes and pages, and takes over edits', async () => {
    const count = 'await (await lol()).queries.count()';
    write(
      'app/count/route.ts',
      `import { lol } from '../../lol';\nexport const GET = async () => Response.json(${count});`,
    );
    write(
      'app/layout.tsx',
      'export default (p: { children: React.ReactNode }) => <html><body>{p.children}</body></html>;',
    );
    write('app/[id]/page.tsx', `import { lol } from '../../lol';\nexport default async () => <p>{${count}}</p>;`);
    serve(`npx next dev --hostname 127.0.0.1 --port ${port}`);
    expect([await request('likes', 'a'), await request('count'), await request('likes', 'a')]).to.deep.equal([1, 1, 1]);
    expect(await (await fetch(`http://127.0.0.1:${port}/page`)).text()).to.include('<p>1</p>');
    editApp();
    const edited = await untilEdited(1);
    expect(await request('count')).to.equal(edited);
    expectOnlyMigrationAdvice();
    expect(output).not.to.match(/STORAGE_LOCKED|MaxListeners/);
  });

  it('Next.js checks the types of all recipes, and connects in production', async () => {
    await project.sh('npx next build');
    const address = `ws://127.0.0.1:${await freePort()}`;
    const nodePort = await freePort();
    write('server.ts', (files.get('server.ts') ?? '').replace('3000', String(nodePort)));
    serve('npx tsx server.ts', { NODE_ENV: 'production', LOL_ID: 'n2', LOL_MEMBERS: JSON.stringify({ n2: address }) });
    await until(() => isListening(nodePort), 'the node runs');
    serve(`npx next start --hostname 127.0.0.1 --port ${port}`, { LOL_ADDRESSES: address });
    expect([await request('likes', 'a'), await request('likes', 'a')]).to.deep.equal([1, 1]);
  });

  it('Vite reloads the app, and lol itself', async () => {
    write('reload.mjs', VITE);
    expect(await project.sh('node reload.mjs')).to.match(/\b2220\n$/);
  });

  it('Jest passes', async () => {
    expect(await project.sh(`${shellBlocks('Jest', PAGE)[0].trim()} 2>&1`)).to.include('1 passed');
  });

  it('start refuses Bun at once', async () => {
    const result = await project.sh(`node_modules/${BUN}/bin/bun server.ts 2>&1 || echo refused`);
    expect(result).to.match(/this runtime cannot run the commands of an app[^]*refused/);
  });
});
