import type { AccessRole, AnyRequest, GroupId } from '@lolraft/raft-core';
import { roleOf } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { readFileSync } from 'node:fs';
import {
  encodeClientFrame,
  encodeHello,
  encodeHelloReply,
  encodeServerFrame,
  type FrameClass,
  type FrameType,
  FrameWriter,
} from '../src/index.js';

const page = readFileSync(new URL('../../../../docs/reference/protocol.md', import.meta.url), 'utf8');
const text = (value: string): Uint8Array => new TextEncoder().encode(value);

function frame(type: FrameType, cls: FrameClass, bytes: Uint8Array): string {
  const writer = new FrameWriter();
  writer.offer(type, cls, bytes);
  return Buffer.from(writer.nextFrame() ?? []).toString('hex');
}

describe('docs/reference/protocol.md', () => {
  const call = {
    type: 'call' as const,
    id: 1,
    timeout: 5000,
    traceparent: undefined,
    credential: undefined,
    request: {
      type: 'write' as const,
      group: 'main' as GroupId,
      session: 0,
      sequence: 0,
      window: 0,
      payload: text('hi'),
    },
  };
  const reply = { type: 'reply' as const, id: 1, response: { type: 'write' as const, index: 300, value: text('ok') } };
  const examples: Record<string, string> = {
    hello: frame('hello', 'control', encodeHello({ type: 'client', protocolMin: 1, protocolMax: 1 })),
    'hello-reply': frame('helloReply', 'control', encodeHelloReply({ type: 'client', protocol: 1 })),
    call: frame('client', 'service', encodeClientFrame([call])),
    reply: frame('server', 'service', encodeServerFrame([reply])),
  };

  it('has these examples and no others', () => {
    const shown = [...page.matchAll(/```hex (\S+)\n([^`]*)```/g)].map(([, name, hex]) => [
      name,
      hex?.replaceAll(/\s/g, ''),
    ]);
    expect(Object.fromEntries(shown)).to.deep.equal(examples);
  });

  it('names every request, with the role that it needs', () => {
    const request = (type: string, more: object = {}) => ({ type, settings: new Map(), ...more }) as never;
    // The compiler checks that no request type is missing.
    const roles: Record<AnyRequest['type'], AccessRole | 'method' | 'admin; read to list'> = {
      write: roleOf(request('write')),
      session: roleOf(request('session')),
      query: roleOf(request('query')),
      status: roleOf(request('status')),
      watchStatus: roleOf(request('watchStatus')),
      changeMembership: roleOf(request('changeMembership')),
      transferLeadership: roleOf(request('transferLeadership')),
      tune: `${roleOf(request('tune', { settings: new Map([['a', 1]]) }))}; ${roleOf(request('tune'))} to list` as never,
      raiseClusterVersion: roleOf(request('raiseClusterVersion')),
      takeSnapshot: roleOf(request('takeSnapshot')),
      readSnapshot: roleOf(request('readSnapshot')),
      invoke: 'method',
      invokeStream: 'method',
      invokeDuplex: 'method',
    };
    const expected = Object.entries(roles).map(([type, role]) => [
      type.replace(/[A-Z]/g, (c) => `_${c.toLowerCase()}`),
      role,
    ]);
    const section = page.split('\n### Requests\n')[1]?.split('\n### ')[0] ?? '';
    const rows = [...section.matchAll(/^\| (`\w+`(?:, `\w+`)*) \|.*\| ([^|]+) \|$/gm)].flatMap(
      ([, names = '', role = '']) =>
        names
          .split(', ')
          .map((name) => [name.replaceAll('`', ''), role.replaceAll('`', '').replace(/^the method.s$/, 'method')]),
    );
    expect(rows).to.deep.equal(expected);
    const proto = readFileSync(new URL('../../proto/lol/v1/service.proto', import.meta.url), 'utf8');
    for (const [name] of rows) {
      const message = new RegExp(`(\\w+Request) ${name} =`).exec(proto)?.[1];
      expect(proto, `what ${name} does`).to.match(new RegExp(`^// .+\\nmessage ${message} `, 'm'));
    }
  });
});
