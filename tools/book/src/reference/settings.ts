import { MemoryNetwork, MemorySnapshots } from '@lolraft/memory-kit';
import { jsonCodec, RaftNode, type Setting } from '@lolraft/raft-core';
import { MemoryStorage } from '@lolraft/storage-memory';
import { code, formatBytes, paragraph, table } from './markdown.js';
import type { Sources } from './sources.js';

const TYPES = {
  consensus: 'raft-core/ConsensusOptions',
  compaction: 'raft-core/CompactionOptions',
  limits: 'raft-core/HostLimits',
  group: 'raft-core/GroupSettings',
};

/** The settings as a node reports them to `raftctl config`. */
async function readSettings(): Promise<Setting[]> {
  await using node = await RaftNode.start({
    id: 'n1',
    cluster: { name: 'docs', token: 'docs' },
    initial: 'new',
    members: [{ id: 'n1', address: 'mem:n1' }],
    app: {
      codec: jsonCodec(),
      apply: () => [],
      query: () => new Uint8Array(),
      snapshot: () => ({ async *read() {} }),
      install: () => Promise.resolve(),
    },
    transport: new MemoryNetwork().transport('mem:n1'),
    storage: new MemoryStorage(),
    snapshots: new MemorySnapshots(),
  });
  return node.getConfig();
}

function defaultOf({ default: value, unit = '' }: Setting): string {
  if (typeof value !== 'number' || value === Infinity) return code(String(value));
  return unit === 'bytes' ? formatBytes(value) : `${value.toLocaleString('en')} ${unit}`;
}

function rangeOf({ min, max, choices }: Setting): string {
  if (choices !== undefined) return `One of ${choices.map(code).join(', ')}.`;
  if (min === undefined) return '';
  return max === Number.MAX_SAFE_INTEGER ? `At least ${min}.` : `From ${min} to ${max}.`;
}

export async function settingsPage(sources: Sources): Promise<string[]> {
  const settings = await readSettings();
  const sections = Object.entries(TYPES).flatMap(([prefix, type]) => {
    const rows = sources.properties(type).flatMap(({ name, node }) => {
      const setting = settings.find((each) => each.name === `${prefix}.${name}`);
      if (setting === undefined) return [];
      return [[code(setting.name), defaultOf(setting), setting.scope, `${sources.describe(node)} ${rangeOf(setting)}`]];
    });
    const introduction = paragraph(sources.describe(sources.declaration(type)));
    return [`## ${prefix}`, introduction, table(['setting', 'default', 'scope', 'meaning'], rows)];
  });
  return [
    '# Settings',
    '[Tuning](../../tuning.md) shows how to set these, at a start or on a running node.',
    ...sections,
  ];
}
