import type { SetQuotas } from '../model/commands.js';
import { MAX_NAMESPACES, upgradedQuotas } from '../model/quotas.js';
import type { SetQuotasResult, UpgradeResult } from '../model/results.js';
import { exceeded, type Step } from './step.js';

/** Sets the quotas of a namespace. Existing state is kept, even if it exceeds the new quotas. */
export function setQuotas({ store }: Step, { namespace: name, quotas }: SetQuotas): SetQuotasResult {
  const { namespaces } = store.trees;
  if (quotas !== undefined && !namespaces.has(name) && namespaces.size >= MAX_NAMESPACES)
    return exceeded('namespaces', MAX_NAMESPACES);
  store.putNamespace({ ...store.namespace(name), quotas });
  return { type: 'quotasSet' };
}

export function upgrade({ store }: Step): UpgradeResult {
  for (const namespace of store.isUpgraded ? [] : [...store.trees.namespaces.values()])
    if (namespace.quotas !== undefined) store.putNamespace({ ...namespace, quotas: upgradedQuotas(namespace.quotas) });
  store.isUpgraded = true;
  return { type: 'upgraded' };
}
