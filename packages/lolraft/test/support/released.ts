import { asReleased } from '@lolraft/app/internal';
import { defineApp } from '../../src/index.js';

/** Declares an app that logs calls for good, as 0.4.0 did by default. It is for tests of the reader of such data. */
export const defineReleased = ((definition: never) => asReleased(defineApp(definition))) as typeof defineApp;
