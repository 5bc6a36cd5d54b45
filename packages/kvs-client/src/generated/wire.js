// Generated from proto/ by "npm run codegen". Do not edit.
import $protobuf from "@lolraft/proto-kit/protobuf/internal";

const { Reader: $Reader, Writer: $Writer } = $protobuf;
const $noBytes = new Uint8Array(0);

/** Gives a new message the fields that its maker has named. */
function $assign(message, properties) {
  for (const name of Object.keys(message)) message[name] = properties[name] ?? message[name];
}

function $checkDepth(depth) {
  if (depth > $Reader.recursionLimit) throw new Error("max depth exceeded");
}

/** Bounds a reader to a message of this length, or leaves it all that it has. Returns the bound that it had. */
function $enter(reader, length, depth) {
  $checkDepth(depth);
  const outer = reader.len;
  if (length === undefined) return outer;
  if (reader.pos + length > outer) throw new RangeError("index out of range");
  reader.len = reader.pos + length;
  return outer;
}

/** Numbers by their names, and names by their numbers. */
function $enum(values) {
  const names = Object.create(null);
  for (const name in values) names[values[name]] = name;
  return Object.assign(Object.create(names), values);
}

class lol_kvs_v1_Command {
  constructor(properties) {
    this.put = null;
    this.deleteRange = null;
    this.txn = null;
    this.compact = null;
    this.setRetention = null;
    this.leaseGrant = null;
    this.leaseRevoke = null;
    this.leaseExpire = null;
    this.leaseCheckpoint = null;
    this.guarded = null;
    this.body = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["put","deleteRange","txn","compact","setRetention","leaseGrant","leaseRevoke","leaseExpire","leaseCheckpoint","guarded"]) if (this[name] !== null) this.body = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.put) != null) lol_kvs_v1_Put.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.deleteRange) != null) lol_kvs_v1_DeleteRange.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.txn) != null) lol_kvs_v1_Txn.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.compact) != null) lol_kvs_v1_Compact.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    if ((v = m.setRetention) != null) lol_kvs_v1_SetRetention.encode(v, w.uint32(42).fork(), depth + 1).ldelim();
    if ((v = m.leaseGrant) != null) lol_kvs_v1_LeaseGrant.encode(v, w.uint32(50).fork(), depth + 1).ldelim();
    if ((v = m.leaseRevoke) != null) lol_kvs_v1_LeaseRevoke.encode(v, w.uint32(58).fork(), depth + 1).ldelim();
    if ((v = m.leaseExpire) != null) lol_kvs_v1_LeaseExpire.encode(v, w.uint32(66).fork(), depth + 1).ldelim();
    if ((v = m.leaseCheckpoint) != null) lol_kvs_v1_LeaseCheckpoint.encode(v, w.uint32(74).fork(), depth + 1).ldelim();
    if ((v = m.guarded) != null) lol_kvs_v1_Guarded.encode(v, w.uint32(130).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_Command();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: { const v = lol_kvs_v1_Put.decode(r, r.size(), depth + 1, m.put); if (m.body !== undefined) m[m.body] = null; m.body = "put"; m.put = v; break; }
        case 18: { const v = lol_kvs_v1_DeleteRange.decode(r, r.size(), depth + 1, m.deleteRange); if (m.body !== undefined) m[m.body] = null; m.body = "deleteRange"; m.deleteRange = v; break; }
        case 26: { const v = lol_kvs_v1_Txn.decode(r, r.size(), depth + 1, m.txn); if (m.body !== undefined) m[m.body] = null; m.body = "txn"; m.txn = v; break; }
        case 34: { const v = lol_kvs_v1_Compact.decode(r, r.size(), depth + 1, m.compact); if (m.body !== undefined) m[m.body] = null; m.body = "compact"; m.compact = v; break; }
        case 42: { const v = lol_kvs_v1_SetRetention.decode(r, r.size(), depth + 1, m.setRetention); if (m.body !== undefined) m[m.body] = null; m.body = "setRetention"; m.setRetention = v; break; }
        case 50: { const v = lol_kvs_v1_LeaseGrant.decode(r, r.size(), depth + 1, m.leaseGrant); if (m.body !== undefined) m[m.body] = null; m.body = "leaseGrant"; m.leaseGrant = v; break; }
        case 58: { const v = lol_kvs_v1_LeaseRevoke.decode(r, r.size(), depth + 1, m.leaseRevoke); if (m.body !== undefined) m[m.body] = null; m.body = "leaseRevoke"; m.leaseRevoke = v; break; }
        case 66: { const v = lol_kvs_v1_LeaseExpire.decode(r, r.size(), depth + 1, m.leaseExpire); if (m.body !== undefined) m[m.body] = null; m.body = "leaseExpire"; m.leaseExpire = v; break; }
        case 74: { const v = lol_kvs_v1_LeaseCheckpoint.decode(r, r.size(), depth + 1, m.leaseCheckpoint); if (m.body !== undefined) m[m.body] = null; m.body = "leaseCheckpoint"; m.leaseCheckpoint = v; break; }
        case 130: { const v = lol_kvs_v1_Guarded.decode(r, r.size(), depth + 1, m.guarded); if (m.body !== undefined) m[m.body] = null; m.body = "guarded"; m.guarded = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_Query {
  constructor(properties) {
    this.range = null;
    this.txn = null;
    this.stats = null;
    this.lease = null;
    this.leases = null;
    this.body = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["range","txn","stats","lease","leases"]) if (this[name] !== null) this.body = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.range) != null) lol_kvs_v1_Range.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.txn) != null) lol_kvs_v1_Txn.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.stats) != null) lol_kvs_v1_Stats.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.lease) != null) lol_kvs_v1_Lease.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    if ((v = m.leases) != null) lol_kvs_v1_Leases.encode(v, w.uint32(42).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_Query();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: { const v = lol_kvs_v1_Range.decode(r, r.size(), depth + 1, m.range); if (m.body !== undefined) m[m.body] = null; m.body = "range"; m.range = v; break; }
        case 18: { const v = lol_kvs_v1_Txn.decode(r, r.size(), depth + 1, m.txn); if (m.body !== undefined) m[m.body] = null; m.body = "txn"; m.txn = v; break; }
        case 26: { const v = lol_kvs_v1_Stats.decode(r, r.size(), depth + 1, m.stats); if (m.body !== undefined) m[m.body] = null; m.body = "stats"; m.stats = v; break; }
        case 34: { const v = lol_kvs_v1_Lease.decode(r, r.size(), depth + 1, m.lease); if (m.body !== undefined) m[m.body] = null; m.body = "lease"; m.lease = v; break; }
        case 42: { const v = lol_kvs_v1_Leases.decode(r, r.size(), depth + 1, m.leases); if (m.body !== undefined) m[m.body] = null; m.body = "leases"; m.leases = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_Response {
  constructor(properties) {
    this.revision = 0;
    this.failure = null;
    this.put = null;
    this.deleteRange = null;
    this.range = null;
    this.txn = null;
    this.compact = null;
    this.setRetention = null;
    this.stats = null;
    this.leaseGrant = null;
    this.leaseRevoke = null;
    this.leaseExpire = null;
    this.lease = null;
    this.leases = null;
    this.leaseCheckpoint = null;
    this.body = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["failure","put","deleteRange","range","txn","compact","setRetention","stats","leaseGrant","leaseRevoke","leaseExpire","lease","leases","leaseCheckpoint"]) if (this[name] !== null) this.body = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.revision) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.failure) != null) lol_kvs_v1_Failure.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.put) != null) lol_kvs_v1_PutResult.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.deleteRange) != null) lol_kvs_v1_DeleteRangeResult.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    if ((v = m.range) != null) lol_kvs_v1_RangeResult.encode(v, w.uint32(42).fork(), depth + 1).ldelim();
    if ((v = m.txn) != null) lol_kvs_v1_TxnResult.encode(v, w.uint32(50).fork(), depth + 1).ldelim();
    if ((v = m.compact) != null) lol_kvs_v1_CompactResult.encode(v, w.uint32(58).fork(), depth + 1).ldelim();
    if ((v = m.setRetention) != null) lol_kvs_v1_SetRetentionResult.encode(v, w.uint32(66).fork(), depth + 1).ldelim();
    if ((v = m.stats) != null) lol_kvs_v1_StatsResult.encode(v, w.uint32(74).fork(), depth + 1).ldelim();
    if ((v = m.leaseGrant) != null) lol_kvs_v1_LeaseGrantResult.encode(v, w.uint32(82).fork(), depth + 1).ldelim();
    if ((v = m.leaseRevoke) != null) lol_kvs_v1_LeaseRevokeResult.encode(v, w.uint32(90).fork(), depth + 1).ldelim();
    if ((v = m.leaseExpire) != null) lol_kvs_v1_LeaseExpireResult.encode(v, w.uint32(98).fork(), depth + 1).ldelim();
    if ((v = m.lease) != null) lol_kvs_v1_LeaseResult.encode(v, w.uint32(106).fork(), depth + 1).ldelim();
    if ((v = m.leases) != null) lol_kvs_v1_LeasesResult.encode(v, w.uint32(114).fork(), depth + 1).ldelim();
    if ((v = m.leaseCheckpoint) != null) lol_kvs_v1_LeaseCheckpointResult.encode(v, w.uint32(122).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_Response();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.revision = r.uint64(); break;
        case 18: { const v = lol_kvs_v1_Failure.decode(r, r.size(), depth + 1, m.failure); if (m.body !== undefined) m[m.body] = null; m.body = "failure"; m.failure = v; break; }
        case 26: { const v = lol_kvs_v1_PutResult.decode(r, r.size(), depth + 1, m.put); if (m.body !== undefined) m[m.body] = null; m.body = "put"; m.put = v; break; }
        case 34: { const v = lol_kvs_v1_DeleteRangeResult.decode(r, r.size(), depth + 1, m.deleteRange); if (m.body !== undefined) m[m.body] = null; m.body = "deleteRange"; m.deleteRange = v; break; }
        case 42: { const v = lol_kvs_v1_RangeResult.decode(r, r.size(), depth + 1, m.range); if (m.body !== undefined) m[m.body] = null; m.body = "range"; m.range = v; break; }
        case 50: { const v = lol_kvs_v1_TxnResult.decode(r, r.size(), depth + 1, m.txn); if (m.body !== undefined) m[m.body] = null; m.body = "txn"; m.txn = v; break; }
        case 58: { const v = lol_kvs_v1_CompactResult.decode(r, r.size(), depth + 1, m.compact); if (m.body !== undefined) m[m.body] = null; m.body = "compact"; m.compact = v; break; }
        case 66: { const v = lol_kvs_v1_SetRetentionResult.decode(r, r.size(), depth + 1, m.setRetention); if (m.body !== undefined) m[m.body] = null; m.body = "setRetention"; m.setRetention = v; break; }
        case 74: { const v = lol_kvs_v1_StatsResult.decode(r, r.size(), depth + 1, m.stats); if (m.body !== undefined) m[m.body] = null; m.body = "stats"; m.stats = v; break; }
        case 82: { const v = lol_kvs_v1_LeaseGrantResult.decode(r, r.size(), depth + 1, m.leaseGrant); if (m.body !== undefined) m[m.body] = null; m.body = "leaseGrant"; m.leaseGrant = v; break; }
        case 90: { const v = lol_kvs_v1_LeaseRevokeResult.decode(r, r.size(), depth + 1, m.leaseRevoke); if (m.body !== undefined) m[m.body] = null; m.body = "leaseRevoke"; m.leaseRevoke = v; break; }
        case 98: { const v = lol_kvs_v1_LeaseExpireResult.decode(r, r.size(), depth + 1, m.leaseExpire); if (m.body !== undefined) m[m.body] = null; m.body = "leaseExpire"; m.leaseExpire = v; break; }
        case 106: { const v = lol_kvs_v1_LeaseResult.decode(r, r.size(), depth + 1, m.lease); if (m.body !== undefined) m[m.body] = null; m.body = "lease"; m.lease = v; break; }
        case 114: { const v = lol_kvs_v1_LeasesResult.decode(r, r.size(), depth + 1, m.leases); if (m.body !== undefined) m[m.body] = null; m.body = "leases"; m.leases = v; break; }
        case 122: { const v = lol_kvs_v1_LeaseCheckpointResult.decode(r, r.size(), depth + 1, m.leaseCheckpoint); if (m.body !== undefined) m[m.body] = null; m.body = "leaseCheckpoint"; m.leaseCheckpoint = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_KeyValue {
  constructor(properties) {
    this.key = $noBytes;
    this.createRevision = 0;
    this.modRevision = 0;
    this.version = 0;
    this.value = $noBytes;
    this.lease = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.key) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.createRevision) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.modRevision) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.version) != null && v !== 0) w.uint32(32).uint64(v);
    if ((v = m.value) != null && v.length) w.uint32(42).bytes(v);
    if ((v = m.lease) != null && v !== 0) w.uint32(48).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_KeyValue();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.key = r.bytes(); break;
        case 16: m.createRevision = r.uint64(); break;
        case 24: m.modRevision = r.uint64(); break;
        case 32: m.version = r.uint64(); break;
        case 42: m.value = r.bytes(); break;
        case 48: m.lease = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_Guarded {
  constructor(properties) {
    this.name = "";
    this.token = 0;
    this.put = null;
    this.deleteRange = null;
    this.txn = null;
    this.change = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["put","deleteRange","txn"]) if (this[name] !== null) this.change = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.token) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.put) != null) lol_kvs_v1_Put.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.deleteRange) != null) lol_kvs_v1_DeleteRange.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    if ((v = m.txn) != null) lol_kvs_v1_Txn.encode(v, w.uint32(42).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_Guarded();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.stringVerify(); break;
        case 16: m.token = r.uint64(); break;
        case 26: { const v = lol_kvs_v1_Put.decode(r, r.size(), depth + 1, m.put); if (m.change !== undefined) m[m.change] = null; m.change = "put"; m.put = v; break; }
        case 34: { const v = lol_kvs_v1_DeleteRange.decode(r, r.size(), depth + 1, m.deleteRange); if (m.change !== undefined) m[m.change] = null; m.change = "deleteRange"; m.deleteRange = v; break; }
        case 42: { const v = lol_kvs_v1_Txn.decode(r, r.size(), depth + 1, m.txn); if (m.change !== undefined) m[m.change] = null; m.change = "txn"; m.txn = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_Put {
  constructor(properties) {
    this.key = $noBytes;
    this.value = $noBytes;
    this.prevKv = false;
    this.lease = 0;
    this.keepValue = false;
    this.keepLease = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.key) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.value) != null && v.length) w.uint32(18).bytes(v);
    if ((v = m.prevKv) != null && v !== false) w.uint32(24).bool(v);
    if ((v = m.lease) != null && v !== 0) w.uint32(32).uint64(v);
    if ((v = m.keepValue) != null && v !== false) w.uint32(40).bool(v);
    if ((v = m.keepLease) != null && v !== false) w.uint32(48).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_Put();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.key = r.bytes(); break;
        case 18: m.value = r.bytes(); break;
        case 24: m.prevKv = r.bool(); break;
        case 32: m.lease = r.uint64(); break;
        case 40: m.keepValue = r.bool(); break;
        case 48: m.keepLease = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_PutResult {
  constructor(properties) {
    this.prevKv = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.prevKv) != null) lol_kvs_v1_KeyValue.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_PutResult();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.prevKv = lol_kvs_v1_KeyValue.decode(r, r.size(), depth + 1, m.prevKv); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_DeleteRange {
  constructor(properties) {
    this.key = $noBytes;
    this.rangeEnd = $noBytes;
    this.prevKv = false;
    this.unbounded = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.key) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.rangeEnd) != null && v.length) w.uint32(18).bytes(v);
    if ((v = m.prevKv) != null && v !== false) w.uint32(24).bool(v);
    if ((v = m.unbounded) != null && v !== false) w.uint32(32).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_DeleteRange();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.key = r.bytes(); break;
        case 18: m.rangeEnd = r.bytes(); break;
        case 24: m.prevKv = r.bool(); break;
        case 32: m.unbounded = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_DeleteRangeResult {
  constructor(properties) {
    this.deleted = 0;
    this.prevKvs = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.deleted) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.prevKvs) != null && v.length) for (let i = 0; i < v.length; i++) lol_kvs_v1_KeyValue.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_DeleteRangeResult();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.deleted = r.uint64(); break;
        case 18: m.prevKvs.push(lol_kvs_v1_KeyValue.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_Range {
  constructor(properties) {
    this.key = $noBytes;
    this.rangeEnd = $noBytes;
    this.limit = 0;
    this.revision = 0;
    this.keysOnly = false;
    this.countOnly = false;
    this.shardRevision = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.key) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.rangeEnd) != null && v.length) w.uint32(18).bytes(v);
    if ((v = m.limit) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.revision) != null && v !== 0) w.uint32(32).uint64(v);
    if ((v = m.keysOnly) != null && v !== false) w.uint32(40).bool(v);
    if ((v = m.countOnly) != null && v !== false) w.uint32(48).bool(v);
    if ((v = m.shardRevision) != null && v !== 0) w.uint32(128).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_Range();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.key = r.bytes(); break;
        case 18: m.rangeEnd = r.bytes(); break;
        case 24: m.limit = r.uint64(); break;
        case 32: m.revision = r.uint64(); break;
        case 40: m.keysOnly = r.bool(); break;
        case 48: m.countOnly = r.bool(); break;
        case 128: m.shardRevision = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_RangeResult {
  constructor(properties) {
    this.kvs = [];
    this.more = false;
    this.count = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.kvs) != null && v.length) for (let i = 0; i < v.length; i++) lol_kvs_v1_KeyValue.encode(v[i], w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.more) != null && v !== false) w.uint32(16).bool(v);
    if ((v = m.count) != null && v !== 0) w.uint32(24).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_RangeResult();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.kvs.push(lol_kvs_v1_KeyValue.decode(r, r.size(), depth + 1)); break;
        case 16: m.more = r.bool(); break;
        case 24: m.count = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_kvs_v1_Relation = $enum({"RELATION_UNSPECIFIED":0,"RELATION_EQUAL":1,"RELATION_NOT_EQUAL":2,"RELATION_LESS":3,"RELATION_GREATER":4});

