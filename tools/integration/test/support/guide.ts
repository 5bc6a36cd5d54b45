import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { applyDiff, freePorts, quickModules } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type Block, blocksOf } from './pages/pages.js';
import { runShell } from './shell.js';

const PORTS = /\b([78])00([1-3])\b/g;
const APP = '// shop.mts\n';

/** What a reader does with a block: a program is saved under its name, and commands are run. */
function stepOf({ language, text }: Block): string {
  if (language !== 'ts') return language === 'sh' ? text : '';
  return `cat > ${/^\/\/ (\S+)\n/.exec(text)![1]} <<'END_OF_FILE'\n${text}END_OF_FILE\n`;
}

/** Another app, in place of the guide's `shop.mts` before and after its edit. */
type Versions = readonly [first: string, second: string];

function guideBlocks(versions?: Versions): Block[] {
  const blocks = blocksOf('docs/guide.md');
  const [app, diff] = blocks.filter(({ text }) => text.startsWith(APP)) as [Block, Block];
  const [first, second] = versions?.map((text) => APP + text) ?? [
    app.text,
    applyDiff(app.text, diff.text.slice(APP.length)),
  ];
  return blocks.map((block) =>
    block === app || block === diff ? { ...app, text: (block === app ? first : second)! } : block,
  );
}

export async function followGuide(versions?: Versions): Promise<void> {
  const ports = await freePorts(6);
  const script = guideBlocks(versions)
    .map(stepOf)
    .join('')
    .replaceAll(PORTS, (_, kind, node) => String(ports[3 * (kind - 7) + (node - 1)]));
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
    expect(err.replaceAll(/dialling n\d failed|under-replicated/g, ''), err)
      .to.include('the migration addRevenue is applied')
      .and.not.match(/replica|replay|stopped|failed/);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
