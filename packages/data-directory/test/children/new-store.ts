// Creates a data directory with the chosen storage, and prints the loaded native modules.
import { openStorage } from '../../src/index.js';

const storage = await openStorage(process.argv[2] ?? '', { storage: 'wal', reserveBytes: 0 });
await storage.close();
const { sharedObjects } = process.report.getReport() as unknown as { sharedObjects: string[] };
process.stdout.write(JSON.stringify(sharedObjects.filter((name) => name.endsWith('.node'))));
