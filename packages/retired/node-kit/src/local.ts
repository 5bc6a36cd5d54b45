/** @deprecated Import `@lolraft/cli/local`. */
export * from '@lolraft/cli/local';

export {
  /** @deprecated Use `integerParser`. */
  integerParser as whole,
} from '@lolraft/cli/local';
