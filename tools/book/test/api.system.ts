import path from 'node:path';
import { expect } from 'chai';
import { apiReference } from '../src/api/reference.js';
import { readPackages } from '../src/pages/packages.js';
import { useFolders } from './support/folder.js';

const ENTRY = `
/** @legacy Use \`open\`. */
export function openOld(): void {}
export * from './errors.js';
export { open, Store, hiddenAtDeclaration } from './store.js';
/** @internal */
export { hiddenAtExport } from './store.js';
`;
const STORE = `
type Options = {
  /** In milliseconds. */
  timeout: number;
  /** @internal */
  hiddenOption: number;
  mode:
    | 'read'
    /** @internal */
    | 'hiddenMode';
};
/** Opens <name>. @throws {RangeError} if it is empty. */
export function open(name: string): Store;
export function open(options: Options): Store;
export function open(hiddenImplementation: unknown): Store { return new Store(); }
class Base {
  /** Releases it. See \`Store.get\`. */
  close(): void {}
}
export class Store extends Base {
  #hiddenField = 1;
  private hiddenPrivate = 1;
  size = 0;
  /** @internal */
  hiddenMethod(): void {}
  async get(key: string): Promise<string> { return 'hiddenBody'; }
}
/** @internal */
export const hiddenAtDeclaration = 1;
export const hiddenAtExport = 1;
`;
const ERRORS = `
const FULL = 'FULL';
export class StoreError extends Error {
  constructor(message: string, readonly code: string) { super(message); }
}
export class ClosedError extends StoreError { constructor() { super('closed', 'CLOSED'); } }
export class FullError extends StoreError { constructor(message: string) { super(message, FULL); } }
export class DiskFullError extends FullError { constructor() { super('disk'); } }
export class VaryingError extends StoreError { constructor(code: 'A' | 'B') { super('varies', code); } }
export class FieldError extends Error { readonly code = 'FIELD'; }
`;

describe('the API reference', () => {
  const folderWith = useFolders();
  let reference: ReturnType<typeof apiReference>;
  let page = '';
  before(() => {
    const [index, errors] = ['index', 'errors'].map((name) => ({ types: `./dist/src/${name}.d.ts` }));
    const manifest = {
      name: '@lolraft/p',
      description: 'P.',
      exports: { './errors': errors, '.': index, './unlisted': index },
    };
    const root = folderWith({
      'packages/p/package.json': JSON.stringify(manifest),
      'packages/p/src/index.ts': ENTRY,
      'packages/p/src/store.ts': STORE,
      'packages/p/src/errors.ts': ERRORS,
    });
    reference = apiReference(readPackages(root, [path.join(root, 'packages/p')]), [
      { name: '@lolraft/p', group: 'Usual', description: 'stores' },
      { name: '@lolraft/p/errors', group: 'Rare', description: 'errors' },
    ]);
    page = reference.pages.find(({ route }) => route === 'api/p')!.markdown;
  });

  it('has only the entries of the API, in their groups', () => {
    expect(reference.pages.map(({ route }) => route)).to.have.members(['api/index', 'api/p', 'api/p-errors']);
    expect(reference.sidebar.slice(1)).to.deep.equal([
      { text: 'Usual', collapsed: false, items: [{ text: 'p', link: '/api/p' }] },
      { text: 'Rare', collapsed: true, items: [{ text: 'p/errors', link: '/api/p-errors' }] },
    ]);
  });

  it('describes a legacy name only after the API', () => {
    const [api, legacy] = page.split('## Only for old programs');
    expect(api).to.include('## Store').and.not.include('openOld');
    expect(legacy).to.include('### openOld').and.include('**Legacy:** Use `open`.');
  });

  it('omits what is internal or private', () => {
    expect(page).not.to.include('hidden');
  });

  it('shows overloads with their comments and errors', () => {
    expect(page).to.include('function open(name: string): Store\n').and.include('function open(options: Options)');
    expect(page).to.include('Opens &lt;name>.\n\n**Throws** `RangeError` if it is empty.');
  });

  it('shows own and inherited members', () => {
    for (const text of [
      '<b>size</b>: number<',
      '<b>get</b>(key: string): Promise&lt;string><',
      'Releases it. See [`Store.get`](/api/p.md#Store).',
    ])
      expect(page).to.include(text);
  });

  it('links the types of a signature, also those that are not exported', () => {
    expect(page).to.include('See [`Store`](/api/p.md#Store), [`Options`](#Options).').and.include('In milliseconds.');
  });

  it('shows the code of an error class, unless it varies', () => {
    const codes = page
      .split('\n## ')
      .flatMap((section) => /^(\w+).*Its `code` is `(\w+)`/s.exec(section)?.slice(1).join(' ') ?? []);
    expect(codes).to.have.members(['ClosedError CLOSED', 'FullError FULL', 'DiskFullError FULL', 'FieldError FIELD']);
  });
});
