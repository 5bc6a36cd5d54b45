import { clusterScenarios } from './scenarios/index.js';
import { memory } from './support/surroundings.js';

clusterScenarios(memory);
