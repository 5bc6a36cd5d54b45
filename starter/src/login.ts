// Passwords and cookies. Hashing is slow, so it happens here, not in a command.
import { randomUUID, scrypt, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { promisify } from 'node:util';
import express from 'express';
import { jwtVerify, SignJWT } from 'jose';
import { z } from 'zod';
import { node, secret } from './node.ts';

export type Login = { user: string; salt: string; id: string; exp: number };
const LOGIN_LIFETIME = '1h'; // No longer than an idempotency key lasts: a page repeats a click until its login ends.
const Name = z.string().regex(/^\w{1,24}$/);
const Form = z.object({ name: Name, password: z.string().min(8), signUp: z.string().optional() });

const lastTwo: Promise<Buffer>[] = []; // Two hashes run at a time, because lol's log needs the thread pool too.
async function hash(password: string, salt: string = randomUUID()) {
  const run = () => promisify<string, string, number, object, Buffer>(scrypt)(password, salt, 32, { p: 5 });
  lastTwo.push(Promise.allSettled(lastTwo.splice(0, lastTwo.length - 1)).then(run));
  return `${salt}:${(await (lastTwo.at(-1) as Promise<Buffer>)).toString('hex')}`;
}

/** Returns the signed value of the cookie, or null if the name or the password is wrong, or a new name is taken. */
async function logIn({ name, password, signUp }: z.infer<typeof Form>) {
  if (signUp && !(await node.commands.signUp({ name, passwordHash: await hash(password) }))) return null;
  const stored = await node.queries.passwordHash(name);
  const salt = stored?.split(':')[0];
  const offered = await hash(password, salt);
  if (!stored || !timingSafeEqual(Buffer.from(offered), Buffer.from(stored))) return null;
  const claims = new SignJWT({ user: name, salt, id: randomUUID() }).setExpirationTime(LOGIN_LIFETIME);
  return claims.setProtectedHeader({ alg: 'HS256' }).sign(secret);
}

/** Whether the request comes from a page of this site. Other sites can make a browser send the cookie. */
export const isOwnOrigin = ({ headers: { origin, host } }: IncomingMessage) =>
  origin === `https://${host}` || origin === `http://${host}`;

/** Returns null if the cookie is missing, forged or expired, or its user is deleted. Throws without a majority. */
export async function loginOf({ headers }: IncomingMessage): Promise<Login | null> {
  const token = /(?:^|; )login=([^;]*)/.exec(headers.cookie ?? '')?.[1] ?? '';
  const claims = (await jwtVerify<Login>(token, secret, { algorithms: ['HS256'] }).catch(() => null))?.payload;
  // The salt tells this account from a later one with the same name.
  return claims && (await node.queries.passwordHash(claims.user))?.startsWith(`${claims.salt}:`) ? claims : null;
}

export const login = express.Router();
login.get('/login', async (req, res) => res.set('Cache-Control', 'no-store').json(await loginOf(req)));
login.post('/{*any}', (req, res, next) => (isOwnOrigin(req) ? next() : res.sendStatus(403)));
login.post('/logout', (_, res) => res.clearCookie('login').redirect(303, '/'));
login.post('/login', express.urlencoded({ limit: '2kb' }), async (req, res) => {
  const { data: form } = Form.safeParse(req.body);
  const token = form ? await logIn(form).catch(console.error) : null;
  const secure = req.headers.origin?.startsWith('https:');
  if (token) res.cookie('login', token, { httpOnly: true, sameSite: 'strict', secure }).redirect(303, '/');
  else res.redirect(303, token === null ? '/?refused' : '/?unavailable');
});
