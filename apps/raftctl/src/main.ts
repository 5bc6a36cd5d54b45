#!/usr/bin/env node
import { runFull } from './whole.js';

await runFull();
