// npm run chaos: builds the chaos tool and its dependencies, then runs the tool.
import { runTool } from '../bootstrap/run-tool.mjs';

runTool('chaos');
