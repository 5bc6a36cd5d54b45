import { fileURLToPath } from 'node:url';
import type { Subject } from '@lolraft/tool-storage-testkit/suites';
import { WalStorage, type WalStorageOptions } from '../../src/index.js';
import { QUIET } from './damaged-store.js';

export const SUBJECT = {
  open: (directory, options?: WalStorageOptions) => WalStorage.open(directory, { ...QUIET, ...options }),
  program: fileURLToPath(new URL('../children/main.js', import.meta.url)),
} satisfies Subject;
