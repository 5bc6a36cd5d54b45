import { mutantsOf, type Mutant } from '../../mutant.js';

const directory = mutantsOf('packages/data-directory/src');
const wal = mutantsOf('packages/storage-wal/src/offline');
const rocksdb = mutantsOf('packages/storage-rocksdb/src');

/** Faults in opening, converting and inspecting data directories of either storage. */
export const DIRECTORIES: readonly Mutant[] = [
  directory(
    'a-converted-store-forgets-its-openings',
    'rule 19: an older copy is detected',
    'convert',
    'opened: state.opened ?? 0 }',
    'opened: 0 }',
  ),
  directory(
    'a-new-store-opens-before-all-its-files-are-there',
    'rule 16: a conversion may be interrupted at any moment',
    'swap-files',
    'for (const file of others) await move(file, this.draft, this.#root);',
    'for (const file of to.files) await move(file, this.draft, this.#root);',
  ),
  directory(
    'the-old-store-is-removed-before-the-new-one-is-there',
    'rule 16: a conversion may be interrupted at any moment',
    'convert',
    'await swap.commit(from);\n    return state;',
    'await swap.commit(from);\n    await swap.cleanUp();\n    return state;',
  ),
  directory(
    'a-converted-log-loses-what-trails-its-snapshot',
    'port: a copy holds what the store held',
    'copy-store',
    'const isTrailing = firstIndex <= snapshot.index;',
    'const isTrailing = firstIndex < snapshot.index && firstIndex === 0;',
  ),
  directory(
    'a-directory-of-another-storage-is-opened',
    'a directory opens with the requested storage, or is refused',
    'open-storage',
    'found !== undefined && storage !== found',
    'found !== undefined && storage === found && storage !== found',
  ),
  wal(
    'entries-of-a-lost-truncation-are-recovered',
    'rule 6, rule 16',
    'surveyed-group',
    'return index <= this.#termsValidTo && this.#terms.at(index) !== term;',
    'return index < 0 && this.#terms.at(index) !== term;',
  ),
  wal(
    'lost-log-tail-is-not-reported',
    'rule 16, D3: a log that lost its end is detected',
    'survey',
    'return Math.max(0, this.#marked.write - write + (endsWrite ? 0 : 1));',
    'return Math.min(0, this.#marked.write - write + (endsWrite ? 0 : 1));',
  ),
  wal(
    'a-torn-write-is-recovered',
    'rule 16: a torn tail after a crash is cut',
    'survey',
    'if (isLast) this.#changes = [];',
    'if (isLast) this.#applyAll();',
  ),
  rocksdb(
    'the-notes-of-a-new-group-are-lost',
    'port: notes are kept as they were written last',
    'rocks-storage',
    'bound: { index: 0, term: 0 }, notes: kept };',
    'bound: { index: 0, term: 0 }, notes: kept?.subarray(0, 0) };',
  ),
  rocksdb(
    'rocksdb-a-holder-behind-another-mount-is-ignored',
    'port: a store belongs to one process',
    'files/mount-claim',
    'if (foreign !== undefined) throw',
    "if (foreign === '') throw",
  ),
  rocksdb(
    'rocksdb-bounds-are-raised-after-a-failure',
    'rule 17, D4',
    'lower-bounds',
    'if (this.#isStopped) return [];',
    'if (this.#isStopped && this.#interval < 0) return [];',
  ),
  rocksdb(
    'rocksdb-an-inspection-follows-a-link-to-the-original',
    'a damaged directory is only read',
    'offline/directory-format',
    'dereference: true',
    'dereference: false',
  ),
  directory(
    'a-conversion-moves-a-symbolic-link',
    'nothing is renamed behind a symbolic link',
    'convert',
    'found?.isSymbolicLink() === true',
    'found?.isFIFO() === true',
  ),
];
