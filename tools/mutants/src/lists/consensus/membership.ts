import { mutantsOf, type Mutant } from '../../mutant.js';

const core = mutantsOf('packages/raft-core/src/consensus');
const model = mutantsOf('packages/raft-core/src/model');
const driver = mutantsOf('packages/raft-core/src/node');

/** Faults of changes of membership. */
const CHANGES: readonly Mutant[] = [
  driver(
    'a-removed-member-gives-an-older-snapshot',
    'a backup is at least as new as the snapshot that was taken for it',
    'group/group-driver',
    'return this.#failure ?? this.#pendingStop?.error;',
    'return this.#failure;',
  ),
  driver(
    'a-renewal-displaces-a-member-that-a-follower-reaches',
    'rule 19',
    'group/renewal',
    'return isConnected ? Uint8Array.of(1) : undefined;',
    'return undefined;',
  ),
  driver(
    'a-leader-renews-although-that-is-switched-off',
    'rule 19',
    'group/renewal',
    'state.identity.autoRenew === false',
    'false',
  ),
  core(
    'a-store-with-a-seat-asks-for-its-renewal',
    'rule 19',
    'identity/identity',
    "autoRenew === true && ownSeat(s) === 'none'",
    'autoRenew === true',
  ),
  core(
    'a-late-member-stays-a-learner',
    'rule 19',
    'membership/promotion',
    'if (ids.length === 0) return;',
    'if (ids.length >= 0) return;',
  ),
  model(
    'a-renewed-learner-gets-a-vote',
    'rule 19',
    'membership',
    'return memberIn(learners, id)?.promoting === true;',
    'return true;',
  ),
  core(
    'a-removed-store-is-not-told-after-its-id-has-returned',
    'rule 11',
    'membership/removal',
    'removed.has(id) || removalOf(configuration, id)?.store === store',
    'removed.has(id)',
  ),
  core(
    'a-new-store-stops-at-the-removal-of-its-predecessor',
    'rule 11',
    'membership/removal',
    'return wasMember && generation',
    'return generation',
  ),
  core(
    'a-delayed-notification-stops-a-returned-member',
    'rule 11',
    'membership/removal',
    'generation >= generationOf(s.configuration, node, store)',
    'generation >= 0',
  ),
  core(
    'the-version-goes-up-without-an-absent-member',
    'rule 20',
    'membership/builds',
    'obstacles.push(`${id} is not connected`);',
    'obstacles.push();',
  ),
  model(
    'joint-is-skipped',
    'rule 7',
    'membership',
    'return recordRemovals(current, { ...next, outgoing });',
    'return recordRemovals(current, { ...next, outgoing: outgoing.slice(0, 0) });',
  ),
  model(
    'a-change-of-as-many-voters-is-not-joint',
    'rule 7',
    'membership',
    'if (current.voters.length === ids.size && current.voters.every((m) => ids.has(m.id)))',
    'if (current.voters.length === ids.size)',
  ),
  model(
    'the-joint-configuration-ends-in-the-old-half',
    'rule 7',
    'membership',
    'return recordRemovals(joint, { ...joint, outgoing: [] });',
    'return recordRemovals(joint, { ...joint, voters: joint.outgoing, learners: [], outgoing: [] });',
  ),
  core(
    'a-change-before-an-entry-of-the-own-term',
    'rule 7, M1',
    'membership/membership',
    `    if (s.commitIndex < l.termStart)
      throw new ChangeInProgressError('the leader has committed nothing in its term yet');
`,
    '',
  ),
  core(
    'a-step-before-an-entry-of-the-own-term',
    'rule 7, M1',
    'membership/membership',
    'if (s.commitIndex < l.termStart || index > s.commitIndex) return;',
    'if (index > s.commitIndex) return;',
  ),
  core(
    'two-changes-at-once',
    'rule 7, M8',
    'membership/membership',
    "    if (l.change !== undefined && l.change.id !== input.supersedes && l.change.id !== AUTOMATIC)\n      throw new ChangeInProgressError('another change of the configuration is under way');\n",
    '',
  ),
  core(
    'the-next-step-before-the-last-is-committed',
    'rule 7, M1',
    'membership/membership',
    'if (s.commitIndex < l.termStart || index > s.commitIndex) return;',
    'if (s.commitIndex < l.termStart) return;',
  ),
  core(
    'an-inherited-joint-configuration-stays',
    'rule 7',
    'membership/membership',
    `  if (isJoint(configuration)) {
    append(s, l, leave(known));
    return;
  }`,
    `  if (isJoint(configuration)) {
    if (l.change !== undefined) append(s, l, leave(known));
    return;
  }`,
  ),
  core(
    'the-expected-configuration-is-not-compared',
    'rule 7',
    'membership/membership',
    'if (input.expected !== undefined && input.expected !== index)',
    'if (input.expected !== undefined && input.expected > index)',
  ),
  core(
    'quorum-is-not-checked',
    'rule 7',
    'membership/membership',
    'if (count < majority(voters.length)) throw new',
    'if (count < 1) throw new',
  ),
  core(
    'quorum-is-checked-only-once',
    'rule 7',
    'membership/membership',
    'const isRisky = isJoint(step.configuration) && !change.force;',
    'const isRisky = isJoint(step.configuration) && !change.force && change.since < 0;',
  ),
  core(
    'force-is-ignored',
    'rule 7',
    'membership/change',
    'if (change.force && p.matchIndex >= s.configurations.current.index) return true;',
    '',
  ),
  core(
    'force-promotes-a-node-without-the-configuration',
    'rule 7',
    'membership/change',
    'if (change.force && p.matchIndex >= s.configurations.current.index) return true;',
    'if (change.force) return true;',
  ),
  model(
    'a-learner-votes-before-it-is-ready',
    'rule 7',
    'membership',
    "  if (waiting.length > 0) return { type: 'wait', for: waiting.map(({ id }) => id) };\n",
    '',
  ),
  core(
    'a-slow-round-is-enough',
    'rule 7',
    'membership/change',
    'if (s.now - c.since <= s.options.electionTimeoutMin) {',
    'if (s.now >= c.since) {',
  ),
  core(
    'rounds-without-end',
    'rule 7',
    'membership/change',
    'if (c !== undefined && c.round > MAX_ROUNDS)',
    'if (c !== undefined && c.round > 1000 * MAX_ROUNDS)',
  ),
  core(
    'a-learner-is-waited-for-without-end',
    'rule 7',
    'membership/change',
    'if (s.now - (c?.progressAt ?? change.since) >= snapshotPatience)',
    'if (s.now - change.since >= 1000 * snapshotPatience)',
  ),
  core(
    'a-lost-leadership-forgets-the-change',
    'rule 10',
    'leadership',
    '  abandonChange(s, l);\n',
    '  l.change = undefined;\n',
  ),
  model(
    'a-removed-id-is-used-again',
    'rule 11',
    'membership',
    'if (this.#removed.has(member.id) && isNumbered(member.id))',
    'if (this.#removed.has(member.id) && this.learners.has(member.id))',
  ),
  model(
    'removed-ids-are-not-remembered',
    'rule 11',
    'removals',
    'if (gone.length === 0) return after;',
    'if (gone.length >= 0) return after;',
  ),
  model('no-voter-need-be-left', 'M8', 'membership', 'if (goal.voters.length === 0)', 'if (goal.voters.length < 0)'),
  core(
    'voter-is-not-electable-during-its-removal',
    'rule 7',
    'state',
    'isVoter(configuration, node) && !bindsAnother(configuration, node, store));',
    'isVoter(configuration, node) && bindsAnother(configuration, node, store));',
  ),
  core(
    'new-voter-has-no-election-timer',
    'rule 7',
    'consensus',
    'if (s.electionAt === Infinity && s.isElectable()) armElection(s);',
    '',
  ),
];

