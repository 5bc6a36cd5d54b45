import ts from 'typescript';
import { code, paragraph, table } from './markdown.js';
import type { Sources } from './sources.js';

/** The declarations whose docstrings list codes, as items of the form "- `CODE`: meaning". */
const SECTIONS = {
  Raft: 'raft-core/ErrorCode',
  'Declared apps': 'app/Calls',
  Tests: 'lolraft/AppTestError',
  Shards: 'sharding/ShardAdmin',
  kvs: 'kvs-client/KvsErrorCode',
  Lock: 'lock-client/LockFailureCode',
  'Other apps': 'raft-core/AppError',
};

const INTRODUCTION = `An error's \`outcome\` and \`retryable\` say whether you
  [may retry](../../clients.md#may-i-retry-this-error) the call. Its code says why it has failed.`;

function literalsOf(type: ts.Type): string[] {
  return (type.isUnion() ? type.types : [type]).flatMap((each) => (each.isStringLiteral() ? each.value : []));
}

/** Lists the error codes. Each member of a listed type needs an item, and so does each code of a `new AppError`. */
export function errorsPage(sources: Sources): string[] {
  const listed = new Set<string>();
  const check = (node: ts.Node): void => {
    for (const each of literalsOf(sources.checker.getTypeAtLocation(node)))
      if (!listed.has(each)) sources.reportUndocumented(node, each);
  };
  const sections = Object.entries(SECTIONS).flatMap(([heading, name]) => {
    const declaration = sources.declaration(name);
    const [introduction = '', ...items] = sources.describe(declaration).split(/^- /m);
    const rows = items.map((item) => {
      const codes = item.slice(0, item.indexOf(':')).match(/\w+/g) ?? [];
      for (const each of codes) listed.add(each);
      return [codes.map(code).join(', '), item.slice(item.indexOf(':') + 1)];
    });
    check(declaration);
    return [`## ${heading}`, paragraph(introduction), table(['code', 'meaning, and what to do'], rows)];
  });
  // The conformance suites of the testkit make up their own codes.
  const testkit = new Set(sources.files.get('raft-testkit'));
  for (const node of sources.find(/new App(Test)?Error\(/, ts.isNewExpression)) {
    const isAppError = /^App(Test)?Error$/.test(node.expression.getText()) && !testkit.has(node.getSourceFile());
    if (isAppError && node.arguments?.[0] !== undefined) check(node.arguments[0]);
  }
  return ['# Error codes', paragraph(INTRODUCTION), ...sections];
}
