import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePortRange } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { ROOT, runShell } from './support/shell.js';

const PAGE = readFileSync(fileURLToPath(new URL('docs/first-cluster.md', ROOT)), 'utf8');

const UNIT = readFileSync(fileURLToPath(new URL('apps/kvs/deploy/systemd/kvs.service', ROOT)), 'utf8');
const [BOOTSTRAP = ''] = /KVS_BOOTSTRAP=\w+/.exec(UNIT) ?? [];

/** Starts a node, standing in for systemd. Remaining processes end with the shell. */
const START = `
start() { ( set -a; . "$PWD/$1/kvs.env"; KVS_DATA_DIR=$PWD/$1/data ${BOOTSTRAP} exec kvs serve > "$1.log" 2>&1 ) & echo $! > "$1.pid"; }
`;

/** The commands under a heading, except `sh install` and `sh machine` blocks, which would change the machine. */
function commandsOf(heading: string): string {
  const [, section = ''] = PAGE.split(`\n## ${heading}\n`);
  const [text = ''] = section.split('\n## ');
  return [...text.matchAll(/^```sh\n([\s\S]*?)^```$/gm)].map(([, block]) => block ?? '').join('\n');
}

describe('docs/first-cluster.md', function () {
  this.timeout(300_000);
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-first-cluster-'));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true, force: true });
  });

  it('works as written, with three folders for three machines', async () => {
    const base = (await freePortRange(8)) - 1;
    const [before = '', after = ''] = commandsOf('If one machine dies').split(/^(?=raftctl replace)/m);
    const script = [
      START,
      commandsOf('3. Make certificates and tokens'),
      commandsOf('4. Write the settings'),
      'for n in n1 n2 n3; do start $n; done',
      commandsOf('6. Create the cluster'),
      commandsOf('7. Back up'),
      'until curl -fsS -o /dev/null http://10.0.0.1:9464/readyz 2>/dev/null; do sleep 0.2; done',
      commandsOf('8. Monitor'),
      'kill -KILL "$(cat n3.pid)"',
      before,
      'start n4',
      after,
      'echo done',
    ]
      .join('\n')
      .replaceAll(/10\.0\.0\.(\d):7001/g, (_, n: string) => `127.0.0.1:${base + Number(n)}`)
      .replaceAll(/10\.0\.0\.(\d):9464/g, (_, n: string) => `127.0.0.1:${base + 4 + Number(n)}`)
      .replaceAll(/10\.0\.0\.\d/g, '127.0.0.1')
      .replaceAll('=/etc/kvs', '=$PWD/$1');
    expect(script).not.to.match(/10\.0\.0/);
    const { code, out, err } = await runShell(script, folder, 270_000);
    expect(code, `${out}\n${err}`).to.equal(0);
    expect(out)
      .to.match(/^cluster \w+ is created/m)
      .and.to.match(/^hello$/m)
      .and.to.match(/^keys +1$/m)
      .and.to.match(/^lol_raft_role\{/m)
      .and.to.match(/^n4 .*voter/m)
      .and.to.match(/done\n$/);
    expect(out.slice(out.lastIndexOf('lol_raft_role'))).not.to.match(/^n3 /m);
  });
});
