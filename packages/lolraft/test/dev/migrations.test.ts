import { expect } from 'chai';
import { defineApp } from '../../src/index.js';
import { Laptop } from './support.js';

type State = Record<string, unknown>;
type Migrations = Record<string, (state: State) => unknown>;

const box = defineApp({
  name: 'box',
  state: (): State => ({ text: '' }),
  commands: { set: (state, values: State) => void Object.assign(state, values) },
  queries: { all: (state) => ({ ...state }) },
});
const shout = (state: State): unknown => (state['text'] = `${String(state['text'])}!`);
const ask = (state: State): unknown => (state['text'] = `${String(state['text'])}?`);

describe('named migrations in the development mode', function () {
  this.timeout(60_000);
  const laptop = new Laptop();

  async function run(migrations: Migrations, values?: State, state = box.state): Promise<State> {
    const node = await laptop.start(defineApp({ ...box, state, migrations }));
    if (values !== undefined) await node.commands.set(values);
    return node.queries.all();
  }

  it('runs a migration once, also if its branch leaves and returns', async () => {
    await run({}, { text: 'a' });
    for (let i = 0; i < 2; i++) expect(await run({ shout })).to.deep.equal({ text: 'a!' });
    await run({ shout }, { text: 'b' });
    for (const migrations of [{}, { shout }]) expect(await run(migrations)).to.deep.equal({ text: 'b' });
    expect(laptop.lines).to.have.length(1);
    expect(laptop.lines[0]).to.include('the migration shout is applied');
  });

  it('redoes an edited migration and undoes a removed one, but never loses a command', async () => {
    await run({}, { text: 'a' });
    await run({ mark: shout });
    expect(await run({ mark: ask })).to.deep.equal({ text: 'a?' });
    expect(await run({})).to.deep.equal({ text: 'a' });
    await run({ mark: ask }, { text: 'b' });
    for (const migrations of [{ mark: shout }, { renamed: shout }, { mark: ask }])
      expect(await run(migrations)).to.deep.equal({ text: 'b' });
    expect(laptop.lines.at(-1)).to.include('mark is edited, and will not run again');
  });

  it('follows state(), and returns the data once a failing migration is corrected', async () => {
    await run({}, { text: '7' });
    expect(await run({}, undefined, () => ({ fee: 1 }))).to.deep.equal({ text: '7', fee: 1 });
    expect(laptop.lines.join()).to.include('state.fee got its initial').and.include('state.text is no longer');
    const state = (): State => ({ text: Math.random(), fee: '' });
    expect(await run({ convert: () => JSON.parse('{') as unknown }, undefined, state)).to.include({ fee: '' });
    expect(laptop.lines.at(-1)).to.include('the migration convert has failed');
    await run({ fill: (old) => (old['tags'] as string[]).push('a') }, undefined, () => ({ ...state(), tags: [] }));
    expect(laptop.lines.at(-1)).to.include('missing until a migration creates it: tags');
    const convert = (old: State): unknown => Object.assign(old, { text: Number(old['text']), fee: 'one' });
    expect(await run({ convert }, undefined, state)).to.deep.equal({ text: 7, fee: 'one' });
  });
});
