/**
 * The contract between the engine and the view. All data survives `structuredClone`. Times are simulated milliseconds
 * since the start of the run.
 */

/** `n1`, `n2` and so on. */
export type NodeName = string;

/** A node, or `client`. */
export type Endpoint = string;

export const CLIENT: Endpoint = 'client';

/** The largest value of a write. The state machine is one register, `x`, which starts as 0. */
export const MAX_VALUE = 999;

/**
 * - `restart` starts a node from its disk, and kills it first if it runs.
 * - `timeout` makes its election timer expire now.
 * - `wipe` restarts it with an empty disk. The cluster refuses it until `replace` accepts the new disk.
 * - `add` makes a spare node or a learner a voter. A removed node cannot return.
 * - `isolate` cuts its links to all nodes, and `reconnect` heals them.
 */
export const NODE_ACTIONS = [
  'kill',
  'restart',
  'pause',
  'resume',
  'timeout',
  'snapshot',
  'isolate',
  'reconnect',
  'wipe',
  'replace',
  'add',
  'remove',
] as const;

export type NodeActionType = (typeof NODE_ACTIONS)[number];

export type Action =
  | { readonly type: NodeActionType; readonly node: NodeName }
  /** With `node`, the client can reach only that node. Without, it finds the leader. */
  | { readonly type: 'write'; readonly value: number; readonly node?: NodeName }
  | { readonly type: 'read'; readonly node?: NodeName }
  /** Both directions. */
  | { readonly type: 'cut' | 'heal'; readonly a: NodeName; readonly b: NodeName }
  | { readonly type: 'healAll' }
  | { readonly type: 'drop'; readonly message: number };

export interface EntryView {
  readonly index: number;
  readonly term: number;
  readonly kind: 'command' | 'noop' | 'configuration' | 'other';
  /** At most 3 characters, for a cell: the value of a write. Empty for other entries. */
  readonly label: string;
  /** For a tooltip, such as `write x = 7`. */
  readonly text: string;
}

export interface NodeView {
  readonly id: NodeName;
  /** `spare`: never started. `stopped`: the process runs, but takes no part; `note` says why. */
  readonly status: 'running' | 'paused' | 'down' | 'stopped' | 'spare';
  /** One sentence if the node's state needs an explanation. */
  readonly note: string | undefined;
  /** `follower` for a node that is down. */
  readonly role: 'follower' | 'preCandidate' | 'candidate' | 'leader';
  /** By the latest configuration of the cluster. */
  readonly membership: 'voter' | 'learner' | 'none';
  /** Term, vote and log come from the disk while the node is down. */
  readonly term: number;
  readonly votedFor: NodeName | undefined;
  /** The nodes that have granted this candidate or pre-candidate their vote, including itself. */
  readonly votes: readonly NodeName[];
  /** The election timer. Undefined if none runs. */
  readonly timer: { readonly from: number; readonly until: number } | undefined;
  /** Consecutive entries, at most the last 64. */
  readonly log: readonly EntryView[];
  readonly lastIndex: number;
  readonly commit: number;
  readonly snapshot: { readonly index: number; readonly term: number } | undefined;
  /** The register in this node's state machine. Undefined while it is down, and in a replay. */
  readonly value: number | undefined;
  /** What a leader knows of the other logs. Empty for other roles. */
  readonly peers: readonly { readonly id: NodeName; readonly match: number; readonly next: number }[];
  /** The actions that are possible now. */
  readonly actions: readonly NodeActionType[];
}

export interface MessageView {
  readonly id: number;
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly sentAt: number;
  readonly arrivesAt: number;
  readonly kind: 'preVote' | 'vote' | 'append' | 'heartbeat' | 'snapshot' | 'client' | 'other';
  readonly isResponse: boolean;
  /** A response that says no. */
  readonly isRefusal: boolean;
  readonly term: number | undefined;
  readonly text: string;
  readonly canDrop: boolean;
}

