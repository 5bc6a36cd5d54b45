import path from 'node:path';
import process from 'node:process';
import type { Command } from 'commander';

const ID = 'n1';
/** The default endpoint of the client commands. */
const ADDRESS = 'ws://127.0.0.1:7001';
/** Avoids `data/n1`, which may belong to a cluster member. */
const DATA_DIR = path.join('data', 'development');

/**
 * Makes `serve` run a single durable node if it gets no settings from flags or the environment. If it gets any,
 * missing settings are errors, so that a node meant for a cluster never bootstraps its own.
 */
export function serveWithoutSettings(serve: Command): Command {
  return serve
    .addHelpText(
      'after',
      `\nWithout any setting, this starts a single node for development at ${ADDRESS}, with its data in ${DATA_DIR}.\n`,
    )
    .hook('preAction', () => {
      if (Object.keys(serve.opts()).length > 0) return;
      serve.setOptionValue('id', ID);
      serve.setOptionValue('members', `${ID}=${ADDRESS}`);
      serve.setOptionValue('dataDir', DATA_DIR);
      process.stderr.write(`kvs: one node for development at ${ADDRESS}; its data is in ${path.resolve(DATA_DIR)}\n`);
    });
}
