#!/usr/bin/env node
// The same command, for scripts that run this file.
import './raftctl.cjs';
