import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { freePortRange, quickProgram } from '@lolraft/tool-process-kit';
import { mountSmallDisk } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, beforeEach } from 'mocha';
import { type Kind, KINDS } from './kinds.js';
import { stepsOf } from './pages.js';
import { MACHINES, scriptOf } from './scripts.js';
import { runShell } from '../support/shell.js';

const DISK_MIB = 400;
const NODES = ['n1', 'n2', 'n3'];
export const CLIENT = `node '${await quickProgram(new URL('full-disk-client.js', import.meta.url))}'`;
export const RESTART = 'for step in stop start ready; do for n in n1 n2 n3; do $step $n; done; done';
const AWAIT_SPACE = `for n in n1 n2 n3; do
  until (( $(df -m --output=avail "$CLUSTER/$n" | tail -1) > 320 )); do sleep 0.2; done
done`;
const BOOTSTRAP = `members=n1=$(address 1),n2=$(address 2),n3=$(address 3)
for n in 1 2 3; do settings "n$n" "$n" "KVS_MEMBERS=$members"; start "n$n"; done
export {RAFTCTL_,KVS_}ENDPOINTS=$(address 1),$(address 2),$(address 3)
raftctl init
for n in n1 n2 n3; do ready "$n"; done`;
/** The runbook's steps without TLS and token variables, because these nodes have no certificates or tokens. */
const DELETE_KEYS = stepsOf('full-disk.md', 'Delete keys of kvs')
  .map((step) => scriptOf(step, {}, []).replaceAll(/ KVS_(TLS_CA|TOKEN_FILE)=\S+/g, ''))
  .join('');

/** Gives each test of the suite three nodes on small disks. */
export function useSmallDisks() {
  let folder = '';
  const disks: { unmount(): void }[] = [];

  beforeEach(function () {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-full-disk-'));
    for (const node of NODES) {
      disks.push(mountSmallDisk(path.join(folder, node), DISK_MIB) ?? this.skip());
    }
  });
  afterEach(() => {
    for (const disk of disks.splice(0)) disk.unmount();
    rmSync(folder, { recursive: true, force: true });
  });

  /** Starts the practice cluster, and runs the steps. */
  async function run(kind: Kind, steps: readonly string[], env: Record<string, string> = {}) {
    const end = `trap '[ $? = 0 ] || { df -m "$CLUSTER"/n?; tail "$CLUSTER"/n?/log; }; kill $(jobs -p); wait' EXIT`;
    const greeting = kind === KINDS.kvs ? 'kvs put greeting hello' : '';
    const script = kind.translate([end, MACHINES, BOOTSTRAP, greeting, ...steps].join('\n'));
    const port = (await freePortRange(24)) - 1;
    return runShell(script, folder, 570_000, { ...kind.env, ...env, CLUSTER: folder, PORT: String(port) });
  }

  async function fillAndFreeKvs(env: Record<string, string> = {}) {
    const large = 'head -c 16384 /dev/zero | kvs put large';
    const get = 'kvs get greeting';
    const steps = [`${CLIENT} kvs fill`, RESTART, get, DELETE_KEYS, large, get, AWAIT_SPACE];
    const { code, out, err } = await run(KINDS.kvs, steps, env);
    expect(code, out + err).to.equal(0);
    expect(out.match(/^hello$/gm)).to.have.length(2);
  }

  return { run, fillAndFreeKvs, folderOf: (node: string) => path.join(folder, node) };
}
