import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { freePortRange } from '@lolraft/tool-process-kit';
import { ROOT, runShell } from './support/shell.js';

const WALK_THROUGH = readFileSync(new URL('tools/integration/test/raftctl-walk-through.sh', ROOT), 'utf8');

const TIMEOUT_MS = 270_000;

describe('the walk-through of raftctl', function () {
  this.timeout(300_000);
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-raftctl-walk-'));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true, force: true });
  });

  it('works as written', async () => {
    const base = (await freePortRange(4)) - 1;
    const script = WALK_THROUGH.replaceAll(/\b700(\d)\b/g, (_, n: string) => String(base + Number(n)));
    const { code, out, err } = await runShell(script, folder, TIMEOUT_MS);
    expect(code, `${out}\n${err}`).to.equal(0);
    expect(out)
      .to.match(/done: the membership is that of index/)
      .and.to.match(/the membership is as declared/)
      .and.to.match(/n2 leads term \d+/);
    expect(out)
      .to.match(/compaction\.entries +50000/)
      .and.to.match(/all of it is sound/);
    expect(out).to.match(/^n\d +lol_raft_has_leader +group=main +1$/m);
    expect(out.match(/^\{"node":"n\d",.*"lol_raft_proposals_total"/gm)).to.have.length(2);
    expect(out.trimEnd().split('\n').at(-1)).to.equal('hello');
    expect(err).to.match(/!! UNSAFE/);
  });
});
