// Checks that the links, headings, files and rules that pages and comments refer to exist.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { root } from '../projects.mjs';
import { TIERS } from '../runner/files.mjs';

const files = execFileSync('git', ['ls-files', '-co', '--exclude-standard'], { cwd: root, maxBuffer: 2 ** 28 })
  .toString()
  .split('\n')
  .filter((file) => file !== '' && existsSync(path.join(root, file)));
const read = (file) => readFileSync(path.join(root, file), 'utf8');
const pages = files.filter((file) => file.endsWith('.md') && !file.startsWith('docs/api/'));
const sources = files.filter(
  (file) => /\.(ts|mjs|cjs|js|py|proto|sh|ya?ml)$/.test(file) && !/\/generated\//.test(file),
);

/** Blanks out code blocks, preserving line numbers. */
const proseOf = (text) => text.replaceAll(/^```[\s\S]*?^```/gm, (block) => block.replaceAll(/[^\n]/g, ''));

/** The heading anchors, as GitHub generates them. */
function anchorsOf(text) {
  const anchors = new Set();
  for (const [, heading] of proseOf(text).matchAll(/^#+ (.*)$/gm)) {
    const words = heading.replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1').toLowerCase();
    const slug = words.replaceAll(/[^\p{L}\p{N}\s_-]/gu, '').replaceAll(' ', '-');
    let anchor = slug;
    for (let again = 1; anchors.has(anchor); again++) anchor = `${slug}-${again}`;
    anchors.add(anchor);
  }
  return anchors;
}

/** Why a reference in `from` is broken, if it is. */
function fault(from, target) {
  const [file, anchor] = target.split('#');
  const to = file === '' ? from : path.posix.join(path.posix.dirname(from), decodeURI(file));
  if (!existsSync(path.join(root, to))) return `${from}: there is no ${target}`;
  if (anchor === undefined || anchor === '' || !to.endsWith('.md')) return undefined;
  // The build of the book checks the names of scenes.
  if (to === 'docs/playground.md' && anchor.startsWith('scene=')) return undefined;
  return anchorsOf(read(to)).has(anchor) ? undefined : `${from}: ${to} has no heading #${anchor}`;
}

/** Numbers in "rule 6", "rules 1, 3 and 14", "rules 1 to 3". */
function rulesIn(text) {
  return [...text.matchAll(/\brules? (\d+(?:(?:, | and | to )\d+)*)/g)].flatMap(([, list]) => list.match(/\d+/g));
}

/** The comments of a source file, detected line by line. */
function commentsOf(text) {
  return text.split('\n').flatMap((line) => /(?:^|\s)(?:\/\/|\/\*|\*|#)\s.*$/.exec(line)?.[0] ?? []);
}

describe('references', function () {
  this.timeout(300_000);

  it('in pages lead to existing files and headings', () => {
    const faults = [];
    for (const page of pages)
      for (const [, target] of proseOf(read(page)).matchAll(/\]\(([^)\s]+)\)/g))
        if (!/^[a-z]+:/i.test(target)) faults.push(fault(page, target));
    expect(faults.filter((each) => each !== undefined)).to.deep.equal([]);
  });

  it('in pages and comments name existing repository paths', () => {
    const known = new Set(files);
    for (const file of files) for (let at = file; at !== '.'; ) known.add((at = path.posix.dirname(at)));
    // A test may be named without its suffix.
    const exists = (name) => known.has(name) || TIERS.some((tier) => known.has(`${name}.${tier}.ts`));
    const faults = [];
    for (const page of pages)
      for (const [, name] of read(page).matchAll(/`((?:packages|apps|tools|docs|examples)\/[\w./-]+?)\/?`/g))
        if (!exists(name) && !/\bdist\b/.test(name)) faults.push(`${page}: ${name}`);
    for (const source of sources)
      for (const comment of commentsOf(read(source)))
        for (const [, name] of comment.matchAll(/(?<![\w/.-])(docs\/[\w/-]+\.md)\b/g))
          if (!exists(name)) faults.push(`${source}: ${name}`);
    expect(faults).to.deep.equal([]);
  });

  it('in pages are on lines of at most 120 characters', () => {
    const long = pages.flatMap((page) =>
      proseOf(read(page))
        .split('\n')
        // A table has a line for each row, and a drawing or an address cannot be broken.
        .flatMap((line, at) => (line.length > 120 && !/^\s*\||^ {4}|^\S+$/.test(line) ? `${page}:${at + 1}` : [])),
    );
    expect(long).to.deep.equal([]);
  });

  it('to rules are to those of docs/reference/safety.md', () => {
    const rules = new Set(
      [...read('docs/reference/safety.md').matchAll(/^### Rule (\d+):/gm)].map(([, number]) => number),
    );
    expect(rules.size).to.be.above(0);
    const faults = [];
    for (const file of [...pages, ...sources])
      for (const rule of rulesIn(read(file))) if (!rules.has(rule)) faults.push(`${file}: rule ${rule}`);
    expect(faults).to.deep.equal([]);
  });

  it('in comments cite nothing that readers lack', () => {
    const faults = [];
    for (const source of sources)
      for (const comment of commentsOf(read(source)))
        if (/\((?:[^()]*\b)?[CDEFJLMRSV]\d{1,2}\)|\bof the design\b/.test(comment))
          faults.push(`${source}: ${comment}`);
    expect(faults).to.deep.equal([]);
  });
});
