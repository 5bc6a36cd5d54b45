/** The guided scenes, in reading order. This module imports nothing, so a page can list them without the simulator. */
export const SCENES = [
  { id: 'election', title: 'An election' },
  { id: 'split-vote', title: 'A split vote' },
  { id: 'partition', title: 'A write that never commits' },
  { id: 'figure-8', title: 'Figure 8 of the Raft paper' },
  { id: 'snapshot', title: 'A snapshot' },
  { id: 'membership', title: 'A change of members' },
  { id: 'stale-read', title: 'Why a read cannot be stale' },
] as const;

export type SceneId = (typeof SCENES)[number]['id'];
