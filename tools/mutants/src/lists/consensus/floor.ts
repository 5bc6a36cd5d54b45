import { mutantsOf, type Mutant } from '../../mutant.js';

const core = mutantsOf('packages/raft-core/src/consensus');
const node = mutantsOf('packages/raft-core/src/node');
const model = mutantsOf('packages/raft-core/src/model');
const kit = mutantsOf('packages/transport-kit/src/connection');

/** Faults in the automatic raises of the cluster version, and in the refusal of a build without the floor. */
export const FLOOR: readonly Mutant[] = [
  core(
    'a-leader-stays-below-the-floor',
    'rule 20',
    'membership/raise',
    'Math.max(floorOf(build), wanted)',
    'Math.max(Math.min(floorOf(build), 1), wanted)',
  ),
  core(
    'a-raise-lowers-the-version',
    'rule 20',
    'membership/raise',
    'configuration.clusterVersion < clusterVersion ?',
    'configuration.clusterVersion !== clusterVersion ?',
  ),
  core(
    'a-new-cluster-counts-on-an-absent-build',
    'rule 20',
    'membership/raise',
    'sharedVersion(s, 0)',
    'sharedVersion(s, Infinity)',
  ),
  core(
    'a-new-cluster-ignores-the-builds-of-its-members',
    'rule 20',
    'membership/raise',
    's.peerBuilds.get(id)?.max ?? ofAbsent',
    '(s.peerBuilds.has(id) ? Infinity : ofAbsent)',
  ),
  core(
    'a-new-group-exceeds-its-cluster',
    'rule 20',
    'membership/raise',
    'Math.min(version, sharedVersion(s, Infinity))',
    'sharedVersion(s, Infinity)',
  ),
  core(
    'an-empty-leader-ignores-the-cluster-of-its-peers',
    'rule 20',
    'membership/raise',
    ' && s.versionOfPeers === 0',
    '',
  ),
  core(
    'an-absent-member-keeps-a-new-group-low',
    'rule 20',
    'membership/raise',
    'sharedVersion(s, Infinity)',
    'sharedVersion(s, 0)',
  ),
  core(
    'every-leader-raises-to-the-version-of-the-cluster',
    'rule 20',
    'election/first-entries',
    'isFirst ? initialVersion(s) : 0',
    'initialVersion(s)',
  ),
  core(
    'a-recovery-forgets-the-version-of-the-cluster',
    'rule 20',
    'recovery/forced-recovery',
    's.build, inheritedVersion(s))',
    's.build)',
  ),
  node('a-used-host-begins-a-new-cluster', 'rule 20', 'host/known-version', ' || hasBootstrapped', ''),
  node('a-host-forgets-its-cluster-with-its-groups', 'rule 20', 'host/host-groups', 'this.#version.keep();', ''),
  node(
    'init-ignores-the-limit-of-the-version',
    'rule 20',
    'bootstrap/init',
    'request.maxVersion ?? Infinity',
    'Infinity',
  ),
  node(
    'the-options-drop-the-version-of-init',
    'rule 20',
    'host/host-rules',
    'clusterId(id as string), ...version',
    'clusterId(id as string)',
  ),
  node(
    'a-raise-proves-the-commit-of-a-removal',
    'rule 7',
    'host/revocations',
    'log.termAt(index - 1) !== log.termAt(index)',
    'log.termAt(index) === undefined',
  ),
  model(
    'a-peer-with-only-the-floor-is-refused',
    'rule 20',
    'versions',
    'peerMax >= CLUSTER_VERSION',
    'peerMax > CLUSTER_VERSION',
  ),
  kit(
    'a-dial-of-a-build-without-the-floor-is-accepted',
    'rule 20',
    'handshake',
    "outdated === undefined ? undefined : refusal('cluster_version', outdated)",
    'undefined',
  ),
  kit(
    'a-dial-accepts-a-build-without-the-floor',
    'rule 20',
    'handshake',
    'return checkBuild(identity, local);',
    'return undefined;',
  ),
];
