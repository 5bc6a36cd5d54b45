// The soak's step `platforms`: what a new user does first, with Node for other platforms. A missing tool fails it.
import path from 'node:path';
import { freePort, isListening, ServerProcess, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, afterEach, before, describe, it } from 'mocha';
import { root } from '../../src/workspace.js';
import { programsOf } from '../support/pages.js';
import { Project } from '../support/project.js';
import { copyPackages } from '../support/scripts.js';
import { type EmulatedNode, type Emulator, QEMU, WINE } from './support/emulators.js';

const TIMEOUT_MS = 600_000;
const LOCK_LOST = 76;

const DEV_PROGRAM = `
  import { defineApp, start } from 'lolraft';
  const app = defineApp({ name: 'starts', state: () => ({ count: 0 }), commands: { add: (state) => ++state.count } });
  const node = await start({ app, dev: true });
  console.log('start number ' + (await node.commands.add()));
  await node.close();`;

const bin = (app: string): string => path.join(root, `apps/${app}/bin/${app}.cjs`);
const outputOf = (child: ServerProcess): string => child.logTail(Infinity).join('\n');

async function prints(child: ServerProcess, text: string): Promise<void> {
  await until(
    () => {
      child.check();
      return outputOf(child).includes(text);
    },
    () => `it prints ${text}:\n${outputOf(child)}`,
    TIMEOUT_MS,
  );
}

/** Returns the output. */
async function exitsWith(child: ServerProcess, code: number): Promise<string> {
  await until(
    () => !child.isRunning,
    () => `it exits:\n${outputOf(child)}`,
    TIMEOUT_MS,
  );
  expect(child.exit?.code, outputOf(child)).to.equal(code);
  return outputOf(child);
}

function testPlatform(emulator: Emulator): void {
  const children: ServerProcess[] = [];
  let project: Project;
  let node: EmulatedNode | undefined;
  let launches = 0;

  async function launch(...args: string[]): Promise<ServerProcess> {
    const [program, ...rest] = [...node!.command, ...args] as const;
    const log = project.path(`${++launches}.log`);
    // The certificates would slow each start.
    const env = { ...project.env, NODE_EXTRA_CA_CERTS: undefined };
    const child = await ServerProcess.start(args.join(' '), program, rest, log, { cwd: project.folder, env });
    children.push(child);
    return child;
  }
  const run = async (...args: string[]): Promise<string> => await exitsWith(await launch(...args), 0);
  const killAll = (): Promise<unknown> => Promise.all(children.map((child) => child.stop('SIGKILL')));

  /** Starts one node with a new folder, and returns the flags for its clients. */
  async function serve(app: string, bootstrap: 'auto' | 'manual' = 'auto'): Promise<string[]> {
    const port = await freePort();
    const address = `ws://127.0.0.1:${port}`;
    const own = ['--id=n1', `--members=n1=${address}`, `--data-dir=new folder/${port}`];
    const ready = bootstrap === 'auto' ? '"msg":"ready"' : 'raftctl init';
    await prints(await launch(bin(app), 'serve', ...own, `--bootstrap=${bootstrap}`), ready);
    return [`--endpoints=${address}`, `--timeout=${TIMEOUT_MS}`];
  }

  before(async () => {
    project = new Project();
    node = await emulator.install(project);
    await copyPackages(['lolraft'], project.folder);
  });
  // A killed `lock run` would leave its command running.
  afterEach(() => Promise.all(children.map((child) => child.stop())));
  after(async () => {
    await node?.stop?.();
    project[Symbol.dispose]();
  });

  it('emulates child processes too', async () => {
    const about = "process.platform + ' ' + process.arch";
    const program = `child_process.execFileSync(process.execPath, ['-p', "${about}"]) + ${about}`;
    expect((await run('-p', program)).split('\n')).to.deep.equal([emulator.platform, emulator.platform]);
  });

  it("runs the README's program, which keeps its count when all nodes are killed", async () => {
    project.write('counter.mts', (await programsOf('README.md')).get('counter.mts')!);
    const count = async (): Promise<number[]> => {
      const nodes = await Promise.all(['n1', 'n2', 'n3'].map((id) => launch('counter.mts', id)));
      for (const each of nodes) await prints(each, 'the counter is ');
      await killAll();
      return nodes.flatMap((each) => outputOf(each).match(/(?<=the counter is )\d+/g)).map(Number);
    };
    const highest = Math.max(...(await count()));
    expect(Math.min(...(await count()))).to.be.above(highest);
  });

  it('runs the demo', async () => {
    expect(await run(path.join(root, 'tools/demo/dist/src/main.js'), '--demo')).to.include('everything held');
  });

  it('keeps the data of dev: true for a second start', async () => {
    project.write('dev.mjs', DEV_PROGRAM);
    expect(await run('dev.mjs')).to.include('start number 1');
    expect(await run('dev.mjs')).to.include('start number 2');
  });

  it('saves a backup, and restores it into a new cluster', async () => {
    const original = await serve('kvs');
    await run(bin('kvs'), 'put', ...original, 'greeting', 'hello');
    await run(bin('raftctl'), 'snapshot', 'save', ...original, 'daily.backup');
    await killAll();
    const restored = await serve('kvs', 'manual');
    await run(bin('raftctl'), 'init', ...restored, '--from=daily.backup');
    // The output includes standard error, where a slow client says that it waits.
    expect(await run(bin('kvs'), 'get', ...restored, 'greeting')).to.match(/^hello$/m);
  });

  it('runs a command under a lock, and ends one whose lock is lost', async () => {
    const client = await serve('lock');
    const lockRun = (program: string): Promise<ServerProcess> =>
      launch(bin('lock'), 'run', ...client, 'job', '--', node!.execPath, '-e', program);
    await exitsWith(await lockRun('process.exit(7)'), 7);

    // The port shows whether the command runs: Wine's process ids are not those of this machine.
    const port = await freePort();
    const holder = await lockRun(
      `net.createServer().listen(${port}, '127.0.0.1', () => console.log('token=' + process.env.LOL_LOCK_TOKEN))`,
    );
    await prints(holder, 'token=');
    expect(await isListening(port)).to.equal(true);
    const token = /token=(\d+)/.exec(outputOf(holder))?.[1];
    await run(bin('lock'), 'break', ...client, 'job', `--fencing-token=${token}`, '--yes');
    await exitsWith(holder, LOCK_LOST);
    await until(async () => !(await isListening(port)), 'the command has ended');
  });
}

for (const emulator of [WINE, QEMU])
  (process.env['LOL_PLATFORMS'] === undefined ? describe.skip : describe)(emulator.name, function () {
    this.timeout(3 * TIMEOUT_MS);
    testPlatform(emulator);
  });
