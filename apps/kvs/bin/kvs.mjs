#!/usr/bin/env node
// The same command, for scripts that run it by this file name.
import './kvs.cjs';
