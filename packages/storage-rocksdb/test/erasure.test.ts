import { describeErasure } from '@lolraft/tool-storage-testkit/suites';
import { SUBJECT } from './support/subject.js';

// Windows lets no other handle read the files of an open database.
if (process.platform !== 'win32') describeErasure(SUBJECT);
