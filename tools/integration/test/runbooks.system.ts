import { mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { freePortRange, quickModules } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { DAYS } from './runbooks/days.js';
import { blocksOf, FOLDER, read } from './runbooks/pages.js';
import { runShell } from './support/shell.js';

/** The index page, followed by the runbooks in its order. */
function pages(): string[] {
  return ['README.md', ...[...read('README.md').matchAll(/^\d+\. \[.*\]\((.*)\)$/gm)].map(([, name]) => name ?? '')];
}

/** The commands of a page, as they are written. */
function commandsOf(name: string): string {
  // The page on lost majorities has a practice store of its own for what it says about shards.
  return blocksOf(name, { hasShards: name === 'losing-a-majority.md' }).join('\n');
}

/** The runbook of the lock service, which has its own cluster. */
const LOCK = 'lock.md';
/** It needs small disks, so `full-disk.release.ts` runs it. */
const FULL_DISK = 'full-disk.md';

const mark = (name: string): string => `== ${name}`;

/** Port offsets for nodes up to 13, and for HTTP 20 above those. */
const PORTS = 34;

describe('the runbooks', function () {
  this.timeout(600_000);
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-runbooks-'));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true, force: true });
  });

  it('are all named on the first page', () => {
    const linked = [...read('README.md').matchAll(/\]\(([\w-]+\.md)\)/g)].map(([, name]) => name);
    expect(['README.md', ...linked]).to.have.members(readdirSync(FOLDER));
  });

  it('are all run, here or as a day', () => {
    const run = new Set([...pages(), LOCK, FULL_DISK, ...Object.values(DAYS).map(({ page }) => page)]);
    expect([...run]).to.have.members(readdirSync(FOLDER));
    for (const name of run) expect(commandsOf(name), name).to.match(/\S/);
  });

  it('work as written, one after another', async () => {
    const script = pages()
      .map((name) => `echo '${mark(name)}'\n${commandsOf(name)}`)
      .join('\n');
    // The page on backups runs a program that imports lolraft.
    symlinkSync(await quickModules(), path.join(folder, 'node_modules'));
    const { code, out, err } = await runShell(script, folder, 570_000, {
      CLUSTER: path.join(folder, 'practice'),
      PORT: String((await freePortRange(PORTS)) - 1),
    });
    expect(code, `${out}\n${err}`).to.equal(0);
    const outputs = new Map(pages().map((name) => [name, out.split(mark(name))[1]?.split('\n== ')[0] ?? '']));
    for (const name of pages().slice(1)) expect(outputs.get(name), name).to.match(/^hello$/m);
    expect(out.match(/^cluster \w+ is created/gm)).to.have.length(5);
    expect(outputs.get('rolling-upgrade.md')).to.match(/\bleader\b/);
    expect(outputs.get('backup-and-restore.md'))
      .to.match(/^keys +1$/m)
      .and.to.match(/^the count is 2$/m);
    expect(outputs.get('replacing-a-dead-node.md'))
      .to.match(/as expected, not all nodes answer/)
      .and.to.match(/^n4 .*voter/m)
      .and.to.match(/^n3 .*unreachable/m);
    expect(outputs.get('damaged-directory.md'))
      .to.match(/remove nothing/)
      .and.to.match(/as expected, it is damaged/)
      .and.to.match(/^MISSING: entries \d+ to \d+ of group main/m)
      .and.to.match(/is an old copy, or was run twice[\s\S]*is trusted/)
      .and.to.match(/has bootstrapped a second cluster[\s\S]*^written to the second cluster$/m);
    expect(outputs.get('losing-a-majority.md'))
      .to.match(/all of it is sound/)
      .and.to.match(/^the count is 3$/m)
      .and.to.match(/voters n1, n5, n6/)
      .and.to.match(/^directory +h1 +writes after entry \d+\n[\s\S]*^north$[\s\S]*has all shards[\s\S]*^north$/m);
    expect(err).to.match(/!! UNSAFE/);
  });

  it('the lock service runbook works as written', async () => {
    const { code, out, err } = await runShell(commandsOf(LOCK), folder, 570_000, {
      CLUSTER: path.join(folder, 'practice'),
      PORT: String((await freePortRange(PORTS)) - 1),
    });
    expect(code, `${out}\n${err}`).to.equal(0);
    expect(out.match(/^cluster \w+ is created/gm)).to.have.length(2);
    expect(out.match(/^hello$/gm)).to.have.length(2);
    expect(out)
      .to.match(/^lol_raft_has_leader\{.*\} 1$/m)
      .and.to.match(/^n\d +lol_lock_keeps_sessions +1$/m)
      .and.to.match(/^the holder ended with exit code 76$/m)
      .and.to.match(/^nightly is free$/m)
      .and.to.match(/as expected, not all nodes answer/)
      .and.to.match(/^n4 .*voter/m)
      .and.to.match(/^kept is held as before$/m)
      .and.to.match(/^sessions +1$/m)
      .and.to.match(/^token \d{13,} is above \d+$/m);
  });
});
