import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { freePorts, quickModules } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type Block, blocksOf } from './pages/pages.js';
import { runShell } from './shell.js';

const PORTS = /\b([78])00([1-3])\b/g;

/** What a reader does with a block: a program is saved under its name, and commands are run. */
function stepOf({ language, text }: Block): string {
  if (language !== 'ts') return language === 'sh' ? text : '';
  return `cat > ${/^\/\/ (\S+)\n/.exec(text)![1]} <<'END_OF_FILE'\n${text}END_OF_FILE\n`;
}

/** Follows the guide. @param programs replace those of the guide that have the same first line. */
export async function followGuide(programs: readonly string[] = []): Promise<void> {
  const replaced = (text: string): string =>
    programs.find((each) => each.split('\n')[0] === text.split('\n')[0]) ?? text;
  const ports = await freePorts(6);
  const script = blocksOf('docs/guide.md')
    .map((block) => stepOf({ ...block, text: replaced(block.text) }))
    .join('')
    .replaceAll(PORTS, (_, kind, node) => String(ports[3 * (kind - 7) + (node - 1)]));
  for (const program of programs) expect(script).to.include(program);
  const folder = mkdtempSync(path.join(tmpdir(), 'lol-guide-'));
  try {
    symlinkSync(await quickModules(), path.join(folder, 'node_modules'));
    const { code, out, err } = await runShell(script, folder, 570_000, {});
    expect(code, `${out}\n${err}`).to.equal(0);
    const results = /paid \d+, and \d+ are left/g;
    expect(out.match(results)).to.have.lengthOf(3).and.deep.equal(script.match(results));
    expect(out)
      .to.match(/ pass 1$/m)
      .and.match(/^order [\w-]+ is shipped$/m);
    // A node reports a peer that stays down for some seconds, as one does that restarts on a busy machine.
    expect(err.replaceAll(/dialling n\d failed/g, ''), err)
      .to.include('version 2 of shop is in force')
      .and.not.match(/replica|replay|stopped|failed/);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
