import type { SetQuotas } from '../model/commands.js';
import { DEFAULT_QUOTAS, FORMER_QUOTAS, MAX_NAMESPACES } from '../model/quotas.js';
import type { SetQuotasResult, UpgradeResult } from '../model/results.js';
import { exceeded, type Step } from './step.js';

/** Existing state is kept, even if it exceeds the new quotas. */
export function setQuotas({ store }: Step, { namespace: name, quotas }: SetQuotas): SetQuotasResult {
  const { namespaces } = store.trees;
  if (quotas !== undefined && !namespaces.has(name) && namespaces.size >= MAX_NAMESPACES)
    return exceeded('namespaces', MAX_NAMESPACES);
  store.putNamespace({ ...store.namespace(name), quotas });
  return { type: 'quotasSet' };
}

/** A namespace with one quota of its own stores all. So a stored former default becomes the new one too. */
export function upgrade({ store }: Step): UpgradeResult {
  const { sessionRequests } = DEFAULT_QUOTAS;
  for (const namespace of store.isUpgraded ? [] : [...store.trees.namespaces.values()])
    if (namespace.quotas?.sessionRequests === FORMER_QUOTAS.sessionRequests)
      store.putNamespace({ ...namespace, quotas: { ...namespace.quotas, sessionRequests } });
  store.isUpgraded = true;
  return { type: 'upgraded' };
}
