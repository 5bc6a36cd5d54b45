import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import ts from 'typescript';
import { ModulePage } from '../src/api/module-page.js';
import { groupExports, NAME_GROUPS } from '../src/api/name-groups.js';
import { isOwn, readSurface, type Surface } from '../src/api/surface.js';
import { Repository } from '../src/repository.js';

const MODULE = '@lolraft/raft-core';
const FOLDER = path.join(new Repository().root, 'packages/raft-core');

/** The fields of a type, and of the types of those fields, that have no docstring. */
function undocumentedFields(checker: ts.TypeChecker, type: ts.Type, prefix: string): string[] {
  if (type.isUnion()) return type.types.flatMap((each) => undocumentedFields(checker, each, prefix));
  if (!(type.flags & ts.TypeFlags.Object)) return [];
  const element = type.getNumberIndexType();
  if (element !== undefined) return undocumentedFields(checker, element, prefix);
  return type.getProperties().flatMap((field) => {
    if (field.declarations?.some(isOwn) !== true) return [];
    const name = `${prefix}.${field.name}`;
    const nested = undocumentedFields(checker, checker.getTypeOfSymbol(field), name);
    return field.getDocumentationComment(checker).length === 0 ? [name, ...nested] : nested;
  });
}

describe('the reference of raft-core', () => {
  let surface: Surface;
  /** The names on the page, by the heading above them. */
  let groups: Map<string, string[]>;
  const exports = () => surface.modules.get(MODULE) ?? [];
  const groupOf = (name: string): string | undefined => [...groups].find(([, names]) => names.includes(name))?.[0];

  before(() => {
    surface = readSurface({ [MODULE]: [path.join(FOLDER, 'src/index.ts')] }, new Set([MODULE]));
    const sections = new ModulePage(surface, MODULE).render().split(/^## /m);
    groups = new Map(sections.map((text) => [text.split('\n', 1).join(), text.match(/(?<=^### ).*/gm) ?? []]));
  });

  it('has each name in a group for apps, adapters or the protocol, and no empty group', () => {
    for (const { name, isLegacy } of exports()) if (!isLegacy) expect(groupOf(name), name).to.match(/^For /);
    for (const { title } of NAME_GROUPS[MODULE] ?? []) expect(groups.get(title), title).to.have.length.above(0);
    expect(groupOf('NodeStatus')).to.match(/^For apps/);
    expect(groupOf('WriteRequest')).to.match(/^For authors of adapters/);
    expect(groupOf('AppendRejected')).to.match(/^For authors of the protocol/);
  });

  it('refuses a name that no rule puts into a group', () => {
    expect(() => groupExports(exports(), [])).to.throw('node/raft-node#RaftNode is in no group');
  });

  it("has the names of the README's first table among those for apps", () => {
    const [beforeProgram = ''] = readFileSync(path.join(FOLDER, 'README.md'), 'utf8').split('```');
    const names = (beforeProgram.match(/^\| `[^|]+/gm) ?? []).flatMap((cell) => cell.match(/\w+/g) ?? []);
    expect(names).to.have.length.within(12, 18);
    for (const name of names) expect(groupOf(name), name).to.match(/^For apps/);
  });

  it('has a docstring for each field of status()', () => {
    const { checker } = surface;
    const { symbol } = exports().find(({ name }) => name === 'NodeStatus')!;
    expect(undocumentedFields(checker, checker.getDeclaredTypeOfSymbol(symbol), 'status()')).to.deep.equal([]);
  });
});
