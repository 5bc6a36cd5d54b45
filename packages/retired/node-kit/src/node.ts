/** @deprecated Import `@lolraft/cli/node`. */
export * from '@lolraft/cli/node';
