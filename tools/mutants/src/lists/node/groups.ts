import { mutantsOf, type Mutant } from '../../mutant.js';

const core = mutantsOf('packages/raft-core/src/node');
const wal = mutantsOf('packages/storage-wal/src');
const rocks = mutantsOf('packages/storage-rocksdb/src');

/** Faults in adding and removing groups, and in sharing a host between groups. */
export const GROUPS: readonly Mutant[] = [
  core(
    'the-name-of-a-removed-group-is-used-again',
    'rule 19',
    'host/host-groups',
    "if (this.#stateOf(id) === 'removed') throw new GroupRemovedError(id, this.#deps.storage.numberOf(id));",
    '',
  ),
  core(
    'group-removal-is-not-recorded',
    'rule 19: a removal that a crash interrupts is resumed',
    'host/host-groups',
    'this.#deps.storage.write([{ group: id, notes: REMOVAL_NOTES }])',
    'this.#deps.storage.write([])',
  ),
  core(
    'a-removed-group-leaves-its-snapshots',
    'RaftHost.removeGroup',
    'host/host-groups',
    'await snapshots.delete(owner, tag);',
    '',
  ),
  core(
    'a-stopped-group-still-writes',
    'RaftHost.stopGroup',
    'host/host-groups',
    'await this.#deps.disk.exclusively(async () => undefined);',
    '',
  ),
  core(
    'busy-app-is-reused-on-restart',
    'the port of apps: apply never beside install',
    'host/host-groups',
    'if (driver.applier.busy) this.#abandoned.add(driver.applier.app);',
    '',
  ),
  core(
    'new-group-misses-connected-peers',
    'RaftHost.createGroup',
    'host/host-groups',
    'for (const { identity, build } of this.#peers.values()) driver.peerUp(identity, build);\n    const { failure }',
    'const { failure }',
  ),
  core(
    'the-writes-of-a-stopped-group-are-tried-again',
    'rule 17',
    'disk/disk-writer',
    'if (pending.group === group) pending.abandon();',
    'if (pending.group !== pending.group) pending.abandon();',
  ),
  core(
    'one-group-monopolizes-the-disk',
    'a busy group keeps no other waiting',
    'disk/disk-writer',
    'if (last === undefined || !last.open || last.isFull) {',
    'if (last === undefined || !last.open) {',
  ),
  core(
    'all-apps-work-in-one-turn',
    'a busy group keeps no other waiting',
    'host/scheduler',
    'if (this.#clock.now() >= end) break;',
    '',
  ),
  core(
    'a-nearer-deadline-is-not-noticed',
    'J3',
    'host/scheduler',
    'for (const group of this.#retimed) this.#deadlines.update(group);',
    '',
  ),
  wal(
    'removed-names-go-with-their-segments',
    'the port of storages: StoredState.removed',
    'log/segmented-log',
    'for (const group of this.groups.removed) draft.add({ change: { group, isRemoved: true }, bytes: [] });',
    '',
  ),
  rocks(
    'a-start-frees-removed-names',
    'the port of storages: StoredState.removed',
    'open-store',
    "if (state === 'creating') changes.push({ group, state: 'free' });",
    "changes.push({ group, state: 'free' });",
  ),
];
