/** @deprecated Import `@lolraft/node`. */
export * from '@lolraft/node';
