import type { EntryBatch } from '../../model/entry-batch.js';
import { encodeConfiguration, type Configuration } from '../../model/configuration.js';
import type { EntryDraft } from '../../model/entry-draft.js';
import { EntryKind, type Proposal } from '../../model/entry.js';
import { invariant } from '../../model/errors.js';
import { SINCE } from '../../model/features.js';
import type { ConsensusState, Leadership } from '../state.js';

/**
 * Appends the first `count` entries of a draft as leader. Log time advances from `timeBase` by the local clock (rule
 * 15).
 */
export function appendAsLeader(s: ConsensusState, l: Leadership, draft: EntryDraft, count = draft.count): EntryBatch {
  const { clusterVersion } = s.configuration;
  for (let at = 0; at < count; at++) {
    const kind = draft.kind(at);
    if (at > 0 && kind === draft.kind(at - 1)) continue;
    invariant(
      SINCE.entryKinds[kind] <= clusterVersion,
      () => `cluster version ${clusterVersion} has no entry kind ${kind}`,
    );
  }
  const time = Math.floor(l.timeBase + (s.now - l.since));
  const batch = draft.place(count, s.log.lastIndex + 1, s.term, time);
  s.appendToLog(batch);
  return batch;
}

export function configurationEntry(configuration: Configuration): Proposal {
  return { kind: EntryKind.Configuration, session: 0, sequence: 0, payload: encodeConfiguration(configuration) };
}
