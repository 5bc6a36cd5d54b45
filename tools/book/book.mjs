// npm run book: compiles the book's tool and the playground, then runs the tool.
import { runTool } from '../bootstrap/run-tool.mjs';

runTool('book', { needsApps: false });
