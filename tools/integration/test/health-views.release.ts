import { describeBadDays } from './bad-days/views-agree.js';

describeBadDays('kvs with shards', 'lock', 'app', 'app in SQLite');