/** Faults of removal. */
const REMOVAL: readonly Mutant[] = [
  core(
    'a-removed-leader-counts-itself',
    'rule 11, M2',
    'replication/commit',
    `  const candidate = quorumValue(s.configuration, (id) =>
    id === s.identity.node ? s.log.durableIndex : (l.peers.get(id)?.matchIndex ?? 0),
  );`,
    `  const { configuration } = s;
  const own = { id: s.identity.node, address: '-' };
  const counted = configuration.voters.some(({ id }) => id === own.id)
    ? configuration
    : { ...configuration, voters: [...configuration.voters, own] };
  const candidate = quorumValue(counted, (id) =>
    id === s.identity.node ? s.log.durableIndex : (l.peers.get(id)?.matchIndex ?? 0),
  );`,
  ),
  core(
    'a-removed-leader-goes-on',
    'rule 11, M2',
    'membership/membership',
    'if (!isSelfVoter) l.retiredAt = Math.min(l.retiredAt, s.now);\n  else if (next !== configuration)',
    'if (isSelfVoter && next !== configuration)',
  ),
  core(
    'removed-leader-does-not-transfer',
    'rule 11, M2',
    'election/transfer',
    `  if (retired && l.transfer === undefined) {
    const best = bestVoter(s, l);
    if (best !== undefined) begin(s, l, best.id, undefined);
  }
`,
    '',
  ),
  core(
    'a-removed-leader-leaves-without-the-commit-notice',
    'rule 11, M2',
    'election/transfer',
    '  if (retired) sendHeartbeats(s, l);\n',
    '',
  ),
  core(
    'a-removed-leader-stays-after-it-has-handed-over',
    'rule 11, M2',
    'election/transfer',
    "  s.send(transfer.target, { type: 'timeoutNow', term: s.term });\n  return !retired;",
    "  s.send(transfer.target, { type: 'timeoutNow', term: s.term });\n  return true;",
  ),
  core(
    'a-removed-leader-waits-for-a-successor-without-end',
    'rule 11, M2',
    'election/transfer',
    'if (retired && s.now - l.retiredAt >= electionTimeoutMin) return false;',
    '',
  ),
  core(
    'removed-members-are-served-no-more',
    'rule 11',
    'membership/leaving',
    'p.leaving ??= { member, index, until, toldRound: undefined };',
    'l.peers.delete(member.id);',
  ),
  core(
    'removed-members-are-served-for-ever',
    'rule 11, M9',
    'membership/leaving',
    'if (!isNotified && s.now < leaving.until) continue;',
    'if (!isNotified) continue;',
  ),
  core(
    'removed-members-are-let-go-before-they-know',
    'rule 11',
    'replication/replication',
    'if (p.leaving !== undefined && commit >= p.leaving.index) p.leaving.toldRound ??= l.round;',
    'if (p.leaving !== undefined) p.leaving.toldRound ??= l.round;',
  ),
  core(
    'uncommitted-removal-is-announced',
    'rule 11',
    'membership/removal',
    `s.configurations.at(s.commitIndex);
  const isRemoved`,
    `{ ...s.configurations.current, index: 0 };
  const isRemoved`,
  ),
  core(
    'a-removal-is-overlooked-while-the-next-change-is-on-its-way',
    'rule 11, E8',
    'membership/removal',
    'const { index, removed, configuration } = s.configurations.at(s.commitIndex);',
    'const { index, removed, configuration } = s.configurations.current;',
  ),
  core(
    'a-removed-node-is-listened-to',
    'rule 11, E8',
    'consensus',
    'if (s.leadership !== undefined && rejectIfRemoved(s, s.leadership, from, store)) return;',
    '',
  ),
  core('silent-removed-node-is-not-notified', 'rule 11, E8', 'leadership', 'notifyRemovedPeers(s, l);\n  ', ''),
  core(
    'a-removed-member-goes-on',
    'rule 11',
    'consensus',
    'stopIfRemoved(s);\n    dropStaleCompanion(s);',
    'dropStaleCompanion(s);',
  ),
  core(
    'a-removed-member-waits-for-a-state-that-does-not-come',
    'rule 11, M9',
    'membership/removal',
    'replacing ? s.appliedIndex : s.commitIndex',
    's.commitIndex',
  ),
  driver(
    'a-removed-group-ends-before-it-has-applied',
    'rule 11',
    'group/group-driver',
    'this.applier.applied >= Math.min(this.#pendingStop.after, this.applyLimit)',
    'true',
  ),
  driver(
    'a-removed-group-waits-for-entries-that-it-may-not-apply',
    'rule 11, rule 25',
    'group/group-driver',
    'Math.min(this.#pendingStop.after, this.applyLimit)',
    'this.#pendingStop.after',
  ),
];

