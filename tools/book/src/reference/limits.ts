import ts from 'typescript';
import { documentationOf, hasTag } from '../api/comments.js';
import { evaluate } from './constants.js';
import { formatBytes, paragraph, table } from './markdown.js';
import type { Sources } from './sources.js';

/** The packages that most users meet. The others follow in alphabetical order. */
const FIRST = ['app', 'app-sqlite', 'sharding', 'kvs', 'kvs-client', 'lock', 'lock-client', 'raft-core'];

/** Lists the constants that have the tag `@limit`. The text after the tag begins with the unit. */
export function limitsPage(sources: Sources): string[] {
  const limits = sources.find(/@limit\b/, ts.isVariableDeclaration).filter((node) => hasTag(node, 'limit'));
  const row = (node: ts.VariableDeclaration): string[] => {
    const [, text = ''] = documentationOf(node).split(/\*\*Limit:\*\*\s*|(?=\*\*Internal:)/);
    const value = Number(evaluate(sources.checker, node));
    return [text, text.startsWith('Bytes') ? formatBytes(value) : value.toLocaleString('en')];
  };
  return [
    '# Fixed limits',
    paragraph(`The constants of each package. [Limits](../limits.md) has those that most users meet. Limits that you can
      change are [options](options.md) or [settings](settings.md).`),
    ...[...new Set([...FIRST, ...sources.files.keys()])].flatMap((name) => {
      const own = limits.filter((node) => sources.files.get(name)?.includes(node.getSourceFile()));
      return own.length === 0 ? [] : [`## ${name}`, table(['what', 'limit'], own.map(row))];
    }),
  ];
}
