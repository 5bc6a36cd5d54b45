import { describeData } from './support/data.js';

describeData('system');
