/** The URL of the folder with this package's .proto files, for loading them at runtime. */
export const PROTO_FOLDER = new URL(/* @vite-ignore */ '../../../proto/', import.meta.url);