class lol_kvs_v1_Compare {
  constructor(properties) {
    this.key = $noBytes;
    this.rangeEnd = $noBytes;
    this.relation = 0;
    this.version = null;
    this.createRevision = null;
    this.modRevision = null;
    this.value = null;
    this.lease = null;
    this.target = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["version","createRevision","modRevision","value","lease"]) if (this[name] !== null) this.target = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.key) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.rangeEnd) != null && v.length) w.uint32(18).bytes(v);
    if ((v = m.relation) != null && v !== 0) w.uint32(24).int32(v);
    if ((v = m.version) != null) w.uint32(32).uint64(v);
    if ((v = m.createRevision) != null) w.uint32(40).uint64(v);
    if ((v = m.modRevision) != null) w.uint32(48).uint64(v);
    if ((v = m.value) != null) w.uint32(58).bytes(v);
    if ((v = m.lease) != null) w.uint32(64).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_Compare();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.key = r.bytes(); break;
        case 18: m.rangeEnd = r.bytes(); break;
        case 24: m.relation = r.int32(); break;
        case 32: { const v = r.uint64(); if (m.target !== undefined) m[m.target] = null; m.target = "version"; m.version = v; break; }
        case 40: { const v = r.uint64(); if (m.target !== undefined) m[m.target] = null; m.target = "createRevision"; m.createRevision = v; break; }
        case 48: { const v = r.uint64(); if (m.target !== undefined) m[m.target] = null; m.target = "modRevision"; m.modRevision = v; break; }
        case 58: { const v = r.bytes(); if (m.target !== undefined) m[m.target] = null; m.target = "value"; m.value = v; break; }
        case 64: { const v = r.uint64(); if (m.target !== undefined) m[m.target] = null; m.target = "lease"; m.lease = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_Txn {
  constructor(properties) {
    this.compare = [];
    this.success = [];
    this.failure = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.compare) != null && v.length) for (let i = 0; i < v.length; i++) lol_kvs_v1_Compare.encode(v[i], w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.success) != null && v.length) for (let i = 0; i < v.length; i++) lol_kvs_v1_Operation.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.failure) != null && v.length) for (let i = 0; i < v.length; i++) lol_kvs_v1_Operation.encode(v[i], w.uint32(26).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_Txn();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.compare.push(lol_kvs_v1_Compare.decode(r, r.size(), depth + 1)); break;
        case 18: m.success.push(lol_kvs_v1_Operation.decode(r, r.size(), depth + 1)); break;
        case 26: m.failure.push(lol_kvs_v1_Operation.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_Operation {
  constructor(properties) {
    this.put = null;
    this.deleteRange = null;
    this.range = null;
    this.txn = null;
    this.body = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["put","deleteRange","range","txn"]) if (this[name] !== null) this.body = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.put) != null) lol_kvs_v1_Put.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.deleteRange) != null) lol_kvs_v1_DeleteRange.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.range) != null) lol_kvs_v1_Range.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.txn) != null) lol_kvs_v1_Txn.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_Operation();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: { const v = lol_kvs_v1_Put.decode(r, r.size(), depth + 1, m.put); if (m.body !== undefined) m[m.body] = null; m.body = "put"; m.put = v; break; }
        case 18: { const v = lol_kvs_v1_DeleteRange.decode(r, r.size(), depth + 1, m.deleteRange); if (m.body !== undefined) m[m.body] = null; m.body = "deleteRange"; m.deleteRange = v; break; }
        case 26: { const v = lol_kvs_v1_Range.decode(r, r.size(), depth + 1, m.range); if (m.body !== undefined) m[m.body] = null; m.body = "range"; m.range = v; break; }
        case 34: { const v = lol_kvs_v1_Txn.decode(r, r.size(), depth + 1, m.txn); if (m.body !== undefined) m[m.body] = null; m.body = "txn"; m.txn = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_TxnResult {
  constructor(properties) {
    this.succeeded = false;
    this.results = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.succeeded) != null && v !== false) w.uint32(8).bool(v);
    if ((v = m.results) != null && v.length) for (let i = 0; i < v.length; i++) lol_kvs_v1_OperationResult.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_TxnResult();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.succeeded = r.bool(); break;
        case 18: m.results.push(lol_kvs_v1_OperationResult.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_OperationResult {
  constructor(properties) {
    this.put = null;
    this.deleteRange = null;
    this.range = null;
    this.txn = null;
    this.body = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["put","deleteRange","range","txn"]) if (this[name] !== null) this.body = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.put) != null) lol_kvs_v1_PutResult.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.deleteRange) != null) lol_kvs_v1_DeleteRangeResult.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.range) != null) lol_kvs_v1_RangeResult.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.txn) != null) lol_kvs_v1_TxnResult.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_OperationResult();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: { const v = lol_kvs_v1_PutResult.decode(r, r.size(), depth + 1, m.put); if (m.body !== undefined) m[m.body] = null; m.body = "put"; m.put = v; break; }
        case 18: { const v = lol_kvs_v1_DeleteRangeResult.decode(r, r.size(), depth + 1, m.deleteRange); if (m.body !== undefined) m[m.body] = null; m.body = "deleteRange"; m.deleteRange = v; break; }
        case 26: { const v = lol_kvs_v1_RangeResult.decode(r, r.size(), depth + 1, m.range); if (m.body !== undefined) m[m.body] = null; m.body = "range"; m.range = v; break; }
        case 34: { const v = lol_kvs_v1_TxnResult.decode(r, r.size(), depth + 1, m.txn); if (m.body !== undefined) m[m.body] = null; m.body = "txn"; m.txn = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_Compact {
  constructor(properties) {
    this.revision = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.revision) != null && v !== 0) w.uint32(8).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_Compact();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.revision = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_CompactResult {
  constructor(properties) {
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_CompactResult();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_SetRetention {
  constructor(properties) {
    this.revisions = 0;
    this.bytes = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.revisions) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.bytes) != null && v !== 0) w.uint32(16).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_SetRetention();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.revisions = r.uint64(); break;
        case 16: m.bytes = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_SetRetentionResult {
  constructor(properties) {
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_SetRetentionResult();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_LeaseGrant {
  constructor(properties) {
    this.id = 0;
    this.ttl = 0;
    this.alias = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.ttl) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.alias) != null && v !== "") w.uint32(26).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_LeaseGrant();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint64(); break;
        case 16: m.ttl = r.uint64(); break;
        case 26: m.alias = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_LeaseGrantResult {
  constructor(properties) {
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_LeaseGrantResult();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_LeaseRevoke {
  constructor(properties) {
    this.id = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_LeaseRevoke();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_LeaseRevokeResult {
  constructor(properties) {
    this.deleted = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.deleted) != null && v !== 0) w.uint32(8).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_LeaseRevokeResult();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.deleted = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_LeaseExpire_Ending {
  constructor(properties) {
    this.id = 0;
    this.epoch = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.epoch) != null && v !== 0) w.uint32(16).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_LeaseExpire_Ending();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint64(); break;
        case 16: m.epoch = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_LeaseExpire {
  constructor(properties) {
    this.term = 0;
    this.leases = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.term) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.leases) != null && v.length) for (let i = 0; i < v.length; i++) lol_kvs_v1_LeaseExpire_Ending.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_LeaseExpire();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.term = r.uint64(); break;
        case 18: m.leases.push(lol_kvs_v1_LeaseExpire_Ending.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}
lol_kvs_v1_LeaseExpire.Ending = lol_kvs_v1_LeaseExpire_Ending;

class lol_kvs_v1_LeaseExpireResult {
  constructor(properties) {
    this.expired = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.expired) != null && v !== 0) w.uint32(8).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_LeaseExpireResult();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.expired = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_LeaseCheckpoint_Deadline {
  constructor(properties) {
    this.id = 0;
    this.epoch = 0;
    this.deadline = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.epoch) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.deadline) != null && v !== 0) w.uint32(24).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_LeaseCheckpoint_Deadline();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint64(); break;
        case 16: m.epoch = r.uint64(); break;
        case 24: m.deadline = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_LeaseCheckpoint {
  constructor(properties) {
    this.term = 0;
    this.clock = 0;
    this.leases = [];
    this.cleared = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.term) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.clock) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.leases) != null && v.length) for (let i = 0; i < v.length; i++) lol_kvs_v1_LeaseCheckpoint_Deadline.encode(v[i], w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.cleared) != null && v.length) w.uint32(34).uint64s(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_LeaseCheckpoint();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.term = r.uint64(); break;
        case 16: m.clock = r.uint64(); break;
        case 26: m.leases.push(lol_kvs_v1_LeaseCheckpoint_Deadline.decode(r, r.size(), depth + 1)); break;
        case 32: m.cleared.push(r.uint64()); break;
        case 34: r.uint64s(m.cleared); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}
lol_kvs_v1_LeaseCheckpoint.Deadline = lol_kvs_v1_LeaseCheckpoint_Deadline;

class lol_kvs_v1_LeaseCheckpointResult {
  constructor(properties) {
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_LeaseCheckpointResult();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_Part {
  constructor(properties) {
    this.key = $noBytes;
    this.rangeEnd = $noBytes;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.key) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.rangeEnd) != null && v.length) w.uint32(18).bytes(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_Part();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.key = r.bytes(); break;
        case 18: m.rangeEnd = r.bytes(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_Lease {
  constructor(properties) {
    this.id = 0;
    this.limit = 0;
    this.after = $noBytes;
    this.part = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.limit) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.after) != null && v.length) w.uint32(26).bytes(v);
    if ((v = m.part) != null) lol_kvs_v1_Part.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_Lease();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint64(); break;
        case 16: m.limit = r.uint64(); break;
        case 26: m.after = r.bytes(); break;
        case 34: m.part = lol_kvs_v1_Part.decode(r, r.size(), depth + 1, m.part); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_LeaseResult {
  constructor(properties) {
    this.lease = null;
    this.keys = [];
    this.more = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.lease) != null) lol_kvs_v1_LeaseInfo.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.keys) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(18).bytes(v[i]);
    if ((v = m.more) != null && v !== false) w.uint32(24).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_LeaseResult();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.lease = lol_kvs_v1_LeaseInfo.decode(r, r.size(), depth + 1, m.lease); break;
        case 18: m.keys.push(r.bytes()); break;
        case 24: m.more = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_LeaseInfo {
  constructor(properties) {
    this.id = 0;
    this.ttl = 0;
    this.epoch = 0;
    this.keys = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.ttl) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.epoch) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.keys) != null && v !== 0) w.uint32(32).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_LeaseInfo();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint64(); break;
        case 16: m.ttl = r.uint64(); break;
        case 24: m.epoch = r.uint64(); break;
        case 32: m.keys = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_Leases {
  constructor(properties) {
    this.after = 0;
    this.limit = 0;
    this.part = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.after) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.limit) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.part) != null) lol_kvs_v1_Part.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_Leases();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.after = r.uint64(); break;
        case 16: m.limit = r.uint64(); break;
        case 26: m.part = lol_kvs_v1_Part.decode(r, r.size(), depth + 1, m.part); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_LeasesResult {
  constructor(properties) {
    this.leases = [];
    this.more = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.leases) != null && v.length) for (let i = 0; i < v.length; i++) lol_kvs_v1_LeaseInfo.encode(v[i], w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.more) != null && v !== false) w.uint32(16).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_LeasesResult();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.leases.push(lol_kvs_v1_LeaseInfo.decode(r, r.size(), depth + 1)); break;
        case 16: m.more = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_Stats {
  constructor(properties) {
    this.part = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.part) != null) lol_kvs_v1_Part.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_Stats();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.part = lol_kvs_v1_Part.decode(r, r.size(), depth + 1, m.part); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_StatsResult {
  constructor(properties) {
    this.compactRevision = 0;
    this.keys = 0;
    this.bytes = 0;
    this.historyChanges = 0;
    this.historyBytes = 0;
    this.retentionRevisions = 0;
    this.retentionBytes = 0;
    this.leases = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.compactRevision) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.keys) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.bytes) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.historyChanges) != null && v !== 0) w.uint32(32).uint64(v);
    if ((v = m.historyBytes) != null && v !== 0) w.uint32(40).uint64(v);
    if ((v = m.retentionRevisions) != null && v !== 0) w.uint32(48).uint64(v);
    if ((v = m.retentionBytes) != null && v !== 0) w.uint32(56).uint64(v);
    if ((v = m.leases) != null && v !== 0) w.uint32(64).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_StatsResult();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.compactRevision = r.uint64(); break;
        case 16: m.keys = r.uint64(); break;
        case 24: m.bytes = r.uint64(); break;
        case 32: m.historyChanges = r.uint64(); break;
        case 40: m.historyBytes = r.uint64(); break;
        case 48: m.retentionRevisions = r.uint64(); break;
        case 56: m.retentionBytes = r.uint64(); break;
        case 64: m.leases = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_kvs_v1_FailureCode = $enum({"FAILURE_CODE_UNSPECIFIED":0,"FAILURE_CODE_INVALID":1,"FAILURE_CODE_COMPACTED":2,"FAILURE_CODE_FUTURE_REVISION":3,"FAILURE_CODE_TOO_MANY_KEYS":4,"FAILURE_CODE_RESPONSE_TOO_LARGE":5,"FAILURE_CODE_STALE_TOKEN":6,"FAILURE_CODE_TOO_MANY_GUARDS":7,"FAILURE_CODE_LEASE_NOT_FOUND":8,"FAILURE_CODE_LEASE_EXISTS":9,"FAILURE_CODE_KEY_NOT_FOUND":10,"FAILURE_CODE_MOVED":11});