/** Faults of transfer. */
const TRANSFER: readonly Mutant[] = [
  core(
    'a-transfer-waits-for-a-target-that-has-gone',
    'rule 12',
    'consensus',
    '          onTargetDown(s, s.leadership, input.peer);\n',
    '',
  ),
  core(
    'timeout-now-before-the-target-has-everything',
    'rule 12',
    'election/transfer',
    'if (transfer.sent || p.matchIndex !== s.log.lastIndex) return true;',
    'if (transfer.sent) return true;',
  ),
  core(
    'timeout-now-again-and-again',
    'rule 11, rule 12',
    'election/transfer',
    'if (transfer.sent || p.matchIndex !== s.log.lastIndex) return true;',
    'if (p.matchIndex !== s.log.lastIndex) return true;',
  ),
  core(
    'timeout-now-of-a-former-term',
    'rule 12',
    'election/election',
    'if (m.term < s.term || s.leadership !== undefined || s.needsSnapshot || s.diskFull || !s.isElectable()) return;',
    'if (s.leadership !== undefined || s.needsSnapshot || s.diskFull || !s.isElectable()) return;',
  ),
  core(
    'timeout-now-of-anybody',
    'rule 12',
    'election/election',
    'if (s.leader !== undefined && s.leader !== from) {',
    'if (s.leader === s.identity.node) {',
  ),
  core(
    'timeout-now-without-a-state',
    'rule 12',
    'election/election',
    's.leadership !== undefined || s.needsSnapshot || s.diskFull',
    's.leadership !== undefined || s.diskFull',
  ),
  core(
    'proposals-during-a-transfer',
    'rule 12',
    'leadership',
    ': isTransferring(l)) {',
    ': isTransferring({ ...l, transfer: undefined })) {',
  ),
  core(
    'membership-goes-on-during-a-transfer',
    'rule 12',
    'membership/membership',
    '  if (l.transfer !== undefined) return;\n',
    '',
  ),
  core(
    'a-transfer-keeps-the-promise-of-the-voters',
    'rule 9, rule 12',
    'election/election',
    'transfer,\n      ...seatInfoFor',
    'transfer: false,\n      ...seatInfoFor',
  ),
  core(
    'every-candidate-breaks-the-promise',
    'rule 9, rule 12',
    'election/election',
    'campaign(s, false, proposed);\n  return true;',
    'campaign(s, true, proposed);\n  return true;',
  ),
  core(
    'a-transfer-never-ends',
    'rule 12',
    'election/transfer',
    'if (p === undefined || p.leaving !== undefined || s.now >= takeoverDeadline(s, transfer)) {',
    'if (p === undefined || p.leaving !== undefined) {',
  ),
  core(
    'leadership-goes-to-a-learner',
    'rule 12',
    'election/transfer',
    'if (!s.configuration.voters.some((m) => m.id === target))',
    'if (findMember(s.configuration, target) === undefined)',
  ),
  core('abandoned-term-counts-as-kept', 'rule 12', 'election/transfer', '  l.abdicated = true;\n', ''),
  core(
    'priority-decides-elections',
    'rule 12',
    'election/election',
    'const free = s.votedFor === undefined || s.votedFor === from;',
    `const priorityOf = (id: NodeId): number => s.configuration.voters.find((v) => v.id === id)?.priority ?? 0;
  const free =
    s.votedFor === from || (s.votedFor === undefined && priorityOf(from) >= priorityOf(s.identity.node));`,
  ),
  core('priority-is-no-reason-to-hand-over', 'rule 12', 'leadership', 'transferByPriority(s, l);\n  ', ''),
  core(
    'transfer-target-needs-no-recent-contact',
    'rule 12',
    'election/transfer',
    "p?.state !== 'replicate' || p.matchIndex <= above || s.now - lastContactAt >= s.options.electionTimeoutMin",
    'p === undefined || p.matchIndex <= above',
  ),
  driver(
    'writes-do-not-wait-for-the-end-of-a-transfer',
    'rule 12',
    'group/group-driver',
    'if (this.#writes?.hasQueued === true && !this.#isHandingOver',
    'if (this.#writes?.hasQueued === true',
  ),
  driver(
    'a-transfer-is-forgotten-when-the-old-leader-leads-again',
    'rule 12',
    'group/administration',
    'for (const [id, { target, settle }] of [...this.#transfers]) {\n      ',
    'for (const [id, { target, settle }] of [...this.#transfers]) {\n      if (leader !== target && this.#lastCallId === id) continue;\n      ',
  ),
  driver(
    'a-second-shutdown-cuts-the-first-short',
    'rule 12',
    'host/host',
    'this.#shuttingDown ??= this.#closing ?? this.#handOverAndClose();\n    return this.#shuttingDown;',
    'return this.#closing ?? this.#handOverAndClose();',
  ),
  driver('a-shutdown-hands-nothing-over', 'rule 12', 'host/host', "    await this.#handOver('stop');\n", ''),
];

