#!/usr/bin/env node
import { runFull } from './full.js';

await runFull();
