#!/usr/bin/env node
// Makes the first REPLICAS pods the members. With PREVIOUS, it then deletes the volumes of the pods between the two
// numbers, because a removed name can return only with an empty one.
const { spawnSync } = require('node:child_process');
const { mkdtempSync, readFileSync, writeFileSync } = require('node:fs');
const { tmpdir } = require('node:os');

const { RELEASE, NAMESPACE, RESIZE_TIMEOUT, SERVICE_ACCOUNT, KUBERNETES_SERVICE_HOST, KUBERNETES_SERVICE_PORT } =
  process.env;
const pods = (count) => Array.from({ length: count }, (_, i) => `${RELEASE}-${i}`);

function applyMembers(ids) {
  const file = `${mkdtempSync(`${tmpdir()}/resize-`)}/members.json`;
  const members = ids.map((id) => ({ id, address: `wss://${id}.${RELEASE}-peers.${NAMESPACE}.svc:7001` }));
  writeFileSync(file, JSON.stringify({ members }));
  const args = ['apply', file, '--hosts', '--yes', '--timeout', RESIZE_TIMEOUT];
  const { status, error } = spawnSync('raftctl', args, { stdio: 'inherit' });
  if (status !== 0) throw error ?? new Error('the change of members is not complete: mend the cause, and try again');
}

/** Kubernetes keeps the volume until its pod is gone. */
async function deleteVolume(pod) {
  const host = KUBERNETES_SERVICE_HOST.includes(':') ? `[${KUBERNETES_SERVICE_HOST}]` : KUBERNETES_SERVICE_HOST;
  const response = await fetch(
    `https://${host}:${KUBERNETES_SERVICE_PORT}/api/v1/namespaces/${NAMESPACE}/persistentvolumeclaims/data-${pod}`,
    { method: 'DELETE', headers: { authorization: `Bearer ${readFileSync(`${SERVICE_ACCOUNT}/token`, 'utf8')}` } },
  );
  const text = await response.text();
  if (!response.ok && response.status !== 404) throw new Error(`the volume of ${pod} cannot be deleted: ${text}`);
}

async function resize(replicas, previous = replicas) {
  if (![replicas, previous].every((count) => Number.isInteger(count) && count >= 3 && count <= 64))
    throw new Error('name the number of pods, from 3 to 64');
  applyMembers(pods(replicas));
  for (const pod of pods(previous).slice(replicas)) await deleteVolume(pod);
}

resize(...process.argv.slice(2).map(Number)).catch((error) => {
  console.error(`resize: ${error.message}`, error.cause ?? '');
  process.exitCode = 1;
});
