import { describe } from 'mocha';
import { testRecovery } from './recover.js';

describe('raftctl recover, if a backup of shards is ahead of the survivor', () => testRecovery({ hasShards: true }));
