import { InvalidArgumentError, ProtocolError } from '../../model/errors.js';
import type { ClientConnection, CallOptions } from '../../ports/transport.js';

/** The service of a node that waits for the manual bootstrap. A node that has a cluster does not have it. */
export const INIT_SERVICE = 'lol.bootstrap.v1.Bootstrap';

/** The cluster id in the handshakes of a waiting node. */
export const NO_CLUSTER = '0'.repeat(32);

/** A waiting node's description of itself. On the wire it is JSON in UTF-8. */
export interface WaitingNode {
  readonly id: string;
  readonly store: string;
  /** The name of the cluster in the node's options; empty without one. */
  readonly name: string;
  /** The group by which the node finds its cluster. */
  readonly group: string;
  /** The ids of the initial members in the node's options, sorted. */
  readonly members: readonly string[];
  /** The digest of the backup that the node would begin with; empty without one. */
  readonly restored: string;
  /** The id that the cluster must have, if the node's options name one. */
  readonly clusterId?: string | undefined;
  /** The address at which the node has just reached the calling member. */
  readonly callerAddress?: string | undefined;
  /** Whether the node's cluster can begin with a backup that a client sends. */
  readonly acceptsBackup?: boolean | undefined;
  /** Whether options for the restore may come before a backup that a client sends. */
  readonly acceptsRequest?: boolean | undefined;
  /** Whether the node has an archive, which `CheckArchive` reads. */
  readonly hasArchive?: boolean | undefined;
  /** The highest cluster version that the node's build supports. Absent: the floor. */
  readonly maxVersion?: number | undefined;
  /** When the node's certificate became valid, in milliseconds since 1970. */
  readonly certificateDate?: number | undefined;
  /** The method that the node is running: `Init` or `Restore`. */
  readonly running?: string | undefined;
  /** The cluster to which an interrupted bootstrap has bound the node's storage. */
  readonly boundTo?: string | undefined;
}

export function encodeWaitingNode(node: WaitingNode): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(node));
}

const isText = (value: unknown): value is string => typeof value === 'string';

/** @throws {ProtocolError} */
function decodeWaitingNode(bytes: Uint8Array): WaitingNode {
  try {
    const fields = JSON.parse(new TextDecoder().decode(bytes)) as Record<string, unknown>;
    const { id, store, name, group, members, restored, clusterId, callerAddress, running, boundTo } = fields;
    if (isText(id) && isText(store) && isText(name) && isText(group) && isText(restored) && Array.isArray(members))
      return {
        id,
        store,
        name,
        group,
        members: members.map(String),
        restored,
        ...(isText(clusterId) && { clusterId }),
        ...(isText(callerAddress) && { callerAddress }),
        ...(fields['acceptsBackup'] === true && { acceptsBackup: true }),
        ...(fields['acceptsRequest'] === true && { acceptsRequest: true }),
        ...(fields['hasArchive'] === true && { hasArchive: true }),
        ...(Number.isSafeInteger(fields['maxVersion']) && { maxVersion: Number(fields['maxVersion']) }),
        ...(Number.isSafeInteger(fields['certificateDate']) && { certificateDate: Number(fields['certificateDate']) }),
        ...(isText(running) && { running }),
        ...(isText(boundTo) && { boundTo }),
      };
  } catch (error) {
    if (!(error instanceof SyntaxError || error instanceof TypeError)) throw error;
  }
  throw new ProtocolError('a node that waits for its bootstrap gave a description that cannot be read');
}

async function invoke(
  connection: ClientConnection,
  method: string,
  options: CallOptions,
  text = '',
): Promise<Uint8Array> {
  const request = { type: 'invoke', service: INIT_SERVICE, method, payload: new TextEncoder().encode(text) } as const;
  const response = await connection.call(request, options);
  if (response.type !== 'invoke') throw new ProtocolError(`unexpected response to ${method}`);
  return response.value;
}

/**
 * @param caller The id of a member that the node must be able to reach.
 * @param space The bytes that the node must have free. Only for a node with `acceptsBackup`.
 * @throws {MethodNotFoundError} if the node does not wait for its bootstrap.
 */
export async function describeWaitingNode(
  connection: ClientConnection,
  options: CallOptions,
  caller?: string,
  space = 0,
): Promise<WaitingNode> {
  return decodeWaitingNode(await invoke(connection, 'Describe', options, space > 0 ? `${caller} ${space}` : caller));
}

