import { bytesToJson } from '@lolraft/cli';

export function valueText(bytes: Uint8Array): string {
  const value = bytesToJson(bytes);
  return typeof value === 'string' ? value : `base64 ${value.base64}`;
}