export interface RequestView {
  readonly id: number;
  readonly kind: 'write' | 'read' | 'admin';
  /** Such as `write x = 7 at n1`. */
  readonly text: string;
  /** The value of a write. */
  readonly value?: number;
  readonly startedAt: number;
  readonly endedAt: number | undefined;
  /** `failed`: it had no effect. `unknown`: it may have had one. */
  readonly status: 'pending' | 'ok' | 'failed' | 'unknown';
  /** Such as `x = 7`, or the error. Empty while pending. */
  readonly result: string;
}

export interface SceneView {
  readonly id: string;
  readonly title: string;
  /** Each sentence is true at its time. `seek(at)` shows a step. The first step is at `Frame.start`. */
  readonly steps: readonly { readonly at: number; readonly text: string; readonly nodes: readonly NodeName[] }[];
  /** The index of the last step that was reached. */
  readonly step: number;
}

export interface ReplayView {
  /** Says which run this is, and whether it fails with this build. */
  readonly text: string;
  readonly fails: boolean;
  readonly groups: readonly string[];
  /** The group that the frame shows. */
  readonly group: string;
}

export interface Frame {
  /** An action turns a scene into `free`. A replay refuses actions. */
  readonly mode: 'free' | 'scene' | 'replay';
  readonly seed: number;
  readonly now: number;
  /** The range for a time slider. In `free`, `end` is the latest time that was reached. */
  readonly start: number;
  readonly end: number;
  /** Why time cannot advance, if so: the end of a scene or replay, the time limit, or a violation. */
  readonly halted: string | undefined;
  readonly nodes: readonly NodeView[];
  readonly messages: readonly MessageView[];
  /** One item for each direction that is cut. */
  readonly cuts: readonly { readonly from: NodeName; readonly to: NodeName }[];
  /** The latest 20, oldest first. */
  readonly requests: readonly RequestView[];
  /** The latest 30, oldest first: actions and changes of role, or the trace of a replay. */
  readonly events: readonly { readonly at: number; readonly text: string }[];
  readonly violation: { readonly rule: string; readonly what: string; readonly at: number } | undefined;
  readonly scene: SceneView | undefined;
  readonly replay: ReplayView | undefined;
}

export interface ActionResult {
  readonly frame: Frame;
  /** Why the action is impossible now. Nothing has changed then. */
  readonly refusal: string | undefined;
}

export type PlaygroundErrorCode = 'BAD_LINK' | 'BAD_FILE' | 'BAD_ARGUMENT' | 'NOT_OPEN' | 'SCENE_FAILED';

/**
 * `createEngine()` of `engine/index.ts` returns one. Calls run in their order, one at a time. They reject with a
 * `PlaygroundError`, which has a `code` and a message for the user; the open run then stays as it was.
 *
 * A message takes about 12 ms, heartbeats are 50 ms apart, and an election timeout is 150 to 300 ms.
 */
export interface Engine {
  /** Opens a URL hash, with or without `#`: empty, `seed=7`, `scene=election`, or a link of `link()` or `lol-sim`. */
  open(link: string): Promise<Frame>;
  /** Opens the text of a file that `lol-sim --shrink` wrote. */
  openFile(text: string): Promise<Frame>;
  /** Lets time pass. In a scene, it stops early at the next step, so that the view can wait there. */
  advance(milliseconds: number): Promise<Frame>;
  /** Goes to the next or previous visible change, such as the arrival of a message. */
  step(direction: 1 | -1): Promise<Frame>;
  /** Goes to a time. Later actions are kept, and happen again, until `act` replaces them. */
  seek(time: number): Promise<Frame>;
  act(action: Action): Promise<ActionResult>;
  /** Shows another group of a replay. */
  showGroup(group: string): Promise<Frame>;
  /** The URL hash, without `#`, that opens the present state. */
  link(): Promise<string>;
}
