#!/usr/bin/env node
// Makes the first REPLICAS pods the members. With PREVIOUS, it then deletes the volumes of the pods between the two
// numbers, because a removed name can return only with an empty one.
const { spawnSync } = require('node:child_process');
const { once } = require('node:events');
const { mkdtempSync, readFileSync, writeFileSync } = require('node:fs');
const { tmpdir } = require('node:os');
const { connect } = require('node:tls');

const { RELEASE, NAMESPACE, RESIZE_TIMEOUT, SERVICE_ACCOUNT, KUBERNETES_SERVICE_HOST, KUBERNETES_SERVICE_PORT } =
  process.env;
const pods = (count) => Array.from({ length: count }, (_, i) => `${RELEASE}-${i}`);
const hostOf = (pod) => `${pod}.${RELEASE}-peers.${NAMESPACE}.svc`;

/** A removal revokes each certificate that names the pod. The pods that stay must not use such a certificate. */
async function checkCertificate(pod, leaving) {
  const ca = readFileSync(process.env.RAFTCTL_TLS_CA);
  const socket = connect({ host: hostOf(pod), port: 7001, ca, allowPartialTrustChain: true });
  try {
    await once(socket, 'secureConnect', { signal: AbortSignal.timeout(10_000) }).catch((cause) => {
      throw new Error(`the certificate of ${pod} cannot be checked`, { cause });
    });
    const certificate = socket.getPeerX509Certificate();
    const named = leaving.filter((each) => certificate.checkHost(hostOf(each), { wildcards: false }));
    if (named.length > 0)
      throw new Error(
        `removing ${named.join(', ')} would revoke the certificate of ${pod}: ` +
          'renew it without those names, wait until the pods have read it, and try again',
      );
  } finally {
    socket.destroy();
  }
}

function applyMembers(ids) {
  const file = `${mkdtempSync(`${tmpdir()}/resize-`)}/members.json`;
  const members = ids.map((id) => ({ id, address: `wss://${hostOf(id)}:7001` }));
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
  if (![replicas, previous].every((count) => Number.isInteger(count) && count >= 1 && count !== 2 && count <= 64))
    throw new Error('name the number of pods: 1, or from 3 to 64');
  const leaving = pods(previous).slice(replicas);
  if (process.env.TLS_SECRET && leaving.length > 0)
    for (const pod of pods(replicas)) await checkCertificate(pod, leaving);
  applyMembers(pods(replicas));
  for (const pod of leaving) await deleteVolume(pod);
}

resize(...process.argv.slice(2).map(Number)).catch((error) => {
  console.error(`resize: ${error.message}`, error.cause ?? '');
  process.exitCode = 1;
});
