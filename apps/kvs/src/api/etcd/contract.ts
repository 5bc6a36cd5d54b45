import type { MessageType } from '@lolraft/proto-kit';
import type { AccessRole } from '@lolraft/raft-core';
import type { PeerCertificate } from 'node:tls';
import type { Call } from '../call.js';
import type { Credential } from './auth/credential.js';

/** A response without its header, and the revision for that header. */
export interface MethodResult<T> {
  readonly revision: number;
  readonly body: T;
}

/** The credentials of a call. They are read only if needed. */
export interface Caller extends Call {
  /** The value of the HTTP header `authorization`. */
  readonly authorization: string | undefined;
  readonly certificate: PeerCertificate | undefined;
  /** Whether the certificate may name a user. As in etcd, this is false for callers of the gateway. */
  readonly isCertified: boolean;
  readonly needsLeader: boolean;
}

/** One call, over any transport. */
export interface EtcdCall extends Call {
  /** Undefined if the call does not identify its caller. */
  readonly credential: Credential | undefined;
  /** The token for requests that are forwarded to another node; undefined if it would mean nothing there. */
  readonly forwardedToken: string | undefined;
  /** Whether the call has come as JSON, and not by gRPC. */
  readonly usesGateway: boolean;
  /** Whether the call fails if this node knows no leader. */
  readonly needsLeader: boolean;
  /** @throws {RaftError} unless the caller has this role. */
  requireRole(role: AccessRole): void;
  /** @returns the token for the caller's later calls. @throws {EtcdError | RaftError} */
  logIn(name: string, password: string): Promise<string>;
}

export type Handler<Q, A> = (request: Q, call: EtcdCall) => Promise<MethodResult<A>>;

export interface MethodDescription {
  readonly service: string;
  readonly name: string;
  /** The path in the JSON gateway, if the method has one. */
  readonly path: string | undefined;
  readonly request: MessageType<object, object>;
  readonly response: MessageType<object, object>;
  /** The message names, without their package. */
  readonly requestName: string;
  readonly responseName: string;
}

/** Sends the responses of a stream to the client. */
export interface EtcdSink {
  /** @returns false for backpressure, until `drained` is called. */
  send(response: object): boolean;
  /** Whether to send nothing until `drained` is called, because other streams fill the connection. */
  pauseIfFull?(): boolean;
  /** Ends the stream without an error. */
  end(): void;
  fail(error: Error): void;
}

/** The server's handler of one stream. */
export interface EtcdStreamHandler {
  receive(request: object): void;
  /** The client has half-closed the stream: it sends no more requests, but still reads. */
  inputEnded?(): void;
  drained(): void;
  /** The caller has gone. */
  end(): void;
}

/** A streaming method. */
export interface EtcdStream extends MethodDescription {
  readonly open: (call: EtcdCall, sink: EtcdSink) => EtcdStreamHandler;
}

/** A unary method. */
export interface EtcdMethod extends MethodDescription {
  /** The role that callers need; undefined if the method is open to all, or checks its callers itself. */
  readonly role: AccessRole | undefined;
  /** @returns the response without its header. */
  readonly handle: Handler<object, object>;
}
