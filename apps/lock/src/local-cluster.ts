// Entry point of `npm start -- --lock`: a local demo cluster of the lock service.
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { type LocalApp, localCommand, type LocalOptions, runInteractive, runLocal } from '@lolraft/cli/local/internal';

/** On Windows, `sleep` and `echo` are no programs. */
const SHELL = process.platform === 'win32' ? 'powershell ' : '';

const LOCAL_LOCK: LocalApp = {
  program: fileURLToPath(new URL('../../bin/lock.cjs', import.meta.url)),
  what: 'a replicated lock service',
  folder: '.lol-lock-data',
  lines: (endpoints) => [
    `export LOCK_ENDPOINTS=${endpoints.join(',')}`,
    `npx lock run job -- ${SHELL}sleep 20       # hold a lock while a command runs`,
    'npx lock info job                  # who holds it, under which token (in a third terminal)',
    `npx lock run job -- ${SHELL}echo my turn   # waits for it`,
    'npx lock elect boss --value me     # who leads, as that changes',
  ],
};

const options = localCommand(LOCAL_LOCK)
  .option('--lock', 'run the lock service, not the key-value server')
  .parse(process.argv.slice(2), { from: 'user' })
  .opts<LocalOptions>();
await runLocal(() => runInteractive(LOCAL_LOCK, options));
