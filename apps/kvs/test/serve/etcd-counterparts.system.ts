import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { REFUSED_ETCD_FLAGS } from '../../src/etcd-counterparts.js';
import { fullProgram } from '../../src/full.js';
import { SingleNode } from '../process/support/serve.js';
import { kvs } from '../support/call.js';

const REFERENCE = readFileSync(new URL('../../../../../docs/reference/etcd.md', import.meta.url), 'utf8');

describe('kvs serve, with what belongs to etcd', () => {
  it('names the counterpart of a flag, however the flag is written', async () => {
    for (const flag of [['--snapshot-count', '5'], ['--snapshot-count=5'], ['--snapshot-count']]) {
      const { code, err } = await kvs(['serve', '--check-config', ...flag]);
      expect(code).to.equal(2);
      expect(err).to.include('--snapshot-count is a flag of etcd; use --snapshot-entries');
    }
  });

  it('gives the advice of the reference, which names only flags that exist', async () => {
    const own = fullProgram().commands.find((command) => command.name() === 'serve')?.options ?? [];
    const shown = own.filter(({ hidden }) => !hidden).map(({ long }) => long);
    const table = /\| etcd \| what to do \|\n.*\n((?:\|.*\n)+)/.exec(REFERENCE)?.[1] ?? '';
    const listed: string[] = [];
    for (const row of table.replaceAll('`', '').trimEnd().split('\n')) {
      const [flags = '', advice = ''] = row.slice(2, -2).split(' | ');
      expect(shown).to.include.members(advice.match(/--[a-z-]+/g) ?? []);
      for (const flag of flags.split(', ')) {
        listed.push(flag);
        expect((await kvs(['serve', '--check-config', flag])).err.replaceAll('"', '')).to.include(advice);
      }
    }
    expect(listed).to.deep.equal([...REFUSED_ETCD_FLAGS.keys()]);
  });

  it('names the import for a data directory, and leaves it as it is', async () => {
    await using node = await SingleNode.create();
    const dataDir = path.join(node.folder, 'default.etcd');
    const database = path.join(dataDir, 'member', 'snap', 'db');
    mkdirSync(path.dirname(database), { recursive: true });
    writeFileSync(database, 'data');
    for (const each of [dataDir, path.join(dataDir, 'member')]) {
      const { code, stderr } = await node.failToStart({ dataDir: each });
      expect(code).to.equal(1);
      expect(stderr)
        .to.include('a data directory of etcd')
        .and.include('raftctl init --from')
        .and.include('snapshot save');
    }
    expect([readdirSync(dataDir), existsSync(database)]).to.deep.equal([['member'], true]);
  });
});
