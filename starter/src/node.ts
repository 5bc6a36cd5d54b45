// The settings, and the node of lol that runs in this process.
import { start } from 'lolraft';
import { app } from './app.ts';

export const dev = process.argv.includes('--dev');
const { LOL_OPTIONS, LOGIN_SECRET = dev ? 'This secret is only for development.' : '' } = process.env;
if (LOGIN_SECRET.length < 32) throw new Error('Set LOGIN_SECRET to 32 or more random characters, equal on all nodes.');
if (!dev && !LOL_OPTIONS) throw new Error('Set LOL_OPTIONS to the id and the members of this node: see README.md.');
export const secret = Buffer.from(LOGIN_SECRET);

const options = JSON.parse(LOL_OPTIONS ?? '{}') as { id: string; members: Record<string, string> };
const backup = process.env.BACKUP_TO ? { to: process.env.BACKUP_TO } : undefined;
const common = { app, sqlite: 'better-sqlite3', timeout: 5_000 };
export const node = await (dev ? start({ ...common, dev }) : start({ backup, ...options, ...common }));
