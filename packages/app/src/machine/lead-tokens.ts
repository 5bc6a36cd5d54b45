// The token of `lead` is the leader's term, plus a skip by the rules of `skipAfterRestore`. The further rules:
//
// 1. Only a restore or recovery advances the term by `RESTORE_TERM_GAP`. So the term and the state show that a skip is
//    due. A cluster that has had neither has no skip, and its tokens are those of every earlier release.
// 2. The first leader that has such work logs a due skip, and begins the work once that entry is applied. An app
//    without `lead` stores nothing.
// 3. The entry needs `TOKEN_SKIP_SINCE`, to which each restore and recovery raises the group. Older builds stop there.
//    After a restore by such a build, the token is the term until the cluster has that version.
import { RESTORE_TERM_GAP, skipAfterRestore, tokenTime } from '@lolraft/raft-core/internal';
import type { Entry } from './messages.js';
import type { Meta } from './snapshot.js';

export const TOKEN_SKIP_SINCE = 11;

/** Undefined while a skip is due. */
export function tokenOfTerm({ tokens: { skip, last } = { skip: 0, last: 0 } }: Meta, term: number): number | undefined {
  return term + skip - last < RESTORE_TERM_GAP ? term + skip : undefined;
}

/** A repeated entry has no effect. */
export function withTokenSkip(meta: Meta, { term, now }: Extract<Entry, { type: 'skipTokens' }>): Meta {
  if (tokenOfTerm(meta, term) !== undefined) return meta;
  return { ...meta, tokens: skipAfterRestore(meta.tokens, term, tokenTime(now)) };
}
