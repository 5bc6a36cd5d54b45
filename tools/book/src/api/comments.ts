import ts from 'typescript';

/** The documentation comment of a declaration or an export, without its delimiters. */
function commentOf(node: ts.Node): string {
  const { text } = node.getSourceFile();
  const owner = ts.isVariableDeclaration(node) ? node.parent.parent : node;
  const comment = ts
    .getLeadingCommentRanges(text, owner.pos)
    ?.map(({ pos, end }) => text.slice(pos, end))
    .findLast((each) => each.startsWith('/**'));
  if (comment === undefined) return ts.isExportSpecifier(node) ? commentOf(node.parent.parent) : '';
  return comment
    .slice(3, -2)
    .replaceAll('\r', '')
    .replaceAll(/^ *\* ?/gm, '')
    .trim();
}

export function hasTag(node: ts.Node, tag: 'internal' | 'legacy' | 'limit'): boolean {
  return commentOf(node).split(/\s+/).includes(`@${tag}`);
}

/** The comment of a node as Markdown. Each tag begins a paragraph. */
export function documentationOf(node: ts.Node): string {
  return commentOf(node)
    .replaceAll(/\{@link ([^}]+)\}/g, '`$1`')
    .replaceAll(/\s*@throws\s+\{([^}]+)\}/g, '\n\n**Throws** `$1`')
    .replaceAll(/\s*@param\s+([\w.]+)/g, '\n\n**`$1`**:')
    .replaceAll(
      /(?:^|\s+)@([a-z])(\w+)(?=\s|$)/g,
      (_, first: string, rest: string) => `\n\n**${first.toUpperCase()}${rest}:**`,
    )
    .replaceAll(/(`+)[\s\S]*?\1|</g, (match) => (match === '<' ? '&lt;' : match))
    .trim();
}
