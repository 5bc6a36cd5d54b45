import { mutantsOf, type Mutant } from '../../mutant.js';

const core = mutantsOf('packages/raft-core/src');
const sqlite = mutantsOf('packages/app-sqlite/src');
const ERASED = 'erasure: no file keeps deleted data';
const KEPT = 'erasure: the state stays the same';

/** Faults of `raftctl compact`. */
export const ERASURE: readonly Mutant[] = [
  core('an-erasure-keeps-cached-responses', ERASED, 'node/group/erasure', '?? 0) <= index', '?? 0) <= -index'),
  core('an-erasure-keeps-older-snapshots', ERASED, 'node/group/erasure', 'await snapshots.deleteOlder(index);', ''),
  sqlite(
    'a-rewrite-reorders-the-schema',
    KEPT,
    'store/rewrite',
    'restoreSchemaOrder(original, copy);',
    'void restoreSchemaOrder;',
  ),
  sqlite('a-rewrite-drops-needed-responses', KEPT, 'store/rewrite', 'request.checkpoint)', 'request.checkpoint + 1)'),
  sqlite('a-restore-keeps-deleted-rows', ERASED, 'store/store', 'position.index === 0', 'position.index >= 0'),
  sqlite('a-rewrite-keeps-delete-markers', ERASED, 'sql/merge-full-text', 'count?.[0] !== 1', 'count?.[0] !== -1'),
  mutantsOf('packages/storage-wal/src')(
    'an-erasure-keeps-the-last-segment',
    ERASED,
    'log/segmented-log',
    'this.#oldest <= last',
    'this.#oldest < last',
  ),
  mutantsOf('packages/storage-rocksdb/src')(
    'an-erasure-keeps-a-partly-compacted-block',
    ERASED,
    'log/erase',
    'blocks.first(0) >= state.firstIndex',
    'blocks.last(0) >= state.firstIndex',
  ),
  mutantsOf('packages/storage-rocksdb/src')(
    'an-erasure-ignores-a-failed-compaction',
    ERASED,
    'log/erase',
    'database.backgroundErrors > backgroundErrors',
    'database.backgroundErrors < backgroundErrors',
  ),
];
