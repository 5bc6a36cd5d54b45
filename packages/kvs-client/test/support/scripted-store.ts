import type {
  CallOptions,
  ClientConnection,
  ClientTransport,
  NodeStatus,
  ReadLevel,
  ServiceRequest,
  ServiceResponse,
} from '@lolraft/raft-core';
import type { Command, Query, Result } from '../../src/index.js';
import { decodeCommand } from '../../src/codec/command-codec.js';
import { decodeQuery } from '../../src/codec/query-codec.js';
import { encodeResponse } from '../../src/codec/response-codec.js';
import type { Failure } from '../../src/model/responses.js';

export interface ReceivedCall {
  readonly request: Command | Query;
  readonly level: ReadLevel | undefined;
  readonly timeout: number | undefined;
}

type ScriptedResponse = { readonly revision?: number; readonly index?: number; readonly result: Result | Failure };

/** A fake leader that returns scripted responses, and records the requests. */
export class ScriptedStore implements ClientTransport {
  readonly calls: ReceivedCall[] = [];
  respond: (call: ReceivedCall) => ScriptedResponse = () => {
    throw new Error('no scripted response');
  };

  async connect(): Promise<ClientConnection> {
    let markClosed = () => {};
    const closed = new Promise<void>((resolve) => (markClosed = resolve));
    return {
      closed,
      call: (request, options) => this.#call(request, options),
      stream: () => {
        throw new Error('no stream here');
      },
      close: async () => markClosed(),
    };
  }

  async #call(request: ServiceRequest, options: CallOptions = {}): Promise<ServiceResponse> {
    if (request.type === 'status') {
      const membership = { index: 0, committed: true, joint: false, members: [], catchingUp: [] };
      const status = { role: 'leader', term: 1, clusterId: '', membership, peers: [] } as unknown as NodeStatus;
      return { type: 'status', status };
    }
    if (request.type === 'session') return { type: 'session', session: 1, index: 1, ttl: 60_000, window: 4_096 };
    if (request.type !== 'write' && request.type !== 'query') throw new Error(`unsupported request: ${request.type}`);
    const call: ReceivedCall = {
      request: request.type === 'write' ? decodeCommand(request.payload) : decodeQuery(request.payload),
      level: request.type === 'query' ? request.level : undefined,
      timeout: options.timeout,
    };
    this.calls.push(call);
    const { revision = 7, index = 70, result } = this.respond(call);
    return { type: request.type, index, value: encodeResponse({ revision, result }) };
  }
}
