import {
  status,
  type sendUnaryData,
  type Server,
  type ServerUnaryCall,
  type ServerWritableStream,
} from '@grpc/grpc-js';
import {
  GroupNotFoundError,
  groupId,
  InvalidArgumentError,
  type GroupId,
  type TransportHandlers,
} from '@lolraft/raft-core';
import { ServedCall } from '@lolraft/transport-kit/internal';
import { RAFT } from '../methods.js';
import { callOf } from './caller.js';

type Serving = 'SERVING' | 'NOT_SERVING' | 'SERVICE_UNKNOWN';
interface HealthRequest {
  readonly service: string;
}
interface HealthResponse {
  readonly status: Serving;
}
type Check = ServerUnaryCall<HealthRequest, HealthResponse>;
type Watch = ServerWritableStream<HealthRequest, HealthResponse>;

/** The polling interval of a watch. */
const POLL_MS = 1000;

/** The target of a check: the node, one of its groups, or undefined for an unknown name. */
type Subject = 'node' | { readonly group: GroupId } | undefined;

/**
 * The standard health service, `grpc.health.v1`. The names "", "lol.v1.Raft" and those of the app's services refer to
 * the node, which is serving until it closes. "lol.v1.Raft/<group>" refers to one group, which is serving while it
 * runs on this node, even without a leader.
 */
export class Health {
  readonly #handlers: TransportHandlers;
  readonly #watches = new Set<Watch>();
  #closing = false;

  constructor(handlers: TransportHandlers) {
    this.#handlers = handlers;
  }

  async addTo(server: Server, admit: (peer: string) => void): Promise<void> {
    // The package is imported late, because it reads a file as it loads, and only a listener needs it.
    const { service } = await import('grpc-health-check');
    server.addService(service, {
      check: (call: Check, callback: sendUnaryData<HealthResponse>) => {
        admit(call.getPeer());
        void this.#check(call, callback);
      },
      watch: (call: Watch) => {
        admit(call.getPeer());
        void this.#watch(call);
      },
    });
  }

  #subject(name: string): Subject {
    return this.#handlers.services?.some((service) => service.name === name) === true ? 'node' : subjectOf(name);
  }

  /** Notifies watchers and ends their streams, so that they keep no connection open. */
  close(): void {
    this.#closing = true;
    for (const call of this.#watches) {
      call.write({ status: 'NOT_SERVING' });
      call.end();
    }
    this.#watches.clear();
  }

  async #check(call: Check, callback: sendUnaryData<HealthResponse>): Promise<void> {
    const serving = await this.#statusOf(call, this.#subject(call.request.service));
    if (serving === 'SERVICE_UNKNOWN')
      callback({ code: status.NOT_FOUND, details: `there is no ${call.request.service} here` });
    else callback(null, { status: serving });
  }

  async #statusOf(call: Check | Watch, subject: Subject): Promise<Serving> {
    if (subject === undefined) return 'SERVICE_UNKNOWN';
    if (this.#closing) return 'NOT_SERVING';
    if (subject === 'node') return 'SERVING';
    const request = { type: 'status', group: subject.group } as const;
    try {
      const response = await this.#handlers.onCall(request, new ServedCall(callOf(call, request), performance.now()));
      return response.type === 'status' && response.status.failure === undefined ? 'SERVING' : 'NOT_SERVING';
    } catch (error) {
      return error instanceof GroupNotFoundError ? 'SERVICE_UNKNOWN' : 'NOT_SERVING';
    }
  }

  async #watch(call: Watch): Promise<void> {
    const subject = this.#subject(call.request.service);
    this.#watches.add(call);
    let wake: (() => void) | undefined;
    call.once('cancelled', () => {
      this.#watches.delete(call);
      wake?.();
    });
    let last: Serving | undefined;
    for (;;) {
      const serving = await this.#statusOf(call, subject);
      if (!this.#watches.has(call)) return;
      if (serving !== last) call.write({ status: serving });
      last = serving;
      await new Promise<void>((resolve) => {
        wake = resolve;
        // The watcher's connection already keeps the process alive.
        setTimeout(resolve, POLL_MS).unref();
      });
    }
  }
}

function subjectOf(name: string): Subject {
  if (name === '' || name === RAFT) return 'node';
  if (!name.startsWith(`${RAFT}/`)) return undefined;
  try {
    return { group: groupId(name.slice(RAFT.length + 1)) };
  } catch (error) {
    if (error instanceof InvalidArgumentError) return undefined;
    throw error;
  }
}
