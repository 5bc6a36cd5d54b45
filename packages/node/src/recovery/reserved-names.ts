/** The folder in `state` in which a node of `start` keeps the used names of groups. A recovery must keep it. */
export const RESERVED_NAMES_FOLDER = 'reserved-names';
