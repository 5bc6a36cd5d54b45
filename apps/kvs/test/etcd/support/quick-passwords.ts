// A preload (node --import) that makes password hashing instant, for tests that log in often but test something else.
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';

type Scrypt = typeof crypto.scrypt;

const { scrypt } = crypto;
crypto.scrypt = ((password, salt, length, cost, done) => {
  scrypt(password, salt, length, { ...cost, N: 2 }, done);
}) as Scrypt;
syncBuiltinESMExports();