/** Faults of identity and settings. */
const NODES: readonly Mutant[] = [
  driver(
    'a-change-without-a-caller-blocks-others',
    'a wrong address can be corrected',
    'group/administration',
    '        this.#changes.delete(id);\n',
    '',
  ),
  driver(
    'a-change-supersedes-one-whose-caller-waits',
    'rule 7',
    'group/administration',
    ' && !this.#changes.has(running)',
    '',
  ),
  model(
    'two-members-get-one-address',
    'an address belongs to one member',
    'membership',
    'if (other === undefined) continue;',
    'if (other === undefined || members.length > 0) continue;',
  ),
  core(
    'a-blank-joiner-votes',
    'rule 19',
    'election/election',
    'isEligible(s, m) &&\n    s.leader === undefined',
    's.leader === undefined',
  ),
  core(
    'a-blank-joiner-grants-pre-votes',
    'rule 19',
    'election/election',
    'm.term > s.term && isEligible(s, m) &&',
    'm.term > s.term &&',
  ),
  core(
    'the-progress-of-a-lost-store-counts-on',
    'rule 19',
    'identity/identity',
    'if (p.store !== undefined) l.peers.set(peer, p.forStore(store, s.log.lastIndex + 1, s.now));\n  else p.store = store;',
    'p.store = store;',
  ),
  core(
    'a-renewed-member-is-bound-to-the-lost-store',
    'rule 19',
    'identity/identity',
    'if (lost?.get(id) !== known)',
    'if (lost !== null)',
  ),
  model(
    'a-renewed-voter-keeps-its-seat',
    'rule 19',
    'membership',
    'const keptVoters = new Map(current.voters.filter((m) => !lost(m)).map((m) => [m.id, m]));\n  const learning = [...current.learners, ...current.voters.filter(lost)].map((m) =>\n    lost(m) ? withStore(m, undefined) : m,\n  );',
    'const keptVoters = new Map(current.voters.map((m) => [m.id, lost(m) ? withStore(m, undefined) : m]));\n  const learning = current.learners.map((m) =>\n    lost(m) ? withStore(m, undefined) : m,\n  );',
  ),
  core(
    'a-store-that-runs-is-called-lost',
    'rule 19',
    'membership/membership',
    'if (s.peerStores.get(id) === store || id === s.identity.node)',
    'if (id === s.identity.node)',
  ),
  driver(
    'an-electionTimeoutMin-of-its-own',
    'rule 9',
    'group/settings',
    "new Set(['consensus.electionTimeoutMin', 'consensus.logCacheBytes'])",
    "new Set(['consensus.logCacheBytes'])",
  ),
  driver(
    'half-of-the-settings-are-taken',
    'rule 18',
    'group/group',
    '    const changes = settingChanges(this.#settings, wanted);\n',
    `    if (wanted.size > 1) await this.tune(new Map([...wanted].slice(0, 1)), options);
    const changes = settingChanges(this.#settings, wanted);
`,
  ),
  driver(
    'a-call-that-was-given-up-has-its-effect',
    'rule 18',
    'calls/bounded-call',
    "if (signal?.aborted === true) return new AbortedError('not_applied', signal.reason);",
    "if (timeout === 0 && signal?.aborted === true) return new AbortedError('not_applied', signal.reason);",
  ),
  driver(
    'closing-host-does-not-flush-its-messages',
    'rule 11',
    'host/host',
    "// A group that stopped in this turn may have a final message, such as a removed leader's to its successor.\n    this.#outbox.flush();\n    // Give aborted service methods one turn to send their final responses.\n    ",
    '',
  ),
  driver(
    'shutdown-tries-only-one-transfer-target',
    'rule 12',
    'group/handover',
    'let others = state.configuration.voters.length - 1;',
    'let others = Math.min(1, state.configuration.voters.length - 1);',
  ),
  driver(
    'a-store-without-one-of-its-groups-joins-again',
    'rule 19',
    'host/host-groups',
    "if (options.initial === 'existing' && known.length > 0) throw new GroupNotFoundError(id);",
    '',
  ),
  mutantsOf('packages/raft-client/src/diagnosis')(
    'status-passes-before-a-joint-configuration-has-ended',
    'a cluster is not healthy while its old voters need a majority of their own',
    'diagnose',
    '? [leader] : statuses;',
    '? [leader] : statuses.filter(({ id }) => id === leader.id);',
  ),
];

