// Links of published pages. The repository has no public address to which they could lead.
import path from 'node:path';

/** A code block, a code span, or a link or image with its text and target. Code comes first, so that it is skipped. */
const CODE_OR_LINK = /^ *(`{3,})[^]*?^ *\1|`[^`]*`|!?\[((?:`[^`]*`|[^[\]`])*)\]\(([^)\s]+)\)/gm;
const IS_RELATIVE = /^(?![a-z][\w+.-]*:|[#/])/i;

/**
 * Replaces each link to a file that is not published by its text and the file's path in the repository. `folder` is
 * that of the page in the repository, and `isPublished` gets a path relative to the page.
 */
export function withoutDeadLinks(markdown, folder, isPublished) {
  return markdown.replaceAll(CODE_OR_LINK, (match, _fence, text, target) => {
    if (target === undefined || !IS_RELATIVE.test(target)) return match;
    const [file] = target.split('#');
    return isPublished(file) ? match : `${text} (\`${path.posix.join(folder, file)}\` in lol's repository)`;
  });
}
