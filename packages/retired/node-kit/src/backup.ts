/** @deprecated Import `@lolraft/cli/backup`. */
export * from '@lolraft/cli/backup';
