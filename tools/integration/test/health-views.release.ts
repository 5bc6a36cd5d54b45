import { describeBadDays } from './bad-days/views-agree.js';

describeBadDays('lock', 'app', 'app in SQLite');
describeBadDays('kvs with shards', 'app with shards');
describeBadDays('app as a RaftApp');
