import type { MountedService, RaftHost } from '@lolraft/raft-core';
import { type FencedSurvivor, type Inspected } from '@lolraft/raft-core/internal';
import { type AdminCaller, adminCaller, adminMethod } from './admin-methods.js';
import { type InspectedHost, inspectHost } from './host-state.js';

const SERVICE = 'lol.recovery.v1.Recovery';

export interface FenceRequest extends Inspected {
  readonly group: string;
}

interface ForceRequest extends FenceRequest {
  readonly survivors: readonly FencedSurvivor[];
  readonly keepsMembers: boolean;
}

interface Methods {
  Inspect(request: null): InspectedHost;
  Fence(request: FenceRequest): FencedSurvivor;
  Force(request: ForceRequest): null;
}

/** The recovery service of a node without shards. A shard must not be forced without the order that halts it. */
export function groupRecoveryService(host: RaftHost): MountedService {
  return {
    name: SERVICE,
    methods: {
      Inspect: adminMethod((): InspectedHost => ({ ...inspectHost(host), canKeepMembers: true })),
      Fence: adminMethod((request: FenceRequest) => host.fenceGroup(request.group, request)),
      Force: adminMethod((request: ForceRequest) =>
        host.recoverGroup(request.group, { ...request, removed: [], commands: [] }),
      ),
    },
  };
}

export const callRecovery: AdminCaller<Methods> = adminCaller(SERVICE, ['Fence', 'Force']);
