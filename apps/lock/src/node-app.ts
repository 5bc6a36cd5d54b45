import type { AppBackup, NodeApp } from '@lolraft/cli/serve';
import { HTTP_MEMBERS, httpMembersOf } from '@lolraft/cli/serve/internal';
import type { LockSettings } from './lock-settings.js';

export const LOCK_BACKUP: AppBackup = {
  async read(state) {
    const { decodeState } = await import('./machine/snapshot/decode-state.js');
    const { trees } = await decodeState(state);
    const { namespaces, sessions, objects, held, waiting } = trees;
    return {
      namespaces: namespaces.size,
      sessions: sessions.size,
      objects: objects.size,
      holds: held.size,
      waiters: waiting.size,
    };
  },
  async *restored(state) {
    const { restoredState } = await import('./machine/snapshot/restored-state.js');
    yield* restoredState(state);
  },
  async openApp() {
    const { LockApp } = await import('./machine/index.js');
    return { app: new LockApp(), close: () => undefined };
  },
};

/** The lock service as the app of a node. */
export const LOCK: NodeApp<LockSettings> = {
  name: 'lock',
  variables: 'LOCK',
  what: 'a replicated lock service',
  settings: [HTTP_MEMBERS],
  check: (input) => ({ httpMembers: httpMembersOf(input) }),
  // `httpListen` may be meant for probes alone, but `httpMembers` has no other use than the API.
  ports: ({ httpMembers }) => ({ httpApi: httpMembers.size > 0 ? 'required' : 'optional', httpMembers }),
  backup: LOCK_BACKUP,
  async compose(settings) {
    const { compose } = await import('./compose.js');
    return compose(settings);
  },
};
