import { describeKill } from '@lolraft/tool-storage-testkit/suites';
import { SUBJECT } from './support/subject.js';

describeKill(SUBJECT, (found, acknowledged) => found === acknowledged);
