import { describeBadDays } from './bad-days/views-agree.js';

describeBadDays('kvs');