/** Faults in the return of a group to a host. */
const RETURNS: readonly Mutant[] = [
  model(
    'a-host-that-was-removed-gets-the-number-0',
    'rule 19, later replicas',
    'replica-numbers',
    'removed.every((each) => hostOfReplica(each) !== id)',
    'removed.length >= 0',
  ),
  model(
    'a-forgotten-host-gets-the-number-0',
    'rule 19, later replicas',
    'replica-numbers',
    'era > 0 || removed.length >= MAX_REMOVED',
    'era > 0 || removed.length > MAX_REMOVED',
  ),
  model(
    'the-number-of-a-removed-replica-is-assigned-again',
    'rule 19, later replicas',
    'replica-numbers',
    '...removed].map(numberOfReplica)',
    '].map(numberOfReplica)',
  ),
  model(
    'a-recovered-group-assigns-lost-numbers-again',
    'rule 19, later replicas',
    'replica-numbers',
    'era * NUMBERS_PER_ERA,',
    '0 * NUMBERS_PER_ERA,',
  ),
  model(
    'a-number-is-not-above-that-of-the-host',
    'rule 19, later replicas',
    'replica-numbers',
    'after ?? 0) + 1',
    '0) + 1',
  ),
  model(
    'the-highest-replica-number-is-forgotten',
    'rule 19, later replicas',
    'removals',
    'kept.includes(highest) ? kept',
    'kept.length > 0 ? kept',
  ),
  driver(
    'a-deposed-leader-reports-a-replica',
    'rule 19, later replicas',
    'group/add-replica',
    'await confirmLeadership(driver, caller);',
    'void confirmLeadership;',
  ),
  driver(
    'an-uncommitted-replica-is-reported',
    'rule 19, later replicas',
    'group/add-replica',
    'index > commitIndex || isJoint',
    'commitIndex < 0 || isJoint',
  ),
  driver(
    'an-added-replica-is-never-promoted',
    'rule 19, later replicas',
    'group/add-replica',
    ', promoting: true }',
    ' }',
  ),
  driver(
    'a-late-response-settles-a-request-of-the-next-process',
    'rule 19, later replicas',
    'host/peer-requests',
    'nonceOf(incarnation) * IDS_PER_START',
    '0 * nonceOf(incarnation) * IDS_PER_START',
  ),
  core(
    'a-lost-store-gets-its-successor-refused',
    'rule 19, later replicas',
    'identity/identity',
    'connected !== undefined && connected ===',
    "connected === '' && connected ===",
  ),
  core(
    'a-late-refusal-stops-a-renewed-member',
    'rule 19, later replicas',
    'identity/identity',
    's.configurations.current.index > index) return;',
    's.configurations.current.index > index + 1e9) return;',
  ),
];

export const MEMBERSHIP: readonly Mutant[] = [...CHANGES, ...REMOVAL, ...RETURNS, ...TRANSFER, ...NODES];
