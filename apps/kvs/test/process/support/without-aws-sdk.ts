// A preload (node --import) that makes loading the AWS SDK fail, both from a module and from a bundle.
import Module, { register } from 'node:module';

const HOOKS = `export function resolve(specifier, context, next) {
  if (/^@(aws-sdk|smithy)\\//.test(specifier)) throw new Error('the AWS SDK is asked for');
  return next(specifier, context);
}`;

register(`data:text/javascript,${encodeURIComponent(HOOKS)}`);

const loader = Module as unknown as { _load: (request: string, ...rest: readonly unknown[]) => unknown };
const { _load: load } = loader;
loader._load = (request, ...rest) => {
  if (/^@(aws-sdk|smithy)\//.test(request)) throw new Error('the AWS SDK is asked for');
  return load(request, ...rest);
};
