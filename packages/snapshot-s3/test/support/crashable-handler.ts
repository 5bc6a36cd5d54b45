import { NodeHttpHandler } from '@smithy/node-http-handler';

/** A request handler that simulates a crash. Sent requests still arrive, but nothing more is sent or received. */
export function crashableHandler(): { readonly handler: NodeHttpHandler; readonly die: () => void } {
  let isDead = false;
  const check = (): void => {
    if (isDead) throw new Error('this process has ended');
  };
  class CrashableHandler extends NodeHttpHandler {
    override async handle(...args: Parameters<NodeHttpHandler['handle']>): ReturnType<NodeHttpHandler['handle']> {
      check();
      const response = await super.handle(...args);
      check();
      return response;
    }
  }
  return {
    handler: new CrashableHandler(),
    die: () => {
      isDead = true;
    },
  };
}
