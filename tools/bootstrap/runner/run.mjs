// Runs jobs in parallel, and collects a result for each file.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { readManifest, root } from '../projects.mjs';
import { compiledTest } from './files.mjs';

const MOCHA = [path.join(root, 'node_modules/mocha/bin/mocha.js'), `--config=${path.join(root, '.mocharc.cjs')}`];
const EVENTS = 3;
const TAIL_LINES = 40;
const HAS_GROUPS = process.platform !== 'win32';

function environmentOf(project) {
  // Tests parse the output of the programs that they start.
  const env = { ...process.env, FORCE_COLOR: undefined };
  // Only tests that reach a registry need these certificates, which slow the start of a process.
  if (readManifest(project).tests?.network !== true) delete env.NODE_EXTRA_CA_CERTS;
  return env;
}

/** Kills a job's process, and the servers that it has left running. */
function killGroup(child) {
  try {
    // Windows soon reuses the id of an exited process, and ends the children of a Node process with it.
    if (HAS_GROUPS) process.kill(-child.pid, 'SIGKILL');
    else child.kill('SIGKILL');
  } catch (error) {
    // macOS reports EPERM for a group of zombies.
    if (error.code !== 'ESRCH' && error.code !== 'EPERM') throw error;
  }
}

/** Mocha's report of the failures, or the last lines of a process that ended without one. */
function failureReport(log) {
  const lines = readFileSync(log, 'utf8').trimEnd().split('\n');
  const from = lines.findLastIndex((line) => /\b\d+ failing\b/.test(line));
  return `${lines.slice(from === -1 ? -TAIL_LINES : from).join('\n')}\n\nThe complete output is in ${log}\n`;
}

async function runJob({ project, files }, { mochaArgs, isVerbose, signal, onResult, onReport }) {
  const log = path.join(project, 'reports', `${files[0]}.log`);
  mkdirSync(path.dirname(log), { recursive: true });
  const fd = openSync(log, 'w');
  const output = isVerbose ? 'inherit' : fd;
  const args = [...MOCHA, ...files.map(compiledTest), `--reporter-option=events=${EVENTS}`, ...mochaArgs];
  const stdio = ['ignore', output, output, 'pipe'];
  const child = spawn(process.execPath, args, {
    cwd: project,
    env: environmentOf(project),
    stdio,
    detached: HAS_GROUPS,
  });
  closeSync(fd);
  const kill = () => killGroup(child);
  signal.addEventListener('abort', kill);
  child.once('exit', kill);

  // A failure outside any file, such as a leak, can be repeated only with all files of the job.
  const sourcesOf = (compiled) => {
    const source = files.find((file) => path.join(project, compiledTest(file)) === compiled);
    return (source === undefined ? files : [source]).map((file) => path.join(project, file));
  };
  let last;
  let hasFailure = false;
  createInterface(child.stdio[EVENTS]).on('line', (line) => {
    last = JSON.parse(line);
    const { type, file, ...result } = last;
    if (type !== 'end') return;
    hasFailure ||= result.failures.length > 0;
    onResult({ files: sourcesOf(file), ...result });
  });
  const [code, killedBy] = await once(child, 'close');
  signal.removeEventListener('abort', kill);

  const isDone = last?.type === 'done';
  if (!isDone || (code !== 0 && !hasFailure)) {
    hasFailure = true;
    const title = isDone ? 'the process failed after its tests' : 'the process ended before its tests did';
    const failures = [{ title, message: signal.aborted ? 'interrupted' : (killedBy ?? `exit code ${code}`) }];
    onResult({ files: sourcesOf(last?.file), passed: 0, skipped: 0, failures, seconds: 0, processorSeconds: 0 });
  }
  if (hasFailure && !isVerbose && !signal.aborted) onReport(failureReport(log));
}

/**
 * Runs `parallel` jobs at a time, and then those that must run alone. Calls `onResult` as each file ends, and
 * `onReport` with the output of each failed job. An abort of `signal` fails the running jobs, and starts no others.
 */
export async function runJobs(jobs, { parallel, ...options }) {
  const drain = async (queue) => {
    while (queue.length > 0 && !options.signal.aborted) await runJob(queue.shift(), options);
  };
  const shared = jobs.filter(({ isAlone }) => !isAlone);
  await Promise.all(Array.from({ length: parallel }, () => drain(shared)));
  await drain(jobs.filter(({ isAlone }) => isAlone));
}