/** What the operator allows a request that creates an empty cluster. */
export interface InitRequest {
  /** Whether a member whose archive cannot be read counts as one whose archive has no backup. */
  readonly skipsUnreadableArchive?: boolean | undefined;
  /** The highest cluster version with which the cluster may begin. */
  readonly maxVersion?: number | undefined;
}

const SKIP_UNREADABLE_ARCHIVE = 'skip-unreadable-archive';
const MAX_VERSION = 'max-version';

/** Encodes the request for the wire, like the query of a URL. */
function encodeInitRequest({ skipsUnreadableArchive, maxVersion }: InitRequest): string {
  const fields = [
    skipsUnreadableArchive === true ? SKIP_UNREADABLE_ARCHIVE : '',
    maxVersion ? `${MAX_VERSION}=${maxVersion}` : '',
  ];
  return fields.filter((field) => field !== '').join('&');
}

export function decodeInitRequest(bytes: Uint8Array): InitRequest {
  const fields = new TextDecoder().decode(bytes).split('&');
  const maxVersion = Number(fields.find((field) => field.startsWith(`${MAX_VERSION}=`))?.split('=')[1]);
  return {
    skipsUnreadableArchive: fields.includes(SKIP_UNREADABLE_ARCHIVE),
    ...(Number.isSafeInteger(maxVersion) && { maxVersion }),
  };
}

/**
 * Resolves if the archive of a waiting node allows an empty cluster. Only for a node with `hasArchive`.
 * @throws {RaftError} that says what the archive has, or why it cannot be read.
 */
export async function requestArchiveCheck(
  connection: ClientConnection,
  options: CallOptions,
  request: InitRequest,
): Promise<void> {
  await invoke(connection, 'CheckArchive', options, encodeInitRequest(request));
}

/**
 * Makes a waiting node write the bootstrap record, and returns the id of the new cluster.
 * @throws {MethodNotFoundError} if the node does not wait for its bootstrap.
 * @throws {RaftError} that names the member that is not ready. Nothing was done then.
 */
export async function requestInit(
  connection: ClientConnection,
  options: CallOptions,
  request: InitRequest = {},
): Promise<string> {
  return new TextDecoder().decode(await invoke(connection, 'Init', options, encodeInitRequest(request)));
}

/** The last response to `Restore`. On the wire it is a line for each field and warning, in UTF-8. */
export interface RestoreResult {
  readonly clusterId: string;
  /** The index of the snapshot with which the cluster begins. */
  readonly index: number;
  readonly warnings: readonly string[];
}

export function encodeRestoreResult({ clusterId, index, warnings }: RestoreResult): Uint8Array {
  return new TextEncoder().encode([clusterId, index, ...warnings].join('\n'));
}

/** Decodes a response to `Restore`. Undefined for the first one, which is empty. */
export function decodeRestoreResult(bytes: Uint8Array): RestoreResult | undefined {
  const [clusterId = '', index, ...warnings] = new TextDecoder().decode(bytes).split('\n');
  return index === undefined ? undefined : { clusterId, index: Number(index), warnings };
}

const MESSAGE_BYTES = 64 * 1024;

/**
 * Like `requestInit`, for a cluster that begins with a backup.
 * @param backup Read only after an empty response has said that all members are ready. Until then, a retry is possible.
 */
export async function requestRestore(
  connection: ClientConnection,
  options: CallOptions,
  backup: AsyncIterable<Uint8Array>,
): Promise<RestoreResult> {
  if (connection.duplex === undefined) throw new InvalidArgumentError('this transport cannot send a backup');
  let setReady: (isReady: boolean) => void = () => undefined;
  const ready = new Promise<boolean>((resolve) => (setReady = resolve));
  async function* messages(): AsyncGenerator<Uint8Array, void, undefined> {
    if (!(await ready)) return;
    for await (const chunk of backup)
      for (let at = 0; at < chunk.length; at += MESSAGE_BYTES) yield chunk.subarray(at, at + MESSAGE_BYTES);
  }
  const request = { type: 'invokeDuplex', service: INIT_SERVICE, method: 'Restore' } as const;
  try {
    for await (const { bytes } of connection.duplex(request, messages(), options)) {
      const result = decodeRestoreResult(bytes);
      if (result !== undefined) return result;
      setReady(true);
    }
    throw new ProtocolError('unexpected response to Restore');
  } finally {
    setReady(false);
  }
}
