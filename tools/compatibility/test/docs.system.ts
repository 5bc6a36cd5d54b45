import { describeDocs } from './support/docs.js';

describeDocs('system');
