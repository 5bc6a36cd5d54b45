import { scalars } from '@lolraft/proto-kit/internal';
import { etcdError } from '../errors.js';
import { proto } from '../wire.js';

const { DowngradeAction } = proto.DowngradeRequest;

/** The formats that etcd accepts: `3.4`, or a full version. */
const VERSION = /^\d+\.\d+(\.\d+([-+].+)?)?$/;

/** Responds like an etcd with no valid downgrade target and no downgrade in progress. @throws {EtcdError} always. */
export function downgrade(request: proto.DowngradeRequest.$Properties): never {
  const { action, version } = scalars(request);
  switch (action) {
    case DowngradeAction.VALIDATE:
    case DowngradeAction.ENABLE:
      throw etcdError(VERSION.test(version) ? 'invalidDowngrade' : 'wrongDowngradeVersion');
    case DowngradeAction.CANCEL:
      throw etcdError('noDowngrade');
    default:
      throw etcdError('unknownMethod');
  }
}
