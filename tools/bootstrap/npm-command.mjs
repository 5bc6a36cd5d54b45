import path from 'node:path';

/**
 * The program and the arguments that run npm without a shell. On Windows, `npm` is a batch file, and its shell would
 * split an argument at a space.
 * @param {readonly string[]} args
 * @param {Pick<NodeJS.Process, 'platform' | 'env' | 'execPath'>} host
 * @returns {[file: string, args: string[]]}
 */
export function npmCommand(args, { platform, env, execPath } = process) {
  if (platform !== 'win32') return ['npm', [...args]];
  // Other package managers set this variable too.
  const script = env.npm_execpath?.endsWith('npm-cli.js')
    ? env.npm_execpath
    : path.win32.join(execPath, '../node_modules/npm/bin/npm-cli.js');
  return [execPath, [script, ...args]];
}
