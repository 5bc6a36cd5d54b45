import { describeErasure } from '@lolraft/tool-storage-testkit/suites';
import { SUBJECT } from './support/subject.js';

// Storage wal does not run on Windows.
if (process.platform !== 'win32')
  describeErasure({ open: (directory) => SUBJECT.open(directory, { segmentBytes: 64 * 1024 }) });
