import path from 'node:path';
import { expect } from 'chai';
import ts from 'typescript';
import { compile } from './support/pages/compile.js';
import { root } from './support/pages/root.js';

const HEAD = `
import { shardApp } from '@lolraft/sharding/declared';
import * as lol from 'lolraft';
import { testCluster } from 'lolraft/testing';
import { pino } from 'pino';
const app = lol.defineApp({ name: 'a', state: () => ({}), commands: { ping: (_, key: string) => key } });
declare const sharded: ReturnType<typeof shardApp<typeof app>>;
declare const raw: lol.RaftApp;
const typed = async () => ({ ...raw, codec: lol.jsonCodec<number, string, null, boolean>() });
const base = { id: 'n1', cluster: 'c', members: {} };
`;

/** Each program, and what its only error says. */
const PROGRAMS: readonly (readonly [program: string, error?: RegExp])[] = [
  ["lol.start({ ...base, app, folder: process.env['DATA'], log: pino(), backup: { to: '/b', every: '24h' } })"],
  ["lol.start({ ...base, app: sharded, log: console, shards: { policy: { replaceAfter: '10m' } } })"],
  ["lol.start({ app, dev: true, log: (line) => line.length }).then((node): Promise<string> => node.commands.ping(''))"],
  ['(node: Awaited<ReturnType<typeof lol.start>>): lol.RaftAppNode<unknown, unknown> => node'],
  ["(options: lol.NodeOptions): number | void => options.timeout ?? options.log?.('')"],
  ['<A extends lol.DeclaredApp>(all: lol.DeclaredStartOptions<A>): Promise<lol.DeclaredNode<A>> => lol.start(all)'],
  ["lol.start({ ...base, app, bootstrap: 'manuel' })", /"manuel".*"manual"/],
  ["lol.start({ ...base, app, foldr: 'x' })", /'foldr' does not exist/],
  ["lol.start({ ...base, app, backup: { to: '/b', evry: 1 } })", /'evry' does not exist/],
  ["lol.start({ ...base, app: sharded, bootstrap: 'manuel' })", /"manuel".*"manual"/],
  ['lol.start({ ...base, app: { state: 0, apply: () => 0 } })', /previous: classApp/],
  ["lol.start({ app, id: 'n1' })", /'members' is missing/],
  ["lol.connect(app, 'ws://a:1', { timeot: 1 })", /'timeot' does not exist/],
  [
    "lol.start({ app, members: {}, id: process.env['ID'] })",
    /^(?!.*'dev').*'undefined' is not assignable to type 'string'/,
  ],
  ["lol.start({ app, dev: true, foldr: 'x' })", /'foldr' does not exist/],
  ["lol.connect(app, process.env['URL'])", /'undefined' is not assignable to type 'Addresses'/],
  ["lol.connect(['ws://a:1'])", /Expected 2-3 arguments/],
  ['(options: Parameters<typeof lol.start>[0]): lol.NodeOptions => options'],
  ['(options: Parameters<typeof lol.RaftNode.start>[0]): number | undefined => options.limits?.readTimeout'],
  ['(app: any) => lol.connect(app, []).close()'],
  ['async (app: any) => void [(await testCluster(app)).commands, (await lol.start({ ...base, app })).commands]'],
  ['lol.start({ ...base, app: typed, log: pino() }).then((node): Promise<boolean> => node.read(null))'],
  ["lol.start({ ...base, app: typed }).then((node) => node.write('1'))", /'string' is not assignable.*'number'/],
  ['lol.start({ ...base, app: ({ folder }) => ({ ...raw, folder }) }).then((node) => node.write(1))', /Uint8Array/],
  ["lol.start({ ...base, app: typed, foldr: 'x' })", /'foldr' does not exist/],
  ['testCluster(app, { sead: 1 })', /'sead' does not exist/],
];

describe('the types of options', function () {
  this.timeout(120_000);

  it('accept what works, and name the option that is wrong', () => {
    const home = path.join(root, 'tools/integration/pages');
    const faults = compile(home, new Map(PROGRAMS.map(([text], i) => [path.join(home, `${i}.mts`), HEAD + text])));
    for (const [i, [program, error = /^$/]] of PROGRAMS.entries()) {
      const own = faults.filter(({ file }) => path.basename(file?.fileName ?? '') === `${i}.mts`);
      const text = own.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, ' ')).join();
      // TypeScript 7 shows only the last overload.
      expect(text.split(/Overload \d of/).at(-1), program).to.match(error);
    }
  });
});
