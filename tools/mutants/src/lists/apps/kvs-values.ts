import { mutantsOf, type Mutant } from '../../mutant.js';

const values = mutantsOf('apps/kvs/src/machine/values');
const state = mutantsOf('apps/kvs/src/machine/state');
const SALVAGE = 'kvs: a salvage gives up only the damaged values';
const DURABLE = 'rule 25';
const DAMAGE = 'kvs: a damaged value is never served';
const SCRUB = 'kvs: the background check reports all damage, and stops nothing';
const VIEW = 'port: a view stays as it is';

/** Faults of the files in which the key-value server keeps its values. */
export const KVS_VALUES: readonly Mutant[] = [
  values('a-segment-of-a-view-is-deleted', VIEW, 'segment-folder', 'pin <= last;', 'pin < last;'),
  values('a-segment-of-a-checkpoint-is-deleted', DURABLE, 'segment-folder', 'this.#checkpointed.has(segment) || ', ''),
  values('a-segment-is-deleted-during-its-sync', DURABLE, 'segment-folder', 'this.#retired.has(segment)', 'false'),
  values('a-begun-checkpoint-keeps-no-segment', DURABLE, 'state-files', '    this.#folder.keep(segments);\n', ''),
  values('a-checkpoint-syncs-no-segment', DURABLE, 'state-files', '#folder.sync(segments)', '#folder.sync([])'),
  values(
    'a-checkpoint-leaves-values-in-a-buffer',
    DURABLE,
    'state-files',
    '    for (const segment of segments) segment.flush();\n',
    '',
  ),
  values('a-value-is-read-without-its-checksum', DAMAGE, 'segment', '!== checksum)', '=== checksum + 0.5)'),
  values(
    'a-start-ignores-known-damage',
    DAMAGE,
    'checkpoint-format',
    'folder.needsVerification()',
    'segments.size < 0',
  ),
  values('the-scrubber-stops-the-node', SCRUB, 'state-files', 'true;\n      try {', 'false;\n      try {'),
  values('the-scrubber-skips-the-history', SCRUB, 'check-values', 'firstAfter(Infinity)', 'firstAfter(0)'),
  values('the-scrubber-follows-new-keys', SCRUB, 'check-values', '> revision)', '> revision + Infinity)'),
  values('a-shared-value-is-not-counted', DURABLE, 'value-log', '    this.retain(version);\n', ''),
  values('a-move-always-drops-damaged-keys', SALVAGE, 'value-log', '!this.#folder.mayDrop(keyBytes)', 'false'),
  state('a-damaged-value-is-returned-as-empty', DAMAGE, 'response-keys', '      this.damage = error;\n', ''),
  state('a-damaged-value-equals-any-of-its-length', SALVAGE, 'compare', '=== crc32c(value)', '!== crc32c(value) + 0.5'),
  state(
    'a-new-command-compares-a-damaged-value',
    SALVAGE,
    'compare',
    'comparisons.length === 0',
    'comparisons.length >= 0',
  ),
];
