#!/usr/bin/env node
// The same command as lock.cjs, for callers that use this path.
import './lock.cjs';
