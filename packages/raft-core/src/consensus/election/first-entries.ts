import { EntryKind, type Proposal } from '../../model/entry.js';
import { RESTORE_TERM_GAP, withDueSkip } from '../../model/lead-tokens.js';
import { configurationEntry } from '../replication/append.js';
import { hasEntries, recordToAppend } from '../identity/bootstrap.js';
import { initialVersion, raised, withFirstAppVersion } from '../membership/raise.js';
import type { ConsensusState } from '../state.js';

const NOOP: Proposal = { kind: EntryKind.Noop, session: 0, sequence: 0, payload: new Uint8Array(0) };

/**
 * The entries that a new leader appends first. The bootstrap record leads, so that a node with any entry has it (rule
 * 21). The same entry raises the cluster version, and has a due skip of the tokens. The app's post-restore command
 * follows directly, so no log has a client command without it.
 */
export function firstEntries(s: ConsensusState): Proposal[] {
  const record = recordToAppend(s);
  const first = isAfterRestore(s) ? s.identity.commandAfterRestore?.(s.term) : undefined;
  const isFirst = record !== undefined && !hasEntries(s);
  const base = record ?? s.configuration;
  const next = raised(base, s.build, Math.max(isFirst ? initialVersion(s) : 0, first?.clusterVersion ?? 0));
  const versioned = isFirst ? { ...withFirstAppVersion(s, next), origin: s.identity.store } : next;
  const configuration = withDueSkip(versioned, s.term, () => s.identity.date?.(s.identity.node) ?? 0);
  const entries = configuration === base && record === undefined ? [] : [configurationEntry(configuration)];
  if (first !== undefined) entries.push({ ...NOOP, kind: EntryKind.Command, payload: first.payload });
  return [...entries, NOOP];
}

/** Whether this node, as leader, would ask its app for a command that depends on a state which is still loading. */
export function awaitsRestoredState(s: ConsensusState): boolean {
  return s.loading && s.identity.restoreNeedsState === true && isAfterRestore(s);
}

/** Whether the log has nothing of the new cluster, or only the configurations of leaders that got no further. */
function isAfterRestore({ log, term, configurations }: ConsensusState): boolean {
  let later = term;
  for (let index = log.lastIndex; ; index--) {
    const before = log.termAt(index);
    if (before === undefined) return false;
    if (later - before >= RESTORE_TERM_GAP) return true;
    if (configurations.at(index).index !== index) return false;
    later = before;
  }
}
