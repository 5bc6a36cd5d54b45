export interface ShardFlags {
  readonly yes?: true;
}

/** The help text and arguments of each command. `asks` marks those that prompt for confirmation. */
export const SHARD_ACTIONS = {
  ls: { text: 'show shards, hosts, and what moves; exit with 1 if a range is not served', args: [] },
  split: { text: 'split a shard at a key; the keys from there on get a new group', args: ['<key>'] },
  merge: { text: 'move the shard that begins at a key to the group of the one before', args: ['<key>'] },
  move: { text: 'move the shard that begins at a key to another group', args: ['<key>', '<group>'], asks: true },
  cancel: { text: 'cancel a move that is still copying keys', args: ['<move>'] },
  plan: { text: 'show which replicas should be on other hosts', args: [] },
  apply: { text: 'bring replicas to where they should be', args: [], asks: true },
  balance: { text: 'spread leaders over hosts', args: [], asks: true },
  drain: {
    text: 'move all replicas off a host, automatically or with the next apply, and place no new ones there',
    args: ['<host>'],
  },
  undrain: { text: 'let a host take its share again', args: ['<host>'] },
  forget: { text: 'forget a host that is gone and has no groups', args: ['<host>'] },
  policy: { text: 'show or change what the service does by itself', args: ['[name=value...]'] },
  pause: { text: 'begin no more repairs, rebalancing, splits and merges', args: [] },
  resume: { text: 'let the service repair, balance, split and merge by itself', args: [] },
} as const satisfies Readonly<Record<string, { text: string; args: readonly string[]; asks?: true }>>;

export type ShardAction = keyof typeof SHARD_ACTIONS;
