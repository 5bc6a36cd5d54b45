import { getKey, type KeyValue, type RangeRequest } from '@lolraft/kvs-client';
import { decodeResponse, encodeQuery } from '@lolraft/kvs-client/internal';
import {
  type ClientConnection,
  type ClientTransport,
  groupId,
  ProtocolError,
  type ReadLevel,
  UnavailableError,
} from '@lolraft/raft-core';

const CONNECT_TIMEOUT = 1_000;

/** Reads from one specific node, leader or not. */
export class NodeReader {
  readonly #transport: ClientTransport;
  readonly #address: string;
  #connection: ClientConnection | undefined;

  constructor(transport: ClientTransport, address: string) {
    this.#transport = transport;
    this.#address = address;
  }

  /**
   * @param group The group that owns the key.
   * @throws {RaftError}
   */
  async get(
    group: string,
    key: string,
    level: ReadLevel,
    timeout: number,
  ): Promise<{ readonly index: number; readonly found: KeyValue | undefined }> {
    const { index, kvs } = await this.range(group, getKey(key), level, timeout);
    return { index, found: kvs[0] };
  }

  /** Reads one page of a key range. @throws {RaftError} */
  async range(
    group: string,
    range: RangeRequest,
    level: ReadLevel,
    timeout: number,
  ): Promise<{ readonly index: number; readonly kvs: readonly KeyValue[]; readonly more: boolean }> {
    const connection = (this.#connection ??= await this.#connect());
    try {
      const payload = encodeQuery(range);
      const response = await connection.call({ type: 'query', group: groupId(group), level, payload }, { timeout });
      if (response.type !== 'query') throw new ProtocolError(`a query got a response of type ${response.type}`);
      const { result } = decodeResponse(response.value);
      if (result.type !== 'range') throw new ProtocolError(`a range got a response of type ${result.type}`);
      return { index: response.index, kvs: result.kvs, more: result.more };
    } catch (error) {
      if (error instanceof UnavailableError) await this.close();
      throw error;
    }
  }

  async #connect(): Promise<ClientConnection> {
    const connection = await this.#transport.connect(this.#address, { signal: AbortSignal.timeout(CONNECT_TIMEOUT) });
    void connection.closed.then(() => {
      if (this.#connection === connection) this.#connection = undefined;
    });
    return connection;
  }

  async close(): Promise<void> {
    const connection = this.#connection;
    this.#connection = undefined;
    await connection?.close();
  }
}
