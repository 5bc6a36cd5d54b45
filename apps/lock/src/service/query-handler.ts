import type { proto } from '@lolraft/lock-client';
import { sessionHex } from '@lolraft/lock-client/internal';
import type { MethodContext } from '@lolraft/raft-core';
import {
  type QueryResponse,
  decodeQueryResponse,
  encodeQuery,
  type Query,
  type Token,
  upgradedQuotas,
} from '../machine/index.js';
import type { Commands } from './commands.js';
import type { LockGroup } from './lock-group.js';
import { limitOf, namespaceOf } from './messages/requests.js';
import { description, objectState, sessionState } from './messages/states.js';

type ResponseTo<Q extends Query> = Extract<QueryResponse, { type: Q['type'] extends 'check' ? 'checked' : Q['type'] }>;

/** Handles the read-only methods. They are linearizable, and any node that knows the leader serves them. */
export class QueryHandler {
  readonly #group: LockGroup;
  readonly #commands: Pick<Commands, 'isUpgradeDue'>;

  constructor(group: LockGroup, commands: Pick<Commands, 'isUpgradeDue'>) {
    this.#commands = commands;
    this.#group = group;
  }

  async #read<Q extends Query>(query: Q, context: MethodContext): Promise<ResponseTo<Q>> {
    const { value } = await this.#group.read(encodeQuery(query), {
      signal: context.signal,
      timeout: context.remaining,
    });
    return decodeQueryResponse(value) as ResponseTo<Q>;
  }

  async check(request: proto.CheckRequest, context: MethodContext): Promise<proto.CheckResponse.$Properties> {
    const { name, token } = request;
    const namespace = namespaceOf(request.namespace);
    const response = await this.#read({ type: 'check', namespace, name, token: token as Token }, context);
    return { current: response.isCurrent, newest: response.newest };
  }

  async describe(request: proto.DescribeRequest, context: MethodContext): Promise<proto.DescribeResponse.$Properties> {
    const { name, limit } = request;
    const namespace = namespaceOf(request.namespace);
    return description(await this.#read({ type: 'object', namespace, name, limit: limitOf(limit) }, context));
  }

  async listObjects(
    request: proto.ListObjectsRequest,
    context: MethodContext,
  ): Promise<proto.ListObjectsResponse.$Properties> {
    const { after, limit } = request;
    const namespace = namespaceOf(request.namespace);
    const response = await this.#read({ type: 'objects', namespace, after, limit: limitOf(limit) }, context);
    return { objects: response.objects.map(objectState), more: response.more };
  }

  async listSessions(
    request: proto.ListSessionsRequest,
    context: MethodContext,
  ): Promise<proto.ListSessionsResponse.$Properties> {
    const after = request.after.length === 0 ? '' : sessionHex(request.after);
    const namespace = namespaceOf(request.namespace);
    const response = await this.#read({ type: 'sessions', namespace, after, limit: limitOf(request.limit) }, context);
    return { sessions: response.sessions.map(sessionState), more: response.more };
  }

  async namespace(
    request: proto.NamespaceRequest,
    context: MethodContext,
  ): Promise<proto.NamespaceResponse.$Properties> {
    // A caller that changes one quota writes the others back, after the upgrade.
    const isUpgradeDue = this.#commands.isUpgradeDue();
    const response = await this.#read({ type: 'namespace', namespace: namespaceOf(request.namespace) }, context);
    const { quotas, isOwn: own, sessions, objects, waiters, requests } = response;
    return { quotas: isUpgradeDue ? upgradedQuotas(quotas) : quotas, own, sessions, objects, waiters, requests };
  }
}
