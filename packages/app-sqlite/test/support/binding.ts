import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../../../../../', import.meta.url));

export const BINDING = process.env['LOL_SQLITE'] ?? 'better-sqlite3';
