import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePortRange, quickModules } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { blocksOf } from './support/pages/pages.js';
import { ROOT, runShell } from './support/shell.js';

const PAGE = readFileSync(fileURLToPath(new URL('docs/first-cluster.md', ROOT)), 'utf8');

const UNIT = readFileSync(fileURLToPath(new URL('apps/kvs/deploy/systemd/kvs.service', ROOT)), 'utf8');
const [BOOTSTRAP = ''] = /KVS_BOOTSTRAP=\w+/.exec(UNIT) ?? [];

const [PROGRAM = '', APP_UNIT = ''] = blocksOf('docs/first-cluster.md').map(({ text }) => text);
/** The page's addresses make a node wait for `raftctl init`. This test moves them to loopback, where it would not. */
const SERVER = PROGRAM.replace('await start({', "$& bootstrap: 'manual',");
const [, APP_COMMAND = ''] = /^ExecStart=\/usr\/bin\/(.*)/m.exec(APP_UNIT) ?? [];

/** Starts each node in its folder, standing in for systemd. Remaining processes end with the shell. */
function startNodes(settings: string, command: string): string {
  return `for n in n1 n2 n3; do ( cd $n; set -a; . ./${settings}; ${command} > ../$n.log 2>&1 ) & done`;
}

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

  /** Follows the page with three folders for three machines, then runs `use`, and returns the output. */
  async function follow(start: readonly string[], use: readonly string[]): Promise<string> {
    const base = (await freePortRange(6)) - 1;
    const script = [
      commandsOf('3. Make certificates and tokens'),
      ...start,
      commandsOf('5. Create the cluster'),
      ...use,
      commandsOf('6. Back up and monitor'),
      'curl -fsS -o /dev/null http://10.0.0.1:9464/status',
    ]
      .join('\n')
      .replaceAll(/10\.0\.0\.(\d):7001/g, (_, n: string) => `127.0.0.1:${base + Number(n)}`)
      .replaceAll(/10\.0\.0\.(\d|\$n):9464/g, (_, n: string) => `127.0.0.1:$((${base + 3} + ${n}))`)
      .replaceAll('10.0.0.$n', '127.0.0.1')
      .replaceAll(/\/etc\/(shop|kvs)\//g, '')
      .replaceAll('/var/lib/shop', 'data');
    expect(script).not.to.match(/10\.0\.0|\/etc\/|\/var\//);
    const { code, out, err } = await runShell(script, folder, 270_000);
    expect(code, `${out}\n${err}`).to.equal(0);
    expect(out)
      .to.match(/^cluster \w+ is created/m)
      .and.to.match(/^lol_raft_role\{/m);
    return out;
  }

  it('runs an app as written', async () => {
    symlinkSync(await quickModules(), path.join(folder, 'node_modules'));
    const out = await follow(
      [
        `tee n{1,2,3}/server.mts > /dev/null <<'END'\n${SERVER}\nEND`,
        commandsOf('4. Start the nodes'),
        startNodes('shop.env', `exec ${APP_COMMAND}`),
      ],
      ['for n in n1 n2 n3; do until grep ^visit $n.log; do sleep 0.1; done; done'],
    );
    expect(out.match(/^visit \d$/gm)).to.have.members(['visit 1', 'visit 2', 'visit 3']);
  });

  it('runs kvs as written', async () => {
    const out = await follow(
      [commandsOf('With kvs or lock'), startNodes('kvs.env', `KVS_DATA_DIR=data ${BOOTSTRAP} exec kvs serve`)],
      [
        'export KVS_ENDPOINTS=$RAFTCTL_ENDPOINTS KVS_TLS_CA=ca.pem',
        'kvs put greeting hello --token-file ops.token --timeout 60000',
        'kvs get greeting --token-file ops.token',
        'kvs snapshot save backup.kvs --token-file ops.token',
        'kvs snapshot info backup.kvs',
      ],
    );
    expect(out)
      .to.match(/^hello$/m)
      .and.to.match(/^keys +1$/m);
  });
});
