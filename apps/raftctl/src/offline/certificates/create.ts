import { createPrivateKey, type KeyObject, randomBytes, type X509Certificate } from 'node:crypto';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { isIP } from 'node:net';
import path from 'node:path';
import { EXIT, LocalFileError, readPemFile } from '@lolraft/cli';
import { InvalidArgumentError, nodeId } from '@lolraft/raft-core';
import { errorMessage, parseDuration } from '@lolraft/raft-core/internal';
import { renameSync } from '@lolraft/storage-kit/internal';
import { certificatesIn } from '@lolraft/transport-kit/internal';
import type { Call } from '../../command.js';
import { type Issuer, sign, type Subject } from './sign.js';
import { tryHandshake } from './trial-handshake.js';

type CertCall = Call<{ readonly dir: string; readonly validFor: string; readonly host?: readonly string[] }>;

/** Authorities and clients are valid from this much earlier, for machines whose clock is behind. */
const CLOCK_SKEW_MS = 300_000;
const MAX_VALIDITY_MS = 36_500 * 86_400_000;
const MAX_HOSTS = 100;
const HOST_NAME = /^(?=.{1,253}$)(\*\.)?[\w-]{1,63}(\.[\w-]{1,63})*$/;

export async function createAuthority(call: CertCall): Promise<number> {
  const existing = Object.values(filesOf(call, 'ca')).find((file) => existsSync(file));
  if (existing !== undefined)
    throw new InvalidArgumentError(`${existing} exists, and an authority is never overwritten: use another --dir`);
  // The old and the new authority of a cluster are trusted together for a while, so their names differ.
  const subject = { name: `lol authority ${randomBytes(4).toString('hex')}`, ...validity(call, CLOCK_SKEW_MS) };
  return await create(call, 'ca', subject);
}

export async function createNode(call: CertCall, id: string): Promise<number> {
  const name = nodeId(id);
  const previous = previousOf(call, name, 'node')?.subjectAltName ?? '';
  const hosts = call.options.host ?? previous.match(/(?<=DNS:|IP Address:)[^,]+/g) ?? [];
  if (hosts.length === 0 || hosts.length > MAX_HOSTS)
    throw new InvalidArgumentError(
      `--host must give 1 to ${MAX_HOSTS} names or IP addresses at which ${id} is reached`,
    );
  const wrong = hosts.find((host) => (isIP(host) === 0 ? !HOST_NAME.test(host) : /%|:.*\./.test(host)));
  if (wrong !== undefined)
    throw new InvalidArgumentError(`--host takes a name or an IP address without scheme or port, not "${wrong}"`);
  // A node with its own `tlsNodeName` refuses a certificate that has lost that name.
  const ownUri = previous.match(/(?<=URI:)lol:[^,]+/g)?.find((each) => each.split('/').includes(name));
  // Not backdated: a certificate from before the removal of its node is refused.
  const subject = { name, node: { uri: ownUri ?? `lol://node/${name}`, hosts }, ...validity(call, 0) };
  return await create(call, name, subject, issuerOf(call, subject));
}

export async function createClient(call: CertCall, name: string): Promise<number> {
  if (!/^\w[\w.@-]{0,63}$/.test(name))
    throw new InvalidArgumentError('the name of a client has 1 to 64 letters, digits or _, and inside also . - or @');
  previousOf(call, name, 'client');
  const subject = { name, ...validity(call, CLOCK_SKEW_MS) };
  return await create(call, name, subject, issuerOf(call, subject));
}

function filesOf({ options }: CertCall, name: string): { key: string; cert: string } {
  return { key: path.join(options.dir, `${name}.key`), cert: path.join(options.dir, `${name}.pem`) };
}

function validity({ options }: CertCall, backdate: number): Pick<Subject, 'notBefore' | 'notAfter'> {
  // The unit is required: a bare number means milliseconds in other options, and days in other programs.
  const duration = parseDuration(options.validFor, '--valid-for', { needsUnit: true });
  if (!(duration >= 1_000 && duration <= MAX_VALIDITY_MS))
    throw new InvalidArgumentError(`--valid-for must be from 1s to 36500d, not ${options.validFor}`);
  const now = new Date().setMilliseconds(0);
  return { notBefore: new Date(now - backdate), notAfter: new Date(now + duration) };
}

/** The certificate that is being renewed. @throws {InvalidArgumentError} if the file is of another kind. */
function previousOf(call: CertCall, name: string, kind: 'node' | 'client'): X509Certificate | undefined {
  const file = filesOf(call, name).cert;
  const [previous] = existsSync(file) ? certificatesIn(readPemFile(file)) : [];
  if (previous === undefined) return undefined;
  const isNode = previous.subjectAltName?.includes('URI:lol://') === true;
  if (name.toLowerCase() === 'ca' || isNode !== (kind === 'node') || (previous.ca && !isNode))
    throw new InvalidArgumentError(`${file} exists, and is not the certificate of a ${kind}: use another name`);
  return previous;
}

function issuerOf(call: CertCall, { notAfter }: Subject): Issuer {
  const files = filesOf(call, 'ca');
  if (!existsSync(files.key))
    throw new InvalidArgumentError(
      `there is no ${files.key}: give its folder as --dir, or run "raftctl cert create-ca"`,
    );
  const key = readKey(files.key);
  // The file has two authorities while a cluster changes from one to the other.
  const cert = certificatesIn(readPemFile(files.cert)).find((each) => each.ca && each.checkPrivateKey(key));
  if (cert === undefined) throw new InvalidArgumentError(`${files.cert} has no authority with the key ${files.key}`);
  const end = new Date(cert.validTo);
  const advice = `the authority is valid only until ${end.toISOString()}: change it as docs/security.md says`;
  if (end.getTime() <= Date.now()) throw new InvalidArgumentError(advice);
  if (end < notAfter) call.terminal.note(`raftctl: ${advice}`);
  return { cert: cert.toString(), key };
}

function readKey(file: string): KeyObject {
  const pem = readPemFile(file);
  if (pem.includes('ENCRYPTED')) throw new InvalidArgumentError(`${file} cannot be used: it has a passphrase`);
  try {
    return createPrivateKey(pem);
  } catch (error) {
    throw new InvalidArgumentError(`${file} cannot be used: ${errorMessage(error)}`);
  }
}

async function create(call: CertCall, name: string, subject: Subject, issuer?: Issuer): Promise<number> {
  const { cert, key } = await sign(subject, issuer);
  if (issuer) await tryHandshake({ cert, key, ca: readPemFile(filesOf(call, 'ca').cert) }, subject.node !== undefined);
  const files = filesOf(call, name);
  // A running node must never read half a file. An authority is written in place, where `wx` protects an existing one.
  const suffix = issuer ? `.${randomBytes(4).toString('hex')}` : '';
  try {
    mkdirSync(call.options.dir, { recursive: true });
    writeFileSync(files.key + suffix, key, { flag: 'wx', mode: 0o600, flush: true });
    writeFileSync(files.cert + suffix, cert, { flag: 'wx', flush: true });
    if (issuer) for (const file of Object.values(files)) renameSync(file + suffix, file);
  } catch (error) {
    throw new LocalFileError(`cannot write to ${call.options.dir}`, error);
  }
  const expires = subject.notAfter.toISOString();
  call.show(
    () => `wrote ${files.cert} and ${files.key}, valid until ${expires}`,
    () => ({ ...files, expires }),
  );
  return EXIT.ok;
}
