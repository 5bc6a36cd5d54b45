import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { defineApp, start } from '../../src/index.js';
import { failure, freeMembers, testNodes } from '../support/cluster.js';
import { defineReleased } from '../support/released.js';

/** A schema that quotes the value that it refuses, as Valibot does. */
const password = {
  '~standard': {
    version: 1,
    vendor: 'test',
    validate: (value: unknown) =>
      String(value).length < 12
        ? { issues: [{ message: `${String(value)} is short`, path: ['password'] }] }
        : { value },
  },
} as const;

const commands = {
  signUp: (state: { users: number }, text: unknown) =>
    String(text).startsWith('{') ? JSON.parse(`[secret${text}`) : ++state.users,
  note: (_state: object, _text: string) => undefined,
  reject: (_state: object, text: string) => void Promise.reject(new Error(text)),
};
const definition = { name: 'users', state: () => ({ users: 0 }), input: { signUp: password }, commands };

function contentsOf(folder: string): string {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .flatMap((each) => (each.isFile() ? readFileSync(path.join(each.parentPath, each.name), 'latin1') : []))
    .join();
}

describe('a private input', () => {
  const nodes = testNodes();

  it('is in no file, entry or span, whether its command succeeds or is refused', async () => {
    const spans: unknown[] = [];
    const tracer = {
      current: () => ({ traceparent: `00-${'1'.repeat(32)}-${'2'.repeat(16)}-01` }),
      span: (info: object, run: (end: (error?: Error) => void) => void) =>
        run((error) => void spans.push(info, error?.message)),
    };
    const first = defineApp({ ...definition, tracer });
    // A later build is often a spread of the former.
    const app = defineApp({ ...first, commands });
    nodes.members = { n1: 'ws://127.0.0.1:0' };
    const node = nodes.adopt(await start({ ...nodes.options('n1'), app }));
    const hashes = () => new Set(contentsOf(nodes.path('n1')).match(/"call":-?\d+/g));
    await node.commands.note('secret note');
    expect(await node.commands.signUp('secret-accepted')).to.equal(1);
    for (const _ of [1, 2]) expect(await node.commands.signUp('secret-keyed', { idempotencyKey: 'a' })).to.equal(2);
    expect(await failure(node.commands.signUp('secret-other', { idempotencyKey: 'a' }))).to.include({
      appCode: 'IDEMPOTENCY_KEY_REUSED',
    });
    const known = hashes().size;
    await node.commands.signUp('secret-keyed', { idempotencyKey: 'b' });
    expect(hashes().size, 'equal inputs have different hashes').to.equal(known + 1);
    expect((await failure(node.commands.signUp('secret'))).message).to.include('secret is short');
    expect(await failure(node.commands.signUp('secret', { idempotencyKey: 'c' }))).to.deep.include({
      appCode: 'INVALID_INPUT',
      data: { issues: [{ path: ['password'], message: 'secret is short' }] },
    });
    expect(contentsOf(nodes.path('n1')))
      .to.include('signUp')
      .and.not.include('secret');
    for (const options of [{}, { idempotencyKey: 'd' }]) {
      const error = await failure(node.commands.signUp('{ is no JSON }', options));
      expect(error).to.include({ appCode: 'COMMAND_FAILED' });
      expect(error.message).to.include('secret');
    }
    expect((await failure(node.commands.reject('secret', { idempotencyKey: 'e' }))).message).to.include('secret');
    // A snapshot has the responses that sessions store.
    await node.raft.takeSnapshot();
    expect(contentsOf(nodes.path('n1'))).not.to.include('secret');
    expect(JSON.stringify(spans)).to.include('signUp').and.not.include('secret');
  });

  it('keeps the result of an idempotency key through its deploy and its rollback', async () => {
    nodes.members = { n1: 'ws://127.0.0.1:0' };
    for (const [round, privateInputs] of ([false, true, false, ['signUp']] as const).entries()) {
      const app = defineApp({ ...definition, privateInputs });
      const node = nodes.adopt(await start({ ...nodes.options('n1'), app }));
      for (let key = 0; key <= round; key++)
        expect(await node.commands.signUp('a long password', { idempotencyKey: String(key) })).to.equal(key + 1);
      await nodes.stop('n1');
    }
  });

  it('is kept with privateInputs: false, and not because a list lacks its command', async () => {
    nodes.members = { n1: 'ws://127.0.0.1:0' };
    for (const privateInputs of [false, ['signUp']] as const) {
      const app = defineApp({ ...defineApp({ ...definition, privateInputs }), commands });
      const node = nodes.adopt(await start({ ...nodes.options('n1'), app }));
      await node.commands.note(privateInputs === false ? 'public text' : 'secret');
      await nodes.stop('n1');
    }
    expect(contentsOf(nodes.path('n1')))
      .to.include('public text')
      .and.not.include('secret');
  });

  it('waits while the cluster still logs calls, but only if a list names it', async () => {
    const previous = defineReleased(definition);
    const app = defineApp({ ...definition, privateInputs: ['signUp'] });
    nodes.members = await freeMembers(['n1', 'n2']);
    const [n1] = await Promise.all(
      ['n1', 'n2'].map(async (id) => nodes.adopt(await start({ ...nodes.options(id), app: previous }))),
    );
    await n1!.commands.note('public text', { idempotencyKey: 'a' });
    await nodes.stop('n1');
    const node = nodes.adopt(await start({ ...nodes.options('n1'), app }));
    // A node that has just started is refused as a successor.
    await until(() => node.client.transferLeadership(node.raft.id).then(Boolean, () => false), 'n1 leads');
    expect(await failure(node.commands.signUp('secret-too-early', { timeout: 3_000 }))).to.have.property('code');
    await node.commands.note('public text', { idempotencyKey: 'b' });
    await nodes.stop('n2');
    nodes.adopt(await start({ ...nodes.options('n2'), app }));
    expect(await node.commands.signUp('secret-in-time', { timeout: 60_000 })).to.equal(1);
    for (const idempotencyKey of ['a', 'b']) await node.commands.note('public text', { idempotencyKey });
    expect(contentsOf(nodes.path('n1'))).not.to.include('secret');
  }).timeout(120_000);

  it('needs the name of a command', () => {
    // @ts-expect-error: The app has no such command.
    expect(() => defineApp({ ...definition, privateInputs: ['signup'] })).to.throw('a list of');
  });
});
