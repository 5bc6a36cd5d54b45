import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect } from 'chai';
import { defineApp, Table } from '../src/index.js';
import { Service } from './declared/support/service.js';

const definition = () => ({
  name: 'names',
  state: () => ({ names: new Table<string, boolean>() }),
  commands: { add: ({ names }: { names: Table<string, boolean> }, name: string) => void names.set(name, true) },
  queries: { size: ({ names }: { names: Table<string, boolean> }) => names.size },
});

/** Prints the result of a watch, and then the URL of each loaded module. */
const PROGRAM = `
import { Session } from 'node:inspector';
import { connect, defineApp, Table } from 'lolraft/client';

const client = connect(defineApp((${definition.toString()})()), process.argv[1]);
await client.commands.add('ann');
console.log(String((await client.watch.size().next()).value));
await client.close();
const session = new Session();
session.connect();
session.on('Debugger.scriptParsed', ({ params }) => console.log(params.url));
session.post('Debugger.enable');
`;

const PACKAGES = 'app lolraft proto-kit raft-client raft-core raft-wire transport-kit transport-ws'.split(' ');
const NODE_CODE = /\/(consensus|group|host|snapshots|shards|server|peer|listener)[/.]|^lolraft\/node\//;

describe('lolraft/client', () => {
  it("calls a cluster without loading a node's code", async () => {
    await using service = await Service.of(defineApp(definition()), 1);
    const args = ['--input-type=module', '--eval', PROGRAM, ...service.addresses];
    const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: new URL('../..', import.meta.url) });
    expect(stdout.split('\n')[0]).to.equal('1');
    const modules = [...stdout.matchAll(/packages\/([\w-]+)\/dist\/src\/(.+)/g)];
    expect([...new Set(modules.map(([, name]) => name))]).to.have.members(PACKAGES);
    const paths = modules.map((match) => match.slice(1).join('/'));
    // raft-wire has the codecs of all messages, including those between peers.
    expect(paths.filter((path) => NODE_CODE.test(path) && !path.startsWith('raft-wire/'))).to.deep.equal([]);
  });
});
