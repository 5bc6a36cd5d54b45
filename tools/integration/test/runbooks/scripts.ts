import { type Block, read } from '../support/pages/pages.js';
import { commandsIn } from '../support/pages/shell-commands.js';

/** The shell functions that all scripts need. */
export const MACHINES = read('tools/integration/test/runbooks/machines.sh');

export interface PracticeNode {
  readonly id: string;
  readonly port: number;
}

/** The nodes that a page's examples stand for: 4 is for `n4` and `10.0.0.4`, and 0 for a port of one's own computer. */
export type Roles = Readonly<Record<number, PracticeNode>>;

const STAND_INS = ['systemctl', 'scp', 'ssh', 'chown'];
const PROGRAMS = new Set([...STAND_INS, ...'raftctl kvs lock cat chmod cp df export mkdir mv rm sleep'.split(' ')]);

const EXAMPLES =
  /root@10\.0\.0\.\d+:\/etc\/kvs|\b(?:10\.0\.0\.\d+|127\.0\.0\.1):7001\b|(?<=--host )10\.0\.0\.\d+|\bn\d+\b/g;
/** An address, a URL, or a path that leaves the working folder. */
const OUTSIDE = /\d+\.\d+\.\d+|:\d|:\/|@|(?:^|[\s='"<>])[/~]|\.\.|\$(?!RAFTCTL_ENDPOINTS\b)|`/;
/** The folder that all machines share. */
export const ARCHIVE = '/mnt/backups/shop';
const MACHINE_PATHS = /\/etc\/kvs|\/var\/lib\/kvs/g;

/** @throws if the text could reach anything but the practice cluster, once its examples are replaced. */
function checkConfined({ language }: Block, text: string, isOnMachine: boolean): void {
  const rest = text.replaceAll(EXAMPLES, 'EXAMPLE').replaceAll('wss://EXAMPLE', 'EXAMPLE');
  const outside = OUTSIDE.exec(isOnMachine ? rest.replaceAll(MACHINE_PATHS, 'EXAMPLE') : rest)?.[0];
  const programs = language === 'sh' ? commandsIn(text).map(([program = '']) => program) : [];
  const unknown = outside ?? programs.find((program) => !PROGRAMS.has(program));
  if (unknown !== undefined) throw new Error(`nothing stands in for "${unknown}" in:\n${text}`);
}

/** Translates a block for `shop` as "Your cluster" on the first page says. Each kind translates it further. */
function forKvs(block: Block): Block {
  const text = block.text.replaceAll(/\bshop\b/g, 'kvs').replace(/^NODE_ID=/m, 'KVS_ID=');
  if (block.language !== 'ts options') return { ...block, text };
  const [, header, name, literal] = /^\/\/ ([^\n]+)\n(\w+): (.+),\n$/s.exec(text) ?? [];
  if (name === undefined || literal === undefined) throw new Error(`nothing stands in for the options in:\n${text}`);
  const members = [...literal.matchAll(/(\w+): '(.+)',/g)].map(([, id, address]) => `${id}=${address}`);
  const [, field, inner] = /^\{ (\w+): '([^']+)' \}$/.exec(literal) ?? [];
  const [key, value] =
    name === 'members'
      ? [name, members.join(',')]
      : [field === undefined ? name : `${name}_${field}`, inner ?? literal.slice(1, -1)];
  return { ...block, language: 'ini', text: `# ${header}\nKVS_${key.toUpperCase()}=${value}\n` };
}

/**
 * Turns a block of a page into a script for the practice cluster. A first line `# on n1` or `# on each node` chooses
 * the machines. A block of settings is appended to their files, where the last value wins.
 */
export function scriptOf(step: Block, roles: Roles, all: readonly PracticeNode[]): string {
  // All programs of the practice cluster run in one folder.
  const block = forKvs({ ...step, text: step.text.replaceAll(ARCHIVE, 'backups') });
  const nodeOf = (example: string): PracticeNode => {
    const node = roles[Number(/(?:^n|10\.0\.0\.)(\d+)/.exec(example)?.[1] ?? 0)];
    if (node === undefined) throw new Error(`no node stands for ${example} in:\n${block.text}`);
    return node;
  };
  const [header = '', where] = /^# on (n\d+|each node).*\n/.exec(block.text) ?? [];
  const printed = block.text.slice(header.length);
  checkConfined(block, printed, where !== undefined);
  const text = printed
    .replaceAll(EXAMPLES, (example) => {
      const { id, port } = nodeOf(example);
      if (example.startsWith('n')) return id;
      if (example.startsWith('root@')) return `"$CLUSTER"/${id}`;
      return example.includes(':') ? `127.0.0.1:${port}` : '127.0.0.1';
    })
    .replaceAll(/^(.*\S) +# exits with (\d)$/gm, 'code=0; $1 || code=$?; [ $code = $2 ]');
  if (where === undefined) return text;
  const commands = block.language === 'ini' ? `cat >> /etc/kvs/kvs.env <<'END'\n${text}END\n` : text;
  const on = ({ id }: PracticeNode): string =>
    `MACHINE=${id}\n${commands}unset MACHINE\n`
      .replaceAll('/etc/kvs', `"$CLUSTER"/${id}`)
      .replaceAll('/var/lib/kvs', `"$CLUSTER"/${id}/data`);
  return (where === 'each node' ? all : [nodeOf(where)]).map(on).join('');
}
