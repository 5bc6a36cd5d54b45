import { describeFullDisk } from '@lolraft/tool-storage-testkit/suites';
import { SUBJECT } from './support/subject.js';

describeFullDisk(SUBJECT, { noSpace: 'no space left' });
