import type { MessageType } from '@lolraft/proto-kit';
import type { AccessRole } from '@lolraft/raft-core';
import type { PeerCertificate } from 'node:tls';
import type { Call } from '../api/call.js';
import type { Credential } from './credential.js';

/** An answer before its header, which has the revision. */
export interface Answered<T> {
  readonly revision: number;
  readonly answer: T;
}

/** What a call shows of who makes it; looked at only if that matters. */
export interface Caller extends Call {
  /** As the HTTP header of that name. */
  readonly authorization: string | undefined;
  readonly certificate: PeerCertificate | undefined;
  /** Whether the certificate may name a user: as with etcd, not that of callers of the gateway. */
  readonly isCertified: boolean;
  readonly needsLeader: boolean;
}

/** One call, whatever it came by. */
export interface EtcdCall extends Call {
  /** Undefined if it says nothing of who makes it. */
  readonly credential: Credential | undefined;
  /** The token for another node, that is asked in the caller's name; undefined if it says nothing there. */
  readonly passedOn: string | undefined;
  /** Whether it is to end if this node knows no leader. */
  readonly needsLeader: boolean;
  /** Has the caller refused unless it has this role. @throws {RaftError} */
  needs(role: AccessRole): void;
  /** @returns the token that the caller is to show from now on. @throws {EtcdError | RaftError} */
  logIn(name: string, password: string): Promise<string>;
}

export type Handle<Q, A> = (request: Q, call: EtcdCall) => Promise<Answered<A>>;

export interface MethodDescription {
  readonly service: string;
  readonly name: string;
  /** Where the gateway has it, if it does. */
  readonly path: string | undefined;
  readonly request: MessageType<object, object>;
  readonly response: MessageType<object, object>;
  /** Of the messages, without their package. */
  readonly requestName: string;
  readonly responseName: string;
}

/** Who reads a stream. */
export interface EtcdReader {
  /** @returns false if there is no room for more, until `drained` is called. */
  send(response: object): boolean;
  /** Whether to send nothing until `drained` is called, because other streams fill the connection. */
  pauseIfFull?(): boolean;
  /** There is nothing more to say. */
  end(): void;
  fail(error: Error): void;
}

/** What a server does with a stream. */
export interface EtcdConversation {
  receive(request: object): void;
  /** The caller asks nothing more, and still listens. */
  heardAll?(): void;
  drained(): void;
  /** The caller has gone. */
  end(): void;
}

/** A method for messages both ways. */
export interface EtcdStream extends MethodDescription {
  readonly open: (call: EtcdCall, reader: EtcdReader) => EtcdConversation;
}

/** A method that is asked once, and answers once. */
export interface EtcdMethod extends MethodDescription {
  /** That its callers need; undefined: anybody may ask. */
  readonly role: AccessRole | undefined;
  /** @returns the answer without its header. */
  readonly handle: Handle<object, object>;
}
