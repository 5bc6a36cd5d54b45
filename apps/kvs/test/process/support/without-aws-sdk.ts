// A preload (node --import) that makes loading the AWS SDK fail, both from a module and from a bundle.
import { registerHooks } from 'node:module';

registerHooks({
  resolve(specifier, context, next) {
    if (/^@(aws-sdk|smithy)\//.test(specifier)) throw new Error('the AWS SDK is asked for');
    return next(specifier, context);
  },
});
