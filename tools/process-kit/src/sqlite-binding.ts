/** The option `sqlite` of the nodes that tools start. */
export const SQLITE_BINDING = process.env['LOL_SQLITE'] ?? 'better-sqlite3';
