// npm run docs: generates the reference pages and llms.txt from the sources.
import { runTool } from '../bootstrap/run-tool.mjs';

runTool('book', { entry: 'reference/main.js' });
