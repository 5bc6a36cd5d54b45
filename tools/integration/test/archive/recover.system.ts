import { describe } from 'mocha';
import { testRecovery } from './recover.js';

describe('raftctl recover, if the archive is ahead of the survivor', () => testRecovery({ hasShards: false }));
