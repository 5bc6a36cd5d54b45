import { NodeHttpHandler } from '@smithy/node-http-handler';

/** A request handler that simulates a crash. Sent requests still arrive, but nothing more is sent or received. */
export function crashableHandler(): { readonly handler: NodeHttpHandler; readonly die: () => void } {
  let isDead = false;
  const check = (): void => {
    if (isDead) throw new Error('this process has ended');
  };
  class Deadly extends NodeHttpHandler {
    override async handle(...args: Parameters<NodeHttpHandler['handle']>): ReturnType<NodeHttpHandler['handle']> {
      check();
      const answer = await super.handle(...args);
      check();
      return answer;
    }
  }
  return {
    handler: new Deadly(),
    die: () => {
      isDead = true;
    },
  };
}
