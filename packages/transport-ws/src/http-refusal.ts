import { STATUS_CODES } from 'node:http';

/** The last HTTP response on a socket that Node's server no longer serves: a status and a line of text. */
export function httpRefusal(status: number, message: string): string {
  const body = `${message}\n`;
  return (
    `HTTP/1.1 ${String(status)} ${STATUS_CODES[status] ?? ''}\r\nConnection: close\r\nContent-Type: text/plain\r\n` +
    `Content-Length: ${String(Buffer.byteLength(body))}\r\n\r\n${body}`
  );
}