class lol_kvs_v1_Failure {
  constructor(properties) {
    this.code = 0;
    this.message = "";
    this.token = 0;
    this.newestToken = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.code) != null && v !== 0) w.uint32(8).int32(v);
    if ((v = m.message) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.token) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.newestToken) != null && v !== 0) w.uint32(32).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_Failure();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.code = r.int32(); break;
        case 18: m.message = r.stringVerify(); break;
        case 24: m.token = r.uint64(); break;
        case 32: m.newestToken = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_KeepAliveRequest {
  constructor(properties) {
    this.group = "";
    this.leases = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.group) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.leases) != null && v.length) w.uint32(18).uint64s(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_KeepAliveRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.group = r.stringVerify(); break;
        case 16: m.leases.push(r.uint64()); break;
        case 18: r.uint64s(m.leases); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_KeepAliveResponse {
  constructor(properties) {
    this.ttls = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.ttls) != null && v.length) w.uint32(10).uint64s(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_KeepAliveResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.ttls.push(r.uint64()); break;
        case 10: r.uint64s(m.ttls); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_TimeToLiveRequest {
  constructor(properties) {
    this.group = "";
    this.leases = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.group) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.leases) != null && v.length) w.uint32(18).uint64s(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_TimeToLiveRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.group = r.stringVerify(); break;
        case 16: m.leases.push(r.uint64()); break;
        case 18: r.uint64s(m.leases); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_TimeToLiveResponse {
  constructor(properties) {
    this.leases = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.leases) != null && v.length) for (let i = 0; i < v.length; i++) lol_kvs_v1_LeaseTime.encode(v[i], w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_TimeToLiveResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.leases.push(lol_kvs_v1_LeaseTime.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_LeaseTime {
  constructor(properties) {
    this.id = 0;
    this.left = 0;
    this.ttl = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.left) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.ttl) != null && v !== 0) w.uint32(24).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_LeaseTime();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint64(); break;
        case 16: m.left = r.uint64(); break;
        case 24: m.ttl = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_WatchRequest {
  constructor(properties) {
    this.group = "";
    this.end = [];
    this.begin = [];
    this.credit = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.group) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.end) != null && v.length) w.uint32(18).uint32s(v);
    if ((v = m.begin) != null && v.length) for (let i = 0; i < v.length; i++) lol_kvs_v1_WatchBegin.encode(v[i], w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.credit) != null && v.length) for (let i = 0; i < v.length; i++) lol_kvs_v1_WatchCredit.encode(v[i], w.uint32(34).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_WatchRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.group = r.stringVerify(); break;
        case 16: m.end.push(r.uint32()); break;
        case 18: r.uint32s(m.end); break;
        case 26: m.begin.push(lol_kvs_v1_WatchBegin.decode(r, r.size(), depth + 1)); break;
        case 34: m.credit.push(lol_kvs_v1_WatchCredit.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_WatchBegin {
  constructor(properties) {
    this.id = 0;
    this.key = $noBytes;
    this.rangeEnd = $noBytes;
    this.revision = 0;
    this.previous = false;
    this.noPuts = false;
    this.noDeletes = false;
    this.credit = 0;
    this.move = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint32(v);
    if ((v = m.key) != null && v.length) w.uint32(18).bytes(v);
    if ((v = m.rangeEnd) != null && v.length) w.uint32(26).bytes(v);
    if ((v = m.revision) != null && v !== 0) w.uint32(32).uint64(v);
    if ((v = m.previous) != null && v !== false) w.uint32(40).bool(v);
    if ((v = m.noPuts) != null && v !== false) w.uint32(48).bool(v);
    if ((v = m.noDeletes) != null && v !== false) w.uint32(56).bool(v);
    if ((v = m.credit) != null && v !== 0) w.uint32(64).uint32(v);
    if ((v = m.move) != null && v !== 0) w.uint32(72).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_WatchBegin();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint32(); break;
        case 18: m.key = r.bytes(); break;
        case 26: m.rangeEnd = r.bytes(); break;
        case 32: m.revision = r.uint64(); break;
        case 40: m.previous = r.bool(); break;
        case 48: m.noPuts = r.bool(); break;
        case 56: m.noDeletes = r.bool(); break;
        case 64: m.credit = r.uint32(); break;
        case 72: m.move = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_WatchCredit {
  constructor(properties) {
    this.id = 0;
    this.credit = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint32(v);
    if ((v = m.credit) != null && v !== 0) w.uint32(16).uint32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_WatchCredit();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint32(); break;
        case 16: m.credit = r.uint32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_WatchAnswer {
  constructor(properties) {
    this.updates = [];
    this.leader = 0;
    this.sharded = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.updates) != null && v.length) for (let i = 0; i < v.length; i++) lol_kvs_v1_WatchUpdate.encode(v[i], w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.leader) != null && v !== 0) w.uint32(16).int32(v);
    if ((v = m.sharded) != null && v !== false) w.uint32(24).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_WatchAnswer();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.updates.push(lol_kvs_v1_WatchUpdate.decode(r, r.size(), depth + 1)); break;
        case 16: m.leader = r.int32(); break;
        case 24: m.sharded = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_kvs_v1_WatchLeader = $enum({"WATCH_LEADER_UNCHANGED":0,"WATCH_LEADER_KNOWN":1,"WATCH_LEADER_UNKNOWN":2});

class lol_kvs_v1_WatchUpdate {
  constructor(properties) {
    this.ids = [];
    this.revision = 0;
    this.events = [];
    this.more = false;
    this.end = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.ids) != null && v.length) w.uint32(10).uint32s(v);
    if ((v = m.revision) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.events) != null && v.length) for (let i = 0; i < v.length; i++) lol_kvs_v1_WatchEvent.encode(v[i], w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.more) != null && v !== false) w.uint32(32).bool(v);
    if ((v = m.end) != null) lol_kvs_v1_WatchEnd.encode(v, w.uint32(42).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_WatchUpdate();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.ids.push(r.uint32()); break;
        case 10: r.uint32s(m.ids); break;
        case 16: m.revision = r.uint64(); break;
        case 26: m.events.push(lol_kvs_v1_WatchEvent.decode(r, r.size(), depth + 1)); break;
        case 32: m.more = r.bool(); break;
        case 42: m.end = lol_kvs_v1_WatchEnd.decode(r, r.size(), depth + 1, m.end); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_WatchEvent {
  constructor(properties) {
    this.kv = null;
    this.deleted = false;
    this.previous = null;
    this.partial = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.kv) != null) lol_kvs_v1_KeyValue.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.deleted) != null && v !== false) w.uint32(16).bool(v);
    if ((v = m.previous) != null) lol_kvs_v1_KeyValue.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.partial) != null && v !== false) w.uint32(32).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_WatchEvent();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.kv = lol_kvs_v1_KeyValue.decode(r, r.size(), depth + 1, m.kv); break;
        case 16: m.deleted = r.bool(); break;
        case 26: m.previous = lol_kvs_v1_KeyValue.decode(r, r.size(), depth + 1, m.previous); break;
        case 32: m.partial = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_WatchEnd {
  constructor(properties) {
    this.code = 0;
    this.message = "";
    this.oldestRevision = 0;
    this.moved = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.code) != null && v !== 0) w.uint32(8).int32(v);
    if ((v = m.message) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.oldestRevision) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.moved) != null) lol_kvs_v1_WatchMoved.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_WatchEnd();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.code = r.int32(); break;
        case 18: m.message = r.stringVerify(); break;
        case 24: m.oldestRevision = r.uint64(); break;
        case 34: m.moved = lol_kvs_v1_WatchMoved.decode(r, r.size(), depth + 1, m.moved); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_kvs_v1_WatchMoved {
  constructor(properties) {
    this.key = $noBytes;
    this.rangeEnd = $noBytes;
    this.revision = 0;
    this.move = 0;
    this.group = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.key) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.rangeEnd) != null && v.length) w.uint32(18).bytes(v);
    if ((v = m.revision) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.move) != null && v !== 0) w.uint32(32).uint64(v);
    if ((v = m.group) != null && v !== "") w.uint32(42).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_kvs_v1_WatchMoved();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.key = r.bytes(); break;
        case 18: m.rangeEnd = r.bytes(); break;
        case 24: m.revision = r.uint64(); break;
        case 32: m.move = r.uint64(); break;
        case 42: m.group = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_kvs_v1 = {
  Command: lol_kvs_v1_Command,
  Query: lol_kvs_v1_Query,
  Response: lol_kvs_v1_Response,
  KeyValue: lol_kvs_v1_KeyValue,
  Guarded: lol_kvs_v1_Guarded,
  Put: lol_kvs_v1_Put,
  PutResult: lol_kvs_v1_PutResult,
  DeleteRange: lol_kvs_v1_DeleteRange,
  DeleteRangeResult: lol_kvs_v1_DeleteRangeResult,
  Range: lol_kvs_v1_Range,
  RangeResult: lol_kvs_v1_RangeResult,
  Relation: lol_kvs_v1_Relation,
  Compare: lol_kvs_v1_Compare,
  Txn: lol_kvs_v1_Txn,
  Operation: lol_kvs_v1_Operation,
  TxnResult: lol_kvs_v1_TxnResult,
  OperationResult: lol_kvs_v1_OperationResult,
  Compact: lol_kvs_v1_Compact,
  CompactResult: lol_kvs_v1_CompactResult,
  SetRetention: lol_kvs_v1_SetRetention,
  SetRetentionResult: lol_kvs_v1_SetRetentionResult,
  LeaseGrant: lol_kvs_v1_LeaseGrant,
  LeaseGrantResult: lol_kvs_v1_LeaseGrantResult,
  LeaseRevoke: lol_kvs_v1_LeaseRevoke,
  LeaseRevokeResult: lol_kvs_v1_LeaseRevokeResult,
  LeaseExpire: lol_kvs_v1_LeaseExpire,
  LeaseExpireResult: lol_kvs_v1_LeaseExpireResult,
  LeaseCheckpoint: lol_kvs_v1_LeaseCheckpoint,
  LeaseCheckpointResult: lol_kvs_v1_LeaseCheckpointResult,
  Part: lol_kvs_v1_Part,
  Lease: lol_kvs_v1_Lease,
  LeaseResult: lol_kvs_v1_LeaseResult,
  LeaseInfo: lol_kvs_v1_LeaseInfo,
  Leases: lol_kvs_v1_Leases,
  LeasesResult: lol_kvs_v1_LeasesResult,
  Stats: lol_kvs_v1_Stats,
  StatsResult: lol_kvs_v1_StatsResult,
  FailureCode: lol_kvs_v1_FailureCode,
  Failure: lol_kvs_v1_Failure,
  KeepAliveRequest: lol_kvs_v1_KeepAliveRequest,
  KeepAliveResponse: lol_kvs_v1_KeepAliveResponse,
  TimeToLiveRequest: lol_kvs_v1_TimeToLiveRequest,
  TimeToLiveResponse: lol_kvs_v1_TimeToLiveResponse,
  LeaseTime: lol_kvs_v1_LeaseTime,
  WatchRequest: lol_kvs_v1_WatchRequest,
  WatchBegin: lol_kvs_v1_WatchBegin,
  WatchCredit: lol_kvs_v1_WatchCredit,
  WatchAnswer: lol_kvs_v1_WatchAnswer,
  WatchLeader: lol_kvs_v1_WatchLeader,
  WatchUpdate: lol_kvs_v1_WatchUpdate,
  WatchEvent: lol_kvs_v1_WatchEvent,
  WatchEnd: lol_kvs_v1_WatchEnd,
  WatchMoved: lol_kvs_v1_WatchMoved,
};

const lol_kvs = {
  v1: lol_kvs_v1,
};

const lol = {
  kvs: lol_kvs,
};

export { lol };

export const proto = lol.kvs.v1;
