import { describeScenarios } from './support/scenarios.js';

describeScenarios('system');
