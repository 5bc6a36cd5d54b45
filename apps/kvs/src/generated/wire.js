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

/** The nearest safe integer. */
function $saturated(value) {
  return typeof value === "number" ? value : value < 0 ? Number.MIN_SAFE_INTEGER : Number.MAX_SAFE_INTEGER;
}

class etcdserverpb_ResponseHeader {
  constructor(properties) {
    this.cluster_id = 0;
    this.member_id = 0;
    this.revision = 0;
    this.raft_term = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.cluster_id) != null && v !== 0) typeof v === "bigint" ? w.uint32(8).bigint64(v) : w.uint32(8).uint64(v);
    if ((v = m.member_id) != null && v !== 0) typeof v === "bigint" ? w.uint32(16).bigint64(v) : w.uint32(16).uint64(v);
    if ((v = m.revision) != null && v !== 0) typeof v === "bigint" ? w.uint32(24).bigint64(v) : w.uint32(24).int64(v);
    if ((v = m.raft_term) != null && v !== 0) typeof v === "bigint" ? w.uint32(32).bigint64(v) : w.uint32(32).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_ResponseHeader();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.cluster_id = $saturated(r.exactUint64()); break;
        case 16: m.member_id = $saturated(r.exactUint64()); break;
        case 24: m.revision = $saturated(r.exactInt64()); break;
        case 32: m.raft_term = $saturated(r.exactUint64()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_KeyValue {
  constructor(properties) {
    this.key = $noBytes;
    this.create_revision = 0;
    this.mod_revision = 0;
    this.version = 0;
    this.value = $noBytes;
    this.lease = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.key) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.create_revision) != null && v !== 0) typeof v === "bigint" ? w.uint32(16).bigint64(v) : w.uint32(16).int64(v);
    if ((v = m.mod_revision) != null && v !== 0) typeof v === "bigint" ? w.uint32(24).bigint64(v) : w.uint32(24).int64(v);
    if ((v = m.version) != null && v !== 0) typeof v === "bigint" ? w.uint32(32).bigint64(v) : w.uint32(32).int64(v);
    if ((v = m.value) != null && v.length) w.uint32(42).bytes(v);
    if ((v = m.lease) != null && v !== 0) typeof v === "bigint" ? w.uint32(48).bigint64(v) : w.uint32(48).int64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_KeyValue();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.key = r.bytes(); break;
        case 16: m.create_revision = $saturated(r.exactInt64()); break;
        case 24: m.mod_revision = $saturated(r.exactInt64()); break;
        case 32: m.version = $saturated(r.exactInt64()); break;
        case 42: m.value = r.bytes(); break;
        case 48: m.lease = r.exactInt64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const etcdserverpb_RangeRequest_SortOrder = $enum({"NONE":0,"ASCEND":1,"DESCEND":2});

const etcdserverpb_RangeRequest_SortTarget = $enum({"KEY":0,"VERSION":1,"CREATE":2,"MOD":3,"VALUE":4});

class etcdserverpb_RangeRequest {
  constructor(properties) {
    this.key = $noBytes;
    this.range_end = $noBytes;
    this.limit = 0;
    this.revision = 0;
    this.sort_order = 0;
    this.sort_target = 0;
    this.serializable = false;
    this.keys_only = false;
    this.count_only = false;
    this.min_mod_revision = 0;
    this.max_mod_revision = 0;
    this.min_create_revision = 0;
    this.max_create_revision = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.key) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.range_end) != null && v.length) w.uint32(18).bytes(v);
    if ((v = m.limit) != null && v !== 0) typeof v === "bigint" ? w.uint32(24).bigint64(v) : w.uint32(24).int64(v);
    if ((v = m.revision) != null && v !== 0) typeof v === "bigint" ? w.uint32(32).bigint64(v) : w.uint32(32).int64(v);
    if ((v = m.sort_order) != null && v !== 0) w.uint32(40).int32(v);
    if ((v = m.sort_target) != null && v !== 0) w.uint32(48).int32(v);
    if ((v = m.serializable) != null && v !== false) w.uint32(56).bool(v);
    if ((v = m.keys_only) != null && v !== false) w.uint32(64).bool(v);
    if ((v = m.count_only) != null && v !== false) w.uint32(72).bool(v);
    if ((v = m.min_mod_revision) != null && v !== 0) typeof v === "bigint" ? w.uint32(80).bigint64(v) : w.uint32(80).int64(v);
    if ((v = m.max_mod_revision) != null && v !== 0) typeof v === "bigint" ? w.uint32(88).bigint64(v) : w.uint32(88).int64(v);
    if ((v = m.min_create_revision) != null && v !== 0) typeof v === "bigint" ? w.uint32(96).bigint64(v) : w.uint32(96).int64(v);
    if ((v = m.max_create_revision) != null && v !== 0) typeof v === "bigint" ? w.uint32(104).bigint64(v) : w.uint32(104).int64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_RangeRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.key = r.bytes(); break;
        case 18: m.range_end = r.bytes(); break;
        case 24: m.limit = $saturated(r.exactInt64()); break;
        case 32: m.revision = $saturated(r.exactInt64()); break;
        case 40: m.sort_order = r.int32(); break;
        case 48: m.sort_target = r.int32(); break;
        case 56: m.serializable = r.bool(); break;
        case 64: m.keys_only = r.bool(); break;
        case 72: m.count_only = r.bool(); break;
        case 80: m.min_mod_revision = $saturated(r.exactInt64()); break;
        case 88: m.max_mod_revision = $saturated(r.exactInt64()); break;
        case 96: m.min_create_revision = $saturated(r.exactInt64()); break;
        case 104: m.max_create_revision = $saturated(r.exactInt64()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}
etcdserverpb_RangeRequest.SortOrder = etcdserverpb_RangeRequest_SortOrder;
etcdserverpb_RangeRequest.SortTarget = etcdserverpb_RangeRequest_SortTarget;

class etcdserverpb_RangeResponse {
  constructor(properties) {
    this.header = null;
    this.kvs = [];
    this.more = false;
    this.count = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.kvs) != null && v.length) for (let i = 0; i < v.length; i++) etcdserverpb_KeyValue.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.more) != null && v !== false) w.uint32(24).bool(v);
    if ((v = m.count) != null && v !== 0) typeof v === "bigint" ? w.uint32(32).bigint64(v) : w.uint32(32).int64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_RangeResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.kvs.push(etcdserverpb_KeyValue.decode(r, r.size(), depth + 1)); break;
        case 24: m.more = r.bool(); break;
        case 32: m.count = $saturated(r.exactInt64()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_RangeStreamResponse {
  constructor(properties) {
    this.range_response = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.range_response) != null) etcdserverpb_RangeResponse.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_RangeStreamResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.range_response = etcdserverpb_RangeResponse.decode(r, r.size(), depth + 1, m.range_response); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_PutRequest {
  constructor(properties) {
    this.key = $noBytes;
    this.value = $noBytes;
    this.lease = 0;
    this.prev_kv = false;
    this.ignore_value = false;
    this.ignore_lease = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.key) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.value) != null && v.length) w.uint32(18).bytes(v);
    if ((v = m.lease) != null && v !== 0) typeof v === "bigint" ? w.uint32(24).bigint64(v) : w.uint32(24).int64(v);
    if ((v = m.prev_kv) != null && v !== false) w.uint32(32).bool(v);
    if ((v = m.ignore_value) != null && v !== false) w.uint32(40).bool(v);
    if ((v = m.ignore_lease) != null && v !== false) w.uint32(48).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_PutRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.key = r.bytes(); break;
        case 18: m.value = r.bytes(); break;
        case 24: m.lease = r.exactInt64(); break;
        case 32: m.prev_kv = r.bool(); break;
        case 40: m.ignore_value = r.bool(); break;
        case 48: m.ignore_lease = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_PutResponse {
  constructor(properties) {
    this.header = null;
    this.prev_kv = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.prev_kv) != null) etcdserverpb_KeyValue.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_PutResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.prev_kv = etcdserverpb_KeyValue.decode(r, r.size(), depth + 1, m.prev_kv); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_DeleteRangeRequest {
  constructor(properties) {
    this.key = $noBytes;
    this.range_end = $noBytes;
    this.prev_kv = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.key) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.range_end) != null && v.length) w.uint32(18).bytes(v);
    if ((v = m.prev_kv) != null && v !== false) w.uint32(24).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_DeleteRangeRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.key = r.bytes(); break;
        case 18: m.range_end = r.bytes(); break;
        case 24: m.prev_kv = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_DeleteRangeResponse {
  constructor(properties) {
    this.header = null;
    this.deleted = 0;
    this.prev_kvs = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.deleted) != null && v !== 0) typeof v === "bigint" ? w.uint32(16).bigint64(v) : w.uint32(16).int64(v);
    if ((v = m.prev_kvs) != null && v.length) for (let i = 0; i < v.length; i++) etcdserverpb_KeyValue.encode(v[i], w.uint32(26).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_DeleteRangeResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 16: m.deleted = $saturated(r.exactInt64()); break;
        case 26: m.prev_kvs.push(etcdserverpb_KeyValue.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_RequestOp {
  constructor(properties) {
    this.request_range = null;
    this.request_put = null;
    this.request_delete_range = null;
    this.request_txn = null;
    this.request = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["request_range","request_put","request_delete_range","request_txn"]) if (this[name] !== null) this.request = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.request_range) != null) etcdserverpb_RangeRequest.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.request_put) != null) etcdserverpb_PutRequest.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.request_delete_range) != null) etcdserverpb_DeleteRangeRequest.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.request_txn) != null) etcdserverpb_TxnRequest.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_RequestOp();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: { const v = etcdserverpb_RangeRequest.decode(r, r.size(), depth + 1, m.request_range); if (m.request !== undefined) m[m.request] = null; m.request = "request_range"; m.request_range = v; break; }
        case 18: { const v = etcdserverpb_PutRequest.decode(r, r.size(), depth + 1, m.request_put); if (m.request !== undefined) m[m.request] = null; m.request = "request_put"; m.request_put = v; break; }
        case 26: { const v = etcdserverpb_DeleteRangeRequest.decode(r, r.size(), depth + 1, m.request_delete_range); if (m.request !== undefined) m[m.request] = null; m.request = "request_delete_range"; m.request_delete_range = v; break; }
        case 34: { const v = etcdserverpb_TxnRequest.decode(r, r.size(), depth + 1, m.request_txn); if (m.request !== undefined) m[m.request] = null; m.request = "request_txn"; m.request_txn = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_ResponseOp {
  constructor(properties) {
    this.response_range = null;
    this.response_put = null;
    this.response_delete_range = null;
    this.response_txn = null;
    this.response = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["response_range","response_put","response_delete_range","response_txn"]) if (this[name] !== null) this.response = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.response_range) != null) etcdserverpb_RangeResponse.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.response_put) != null) etcdserverpb_PutResponse.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.response_delete_range) != null) etcdserverpb_DeleteRangeResponse.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.response_txn) != null) etcdserverpb_TxnResponse.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_ResponseOp();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: { const v = etcdserverpb_RangeResponse.decode(r, r.size(), depth + 1, m.response_range); if (m.response !== undefined) m[m.response] = null; m.response = "response_range"; m.response_range = v; break; }
        case 18: { const v = etcdserverpb_PutResponse.decode(r, r.size(), depth + 1, m.response_put); if (m.response !== undefined) m[m.response] = null; m.response = "response_put"; m.response_put = v; break; }
        case 26: { const v = etcdserverpb_DeleteRangeResponse.decode(r, r.size(), depth + 1, m.response_delete_range); if (m.response !== undefined) m[m.response] = null; m.response = "response_delete_range"; m.response_delete_range = v; break; }
        case 34: { const v = etcdserverpb_TxnResponse.decode(r, r.size(), depth + 1, m.response_txn); if (m.response !== undefined) m[m.response] = null; m.response = "response_txn"; m.response_txn = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const etcdserverpb_Compare_CompareResult = $enum({"EQUAL":0,"GREATER":1,"LESS":2,"NOT_EQUAL":3});

const etcdserverpb_Compare_CompareTarget = $enum({"VERSION":0,"CREATE":1,"MOD":2,"VALUE":3,"LEASE":4});

class etcdserverpb_Compare {
  constructor(properties) {
    this.result = 0;
    this.target = 0;
    this.key = $noBytes;
    this.version = null;
    this.create_revision = null;
    this.mod_revision = null;
    this.value = null;
    this.lease = null;
    this.range_end = $noBytes;
    this.target_union = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["version","create_revision","mod_revision","value","lease"]) if (this[name] !== null) this.target_union = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.result) != null && v !== 0) w.uint32(8).int32(v);
    if ((v = m.target) != null && v !== 0) w.uint32(16).int32(v);
    if ((v = m.key) != null && v.length) w.uint32(26).bytes(v);
    if ((v = m.version) != null) typeof v === "bigint" ? w.uint32(32).bigint64(v) : w.uint32(32).int64(v);
    if ((v = m.create_revision) != null) typeof v === "bigint" ? w.uint32(40).bigint64(v) : w.uint32(40).int64(v);
    if ((v = m.mod_revision) != null) typeof v === "bigint" ? w.uint32(48).bigint64(v) : w.uint32(48).int64(v);
    if ((v = m.value) != null) w.uint32(58).bytes(v);
    if ((v = m.lease) != null) typeof v === "bigint" ? w.uint32(64).bigint64(v) : w.uint32(64).int64(v);
    if ((v = m.range_end) != null && v.length) w.uint32(514).bytes(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_Compare();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.result = r.int32(); break;
        case 16: m.target = r.int32(); break;
        case 26: m.key = r.bytes(); break;
        case 32: { const v = $saturated(r.exactInt64()); if (m.target_union !== undefined) m[m.target_union] = null; m.target_union = "version"; m.version = v; break; }
        case 40: { const v = $saturated(r.exactInt64()); if (m.target_union !== undefined) m[m.target_union] = null; m.target_union = "create_revision"; m.create_revision = v; break; }
        case 48: { const v = $saturated(r.exactInt64()); if (m.target_union !== undefined) m[m.target_union] = null; m.target_union = "mod_revision"; m.mod_revision = v; break; }
        case 58: { const v = r.bytes(); if (m.target_union !== undefined) m[m.target_union] = null; m.target_union = "value"; m.value = v; break; }
        case 64: { const v = r.exactInt64(); if (m.target_union !== undefined) m[m.target_union] = null; m.target_union = "lease"; m.lease = v; break; }
        case 514: m.range_end = r.bytes(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}
etcdserverpb_Compare.CompareResult = etcdserverpb_Compare_CompareResult;
etcdserverpb_Compare.CompareTarget = etcdserverpb_Compare_CompareTarget;

class etcdserverpb_TxnRequest {
  constructor(properties) {
    this.compare = [];
    this.success = [];
    this.failure = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.compare) != null && v.length) for (let i = 0; i < v.length; i++) etcdserverpb_Compare.encode(v[i], w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.success) != null && v.length) for (let i = 0; i < v.length; i++) etcdserverpb_RequestOp.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.failure) != null && v.length) for (let i = 0; i < v.length; i++) etcdserverpb_RequestOp.encode(v[i], w.uint32(26).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_TxnRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.compare.push(etcdserverpb_Compare.decode(r, r.size(), depth + 1)); break;
        case 18: m.success.push(etcdserverpb_RequestOp.decode(r, r.size(), depth + 1)); break;
        case 26: m.failure.push(etcdserverpb_RequestOp.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_TxnResponse {
  constructor(properties) {
    this.header = null;
    this.succeeded = false;
    this.responses = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.succeeded) != null && v !== false) w.uint32(16).bool(v);
    if ((v = m.responses) != null && v.length) for (let i = 0; i < v.length; i++) etcdserverpb_ResponseOp.encode(v[i], w.uint32(26).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_TxnResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 16: m.succeeded = r.bool(); break;
        case 26: m.responses.push(etcdserverpb_ResponseOp.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_CompactionRequest {
  constructor(properties) {
    this.revision = 0;
    this.physical = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.revision) != null && v !== 0) typeof v === "bigint" ? w.uint32(8).bigint64(v) : w.uint32(8).int64(v);
    if ((v = m.physical) != null && v !== false) w.uint32(16).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_CompactionRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.revision = $saturated(r.exactInt64()); break;
        case 16: m.physical = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_CompactionResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_CompactionResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const etcdserverpb_Event_EventType = $enum({"PUT":0,"DELETE":1});

class etcdserverpb_Event {
  constructor(properties) {
    this.type = 0;
    this.kv = null;
    this.prev_kv = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.type) != null && v !== 0) w.uint32(8).int32(v);
    if ((v = m.kv) != null) etcdserverpb_KeyValue.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.prev_kv) != null) etcdserverpb_KeyValue.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_Event();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.type = r.int32(); break;
        case 18: m.kv = etcdserverpb_KeyValue.decode(r, r.size(), depth + 1, m.kv); break;
        case 26: m.prev_kv = etcdserverpb_KeyValue.decode(r, r.size(), depth + 1, m.prev_kv); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}
etcdserverpb_Event.EventType = etcdserverpb_Event_EventType;

class etcdserverpb_WatchRequest {
  constructor(properties) {
    this.create_request = null;
    this.cancel_request = null;
    this.progress_request = null;
    this.request_union = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["create_request","cancel_request","progress_request"]) if (this[name] !== null) this.request_union = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.create_request) != null) etcdserverpb_WatchCreateRequest.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.cancel_request) != null) etcdserverpb_WatchCancelRequest.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.progress_request) != null) etcdserverpb_WatchProgressRequest.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_WatchRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: { const v = etcdserverpb_WatchCreateRequest.decode(r, r.size(), depth + 1, m.create_request); if (m.request_union !== undefined) m[m.request_union] = null; m.request_union = "create_request"; m.create_request = v; break; }
        case 18: { const v = etcdserverpb_WatchCancelRequest.decode(r, r.size(), depth + 1, m.cancel_request); if (m.request_union !== undefined) m[m.request_union] = null; m.request_union = "cancel_request"; m.cancel_request = v; break; }
        case 26: { const v = etcdserverpb_WatchProgressRequest.decode(r, r.size(), depth + 1, m.progress_request); if (m.request_union !== undefined) m[m.request_union] = null; m.request_union = "progress_request"; m.progress_request = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const etcdserverpb_WatchCreateRequest_FilterType = $enum({"NOPUT":0,"NODELETE":1});

class etcdserverpb_WatchCreateRequest {
  constructor(properties) {
    this.key = $noBytes;
    this.range_end = $noBytes;
    this.start_revision = 0;
    this.progress_notify = false;
    this.filters = [];
    this.prev_kv = false;
    this.watch_id = 0;
    this.fragment = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.key) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.range_end) != null && v.length) w.uint32(18).bytes(v);
    if ((v = m.start_revision) != null && v !== 0) typeof v === "bigint" ? w.uint32(24).bigint64(v) : w.uint32(24).int64(v);
    if ((v = m.progress_notify) != null && v !== false) w.uint32(32).bool(v);
    if ((v = m.filters) != null && v.length) w.uint32(42).int32s(v);
    if ((v = m.prev_kv) != null && v !== false) w.uint32(48).bool(v);
    if ((v = m.watch_id) != null && v !== 0) typeof v === "bigint" ? w.uint32(56).bigint64(v) : w.uint32(56).int64(v);
    if ((v = m.fragment) != null && v !== false) w.uint32(64).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_WatchCreateRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.key = r.bytes(); break;
        case 18: m.range_end = r.bytes(); break;
        case 24: m.start_revision = $saturated(r.exactInt64()); break;
        case 32: m.progress_notify = r.bool(); break;
        case 40: m.filters.push(r.int32()); break;
        case 42: r.int32s(m.filters); break;
        case 48: m.prev_kv = r.bool(); break;
        case 56: m.watch_id = r.exactInt64(); break;
        case 64: m.fragment = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}
etcdserverpb_WatchCreateRequest.FilterType = etcdserverpb_WatchCreateRequest_FilterType;

class etcdserverpb_WatchCancelRequest {
  constructor(properties) {
    this.watch_id = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.watch_id) != null && v !== 0) typeof v === "bigint" ? w.uint32(8).bigint64(v) : w.uint32(8).int64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_WatchCancelRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.watch_id = r.exactInt64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_WatchProgressRequest {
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
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_WatchProgressRequest();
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

class etcdserverpb_WatchResponse {
  constructor(properties) {
    this.header = null;
    this.watch_id = 0;
    this.created = false;
    this.canceled = false;
    this.compact_revision = 0;
    this.cancel_reason = "";
    this.fragment = false;
    this.events = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.watch_id) != null && v !== 0) typeof v === "bigint" ? w.uint32(16).bigint64(v) : w.uint32(16).int64(v);
    if ((v = m.created) != null && v !== false) w.uint32(24).bool(v);
    if ((v = m.canceled) != null && v !== false) w.uint32(32).bool(v);
    if ((v = m.compact_revision) != null && v !== 0) typeof v === "bigint" ? w.uint32(40).bigint64(v) : w.uint32(40).int64(v);
    if ((v = m.cancel_reason) != null && v !== "") w.uint32(50).string(v);
    if ((v = m.fragment) != null && v !== false) w.uint32(56).bool(v);
    if ((v = m.events) != null && v.length) for (let i = 0; i < v.length; i++) etcdserverpb_Event.encode(v[i], w.uint32(90).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_WatchResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 16: m.watch_id = r.exactInt64(); break;
        case 24: m.created = r.bool(); break;
        case 32: m.canceled = r.bool(); break;
        case 40: m.compact_revision = $saturated(r.exactInt64()); break;
        case 50: m.cancel_reason = r.stringVerify(); break;
        case 56: m.fragment = r.bool(); break;
        case 90: m.events.push(etcdserverpb_Event.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_LeaseGrantRequest {
  constructor(properties) {
    this.TTL = 0;
    this.ID = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.TTL) != null && v !== 0) typeof v === "bigint" ? w.uint32(8).bigint64(v) : w.uint32(8).int64(v);
    if ((v = m.ID) != null && v !== 0) typeof v === "bigint" ? w.uint32(16).bigint64(v) : w.uint32(16).int64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_LeaseGrantRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.TTL = $saturated(r.exactInt64()); break;
        case 16: m.ID = r.exactInt64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_LeaseGrantResponse {
  constructor(properties) {
    this.header = null;
    this.ID = 0;
    this.TTL = 0;
    this.error = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.ID) != null && v !== 0) typeof v === "bigint" ? w.uint32(16).bigint64(v) : w.uint32(16).int64(v);
    if ((v = m.TTL) != null && v !== 0) typeof v === "bigint" ? w.uint32(24).bigint64(v) : w.uint32(24).int64(v);
    if ((v = m.error) != null && v !== "") w.uint32(34).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_LeaseGrantResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 16: m.ID = r.exactInt64(); break;
        case 24: m.TTL = $saturated(r.exactInt64()); break;
        case 34: m.error = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_LeaseRevokeRequest {
  constructor(properties) {
    this.ID = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.ID) != null && v !== 0) typeof v === "bigint" ? w.uint32(8).bigint64(v) : w.uint32(8).int64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_LeaseRevokeRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.ID = r.exactInt64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_LeaseRevokeResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_LeaseRevokeResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_LeaseKeepAliveRequest {
  constructor(properties) {
    this.ID = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.ID) != null && v !== 0) typeof v === "bigint" ? w.uint32(8).bigint64(v) : w.uint32(8).int64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_LeaseKeepAliveRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.ID = r.exactInt64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_LeaseKeepAliveResponse {
  constructor(properties) {
    this.header = null;
    this.ID = 0;
    this.TTL = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.ID) != null && v !== 0) typeof v === "bigint" ? w.uint32(16).bigint64(v) : w.uint32(16).int64(v);
    if ((v = m.TTL) != null && v !== 0) typeof v === "bigint" ? w.uint32(24).bigint64(v) : w.uint32(24).int64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_LeaseKeepAliveResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 16: m.ID = r.exactInt64(); break;
        case 24: m.TTL = $saturated(r.exactInt64()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_LeaseTimeToLiveRequest {
  constructor(properties) {
    this.ID = 0;
    this.keys = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.ID) != null && v !== 0) typeof v === "bigint" ? w.uint32(8).bigint64(v) : w.uint32(8).int64(v);
    if ((v = m.keys) != null && v !== false) w.uint32(16).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_LeaseTimeToLiveRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.ID = r.exactInt64(); break;
        case 16: m.keys = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_LeaseTimeToLiveResponse {
  constructor(properties) {
    this.header = null;
    this.ID = 0;
    this.TTL = 0;
    this.grantedTTL = 0;
    this.keys = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.ID) != null && v !== 0) typeof v === "bigint" ? w.uint32(16).bigint64(v) : w.uint32(16).int64(v);
    if ((v = m.TTL) != null && v !== 0) typeof v === "bigint" ? w.uint32(24).bigint64(v) : w.uint32(24).int64(v);
    if ((v = m.grantedTTL) != null && v !== 0) typeof v === "bigint" ? w.uint32(32).bigint64(v) : w.uint32(32).int64(v);
    if ((v = m.keys) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(42).bytes(v[i]);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_LeaseTimeToLiveResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 16: m.ID = r.exactInt64(); break;
        case 24: m.TTL = $saturated(r.exactInt64()); break;
        case 32: m.grantedTTL = $saturated(r.exactInt64()); break;
        case 42: m.keys.push(r.bytes()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_LeaseLeasesRequest {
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
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_LeaseLeasesRequest();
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

class etcdserverpb_LeaseStatus {
  constructor(properties) {
    this.ID = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.ID) != null && v !== 0) typeof v === "bigint" ? w.uint32(8).bigint64(v) : w.uint32(8).int64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_LeaseStatus();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.ID = r.exactInt64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_LeaseLeasesResponse {
  constructor(properties) {
    this.header = null;
    this.leases = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.leases) != null && v.length) for (let i = 0; i < v.length; i++) etcdserverpb_LeaseStatus.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_LeaseLeasesResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.leases.push(etcdserverpb_LeaseStatus.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_Member {
  constructor(properties) {
    this.ID = 0;
    this.name = "";
    this.peerURLs = [];
    this.clientURLs = [];
    this.isLearner = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.ID) != null && v !== 0) typeof v === "bigint" ? w.uint32(8).bigint64(v) : w.uint32(8).uint64(v);
    if ((v = m.name) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.peerURLs) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(26).string(v[i]);
    if ((v = m.clientURLs) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(34).string(v[i]);
    if ((v = m.isLearner) != null && v !== false) w.uint32(40).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_Member();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.ID = r.exactUint64(); break;
        case 18: m.name = r.stringVerify(); break;
        case 26: m.peerURLs.push(r.stringVerify()); break;
        case 34: m.clientURLs.push(r.stringVerify()); break;
        case 40: m.isLearner = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_MemberListRequest {
  constructor(properties) {
    this.linearizable = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.linearizable) != null && v !== false) w.uint32(8).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_MemberListRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.linearizable = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_MemberListResponse {
  constructor(properties) {
    this.header = null;
    this.members = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.members) != null && v.length) for (let i = 0; i < v.length; i++) etcdserverpb_Member.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_MemberListResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.members.push(etcdserverpb_Member.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const etcdserverpb_AlarmType = $enum({"NONE":0,"NOSPACE":1,"CORRUPT":2});

const etcdserverpb_AlarmRequest_AlarmAction = $enum({"GET":0,"ACTIVATE":1,"DEACTIVATE":2});

class etcdserverpb_AlarmRequest {
  constructor(properties) {
    this.action = 0;
    this.memberID = 0;
    this.alarm = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.action) != null && v !== 0) w.uint32(8).int32(v);
    if ((v = m.memberID) != null && v !== 0) typeof v === "bigint" ? w.uint32(16).bigint64(v) : w.uint32(16).uint64(v);
    if ((v = m.alarm) != null && v !== 0) w.uint32(24).int32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AlarmRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.action = r.int32(); break;
        case 16: m.memberID = $saturated(r.exactUint64()); break;
        case 24: m.alarm = r.int32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}
etcdserverpb_AlarmRequest.AlarmAction = etcdserverpb_AlarmRequest_AlarmAction;

class etcdserverpb_AlarmMember {
  constructor(properties) {
    this.memberID = 0;
    this.alarm = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.memberID) != null && v !== 0) typeof v === "bigint" ? w.uint32(8).bigint64(v) : w.uint32(8).uint64(v);
    if ((v = m.alarm) != null && v !== 0) w.uint32(16).int32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AlarmMember();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.memberID = $saturated(r.exactUint64()); break;
        case 16: m.alarm = r.int32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AlarmResponse {
  constructor(properties) {
    this.header = null;
    this.alarms = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.alarms) != null && v.length) for (let i = 0; i < v.length; i++) etcdserverpb_AlarmMember.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AlarmResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.alarms.push(etcdserverpb_AlarmMember.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_StatusRequest {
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
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_StatusRequest();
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

class etcdserverpb_StatusResponse {
  constructor(properties) {
    this.header = null;
    this.version = "";
    this.dbSize = 0;
    this.leader = 0;
    this.raftIndex = 0;
    this.raftTerm = 0;
    this.raftAppliedIndex = 0;
    this.errors = [];
    this.dbSizeInUse = 0;
    this.isLearner = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.version) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.dbSize) != null && v !== 0) typeof v === "bigint" ? w.uint32(24).bigint64(v) : w.uint32(24).int64(v);
    if ((v = m.leader) != null && v !== 0) typeof v === "bigint" ? w.uint32(32).bigint64(v) : w.uint32(32).uint64(v);
    if ((v = m.raftIndex) != null && v !== 0) typeof v === "bigint" ? w.uint32(40).bigint64(v) : w.uint32(40).uint64(v);
    if ((v = m.raftTerm) != null && v !== 0) typeof v === "bigint" ? w.uint32(48).bigint64(v) : w.uint32(48).uint64(v);
    if ((v = m.raftAppliedIndex) != null && v !== 0) typeof v === "bigint" ? w.uint32(56).bigint64(v) : w.uint32(56).uint64(v);
    if ((v = m.errors) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(66).string(v[i]);
    if ((v = m.dbSizeInUse) != null && v !== 0) typeof v === "bigint" ? w.uint32(72).bigint64(v) : w.uint32(72).int64(v);
    if ((v = m.isLearner) != null && v !== false) w.uint32(80).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_StatusResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.version = r.stringVerify(); break;
        case 24: m.dbSize = $saturated(r.exactInt64()); break;
        case 32: m.leader = $saturated(r.exactUint64()); break;
        case 40: m.raftIndex = $saturated(r.exactUint64()); break;
        case 48: m.raftTerm = $saturated(r.exactUint64()); break;
        case 56: m.raftAppliedIndex = $saturated(r.exactUint64()); break;
        case 66: m.errors.push(r.stringVerify()); break;
        case 72: m.dbSizeInUse = $saturated(r.exactInt64()); break;
        case 80: m.isLearner = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_DefragmentRequest {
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
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_DefragmentRequest();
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

class etcdserverpb_DefragmentResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_DefragmentResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_MoveLeaderRequest {
  constructor(properties) {
    this.targetID = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.targetID) != null && v !== 0) typeof v === "bigint" ? w.uint32(8).bigint64(v) : w.uint32(8).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_MoveLeaderRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.targetID = $saturated(r.exactUint64()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_MoveLeaderResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_MoveLeaderResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthStatusRequest {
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
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthStatusRequest();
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

class etcdserverpb_AuthStatusResponse {
  constructor(properties) {
    this.header = null;
    this.enabled = false;
    this.authRevision = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.enabled) != null && v !== false) w.uint32(16).bool(v);
    if ((v = m.authRevision) != null && v !== 0) typeof v === "bigint" ? w.uint32(24).bigint64(v) : w.uint32(24).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthStatusResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 16: m.enabled = r.bool(); break;
        case 24: m.authRevision = $saturated(r.exactUint64()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthenticateRequest {
  constructor(properties) {
    this.name = "";
    this.password = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.password) != null && v !== "") w.uint32(18).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthenticateRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.stringVerify(); break;
        case 18: m.password = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthenticateResponse {
  constructor(properties) {
    this.header = null;
    this.token = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.token) != null && v !== "") w.uint32(18).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthenticateResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.token = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthEnableRequest {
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
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthEnableRequest();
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

class etcdserverpb_AuthEnableResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthEnableResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthDisableRequest {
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
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthDisableRequest();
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

class etcdserverpb_AuthDisableResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthDisableResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_UserAddOptions {
  constructor(properties) {
    this.no_password = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.no_password) != null && v !== false) w.uint32(8).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_UserAddOptions();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.no_password = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const etcdserverpb_Permission_Type = $enum({"READ":0,"WRITE":1,"READWRITE":2});

class etcdserverpb_Permission {
  constructor(properties) {
    this.permType = 0;
    this.key = $noBytes;
    this.range_end = $noBytes;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.permType) != null && v !== 0) w.uint32(8).int32(v);
    if ((v = m.key) != null && v.length) w.uint32(18).bytes(v);
    if ((v = m.range_end) != null && v.length) w.uint32(26).bytes(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_Permission();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.permType = r.int32(); break;
        case 18: m.key = r.bytes(); break;
        case 26: m.range_end = r.bytes(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}
etcdserverpb_Permission.Type = etcdserverpb_Permission_Type;

class etcdserverpb_AuthUserAddRequest {
  constructor(properties) {
    this.name = "";
    this.password = "";
    this.options = null;
    this.hashedPassword = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.password) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.options) != null) etcdserverpb_UserAddOptions.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.hashedPassword) != null && v !== "") w.uint32(34).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthUserAddRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.stringVerify(); break;
        case 18: m.password = r.stringVerify(); break;
        case 26: m.options = etcdserverpb_UserAddOptions.decode(r, r.size(), depth + 1, m.options); break;
        case 34: m.hashedPassword = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthUserAddResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthUserAddResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthUserGetRequest {
  constructor(properties) {
    this.name = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v !== "") w.uint32(10).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthUserGetRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthUserGetResponse {
  constructor(properties) {
    this.header = null;
    this.roles = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.roles) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(18).string(v[i]);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthUserGetResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.roles.push(r.stringVerify()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthUserListRequest {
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
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthUserListRequest();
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

class etcdserverpb_AuthUserListResponse {
  constructor(properties) {
    this.header = null;
    this.users = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.users) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(18).string(v[i]);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthUserListResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.users.push(r.stringVerify()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthUserDeleteRequest {
  constructor(properties) {
    this.name = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v !== "") w.uint32(10).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthUserDeleteRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthUserDeleteResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthUserDeleteResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthUserChangePasswordRequest {
  constructor(properties) {
    this.name = "";
    this.password = "";
    this.hashedPassword = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.password) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.hashedPassword) != null && v !== "") w.uint32(26).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthUserChangePasswordRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.stringVerify(); break;
        case 18: m.password = r.stringVerify(); break;
        case 26: m.hashedPassword = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthUserChangePasswordResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthUserChangePasswordResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthUserGrantRoleRequest {
  constructor(properties) {
    this.user = "";
    this.role = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.user) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.role) != null && v !== "") w.uint32(18).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthUserGrantRoleRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.user = r.stringVerify(); break;
        case 18: m.role = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthUserGrantRoleResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthUserGrantRoleResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthUserRevokeRoleRequest {
  constructor(properties) {
    this.name = "";
    this.role = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.role) != null && v !== "") w.uint32(18).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthUserRevokeRoleRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.stringVerify(); break;
        case 18: m.role = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthUserRevokeRoleResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthUserRevokeRoleResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthRoleAddRequest {
  constructor(properties) {
    this.name = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v !== "") w.uint32(10).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthRoleAddRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthRoleAddResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthRoleAddResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthRoleGetRequest {
  constructor(properties) {
    this.role = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.role) != null && v !== "") w.uint32(10).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthRoleGetRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.role = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthRoleGetResponse {
  constructor(properties) {
    this.header = null;
    this.perm = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.perm) != null && v.length) for (let i = 0; i < v.length; i++) etcdserverpb_Permission.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthRoleGetResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.perm.push(etcdserverpb_Permission.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthRoleListRequest {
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
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthRoleListRequest();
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

class etcdserverpb_AuthRoleListResponse {
  constructor(properties) {
    this.header = null;
    this.roles = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.roles) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(18).string(v[i]);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthRoleListResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.roles.push(r.stringVerify()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthRoleDeleteRequest {
  constructor(properties) {
    this.role = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.role) != null && v !== "") w.uint32(10).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthRoleDeleteRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.role = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthRoleDeleteResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthRoleDeleteResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthRoleGrantPermissionRequest {
  constructor(properties) {
    this.name = "";
    this.perm = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.perm) != null) etcdserverpb_Permission.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthRoleGrantPermissionRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.stringVerify(); break;
        case 18: m.perm = etcdserverpb_Permission.decode(r, r.size(), depth + 1, m.perm); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthRoleGrantPermissionResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthRoleGrantPermissionResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthRoleRevokePermissionRequest {
  constructor(properties) {
    this.role = "";
    this.key = $noBytes;
    this.range_end = $noBytes;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.role) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.key) != null && v.length) w.uint32(18).bytes(v);
    if ((v = m.range_end) != null && v.length) w.uint32(26).bytes(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthRoleRevokePermissionRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.role = r.stringVerify(); break;
        case 18: m.key = r.bytes(); break;
        case 26: m.range_end = r.bytes(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_AuthRoleRevokePermissionResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_AuthRoleRevokePermissionResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_MemberAddRequest {
  constructor(properties) {
    this.peerURLs = [];
    this.isLearner = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.peerURLs) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(10).string(v[i]);
    if ((v = m.isLearner) != null && v !== false) w.uint32(16).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_MemberAddRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.peerURLs.push(r.stringVerify()); break;
        case 16: m.isLearner = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_MemberAddResponse {
  constructor(properties) {
    this.header = null;
    this.member = null;
    this.members = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.member) != null) etcdserverpb_Member.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.members) != null && v.length) for (let i = 0; i < v.length; i++) etcdserverpb_Member.encode(v[i], w.uint32(26).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_MemberAddResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.member = etcdserverpb_Member.decode(r, r.size(), depth + 1, m.member); break;
        case 26: m.members.push(etcdserverpb_Member.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_MemberRemoveRequest {
  constructor(properties) {
    this.ID = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.ID) != null && v !== 0) typeof v === "bigint" ? w.uint32(8).bigint64(v) : w.uint32(8).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_MemberRemoveRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.ID = r.exactUint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_MemberRemoveResponse {
  constructor(properties) {
    this.header = null;
    this.members = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.members) != null && v.length) for (let i = 0; i < v.length; i++) etcdserverpb_Member.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_MemberRemoveResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.members.push(etcdserverpb_Member.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_MemberUpdateRequest {
  constructor(properties) {
    this.ID = 0;
    this.peerURLs = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.ID) != null && v !== 0) typeof v === "bigint" ? w.uint32(8).bigint64(v) : w.uint32(8).uint64(v);
    if ((v = m.peerURLs) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(18).string(v[i]);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_MemberUpdateRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.ID = r.exactUint64(); break;
        case 18: m.peerURLs.push(r.stringVerify()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_MemberUpdateResponse {
  constructor(properties) {
    this.header = null;
    this.members = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.members) != null && v.length) for (let i = 0; i < v.length; i++) etcdserverpb_Member.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_MemberUpdateResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.members.push(etcdserverpb_Member.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_MemberPromoteRequest {
  constructor(properties) {
    this.ID = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.ID) != null && v !== 0) typeof v === "bigint" ? w.uint32(8).bigint64(v) : w.uint32(8).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_MemberPromoteRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.ID = r.exactUint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_MemberPromoteResponse {
  constructor(properties) {
    this.header = null;
    this.members = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.members) != null && v.length) for (let i = 0; i < v.length; i++) etcdserverpb_Member.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_MemberPromoteResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.members.push(etcdserverpb_Member.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_HashKVRequest {
  constructor(properties) {
    this.revision = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.revision) != null && v !== 0) typeof v === "bigint" ? w.uint32(8).bigint64(v) : w.uint32(8).int64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_HashKVRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.revision = $saturated(r.exactInt64()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_HashKVResponse {
  constructor(properties) {
    this.header = null;
    this.hash = 0;
    this.compact_revision = 0;
    this.hash_revision = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.hash) != null && v !== 0) w.uint32(16).uint32(v);
    if ((v = m.compact_revision) != null && v !== 0) typeof v === "bigint" ? w.uint32(24).bigint64(v) : w.uint32(24).int64(v);
    if ((v = m.hash_revision) != null && v !== 0) typeof v === "bigint" ? w.uint32(32).bigint64(v) : w.uint32(32).int64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_HashKVResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 16: m.hash = r.uint32(); break;
        case 24: m.compact_revision = $saturated(r.exactInt64()); break;
        case 32: m.hash_revision = $saturated(r.exactInt64()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_SnapshotRequest {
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
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_SnapshotRequest();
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

class etcdserverpb_SnapshotResponse {
  constructor(properties) {
    this.header = null;
    this.remaining_bytes = 0;
    this.blob = $noBytes;
    this.version = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.remaining_bytes) != null && v !== 0) typeof v === "bigint" ? w.uint32(16).bigint64(v) : w.uint32(16).uint64(v);
    if ((v = m.blob) != null && v.length) w.uint32(26).bytes(v);
    if ((v = m.version) != null && v !== "") w.uint32(34).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_SnapshotResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 16: m.remaining_bytes = $saturated(r.exactUint64()); break;
        case 26: m.blob = r.bytes(); break;
        case 34: m.version = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const etcdserverpb_DowngradeRequest_DowngradeAction = $enum({"VALIDATE":0,"ENABLE":1,"CANCEL":2});

class etcdserverpb_DowngradeRequest {
  constructor(properties) {
    this.action = 0;
    this.version = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.action) != null && v !== 0) w.uint32(8).int32(v);
    if ((v = m.version) != null && v !== "") w.uint32(18).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_DowngradeRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.action = r.int32(); break;
        case 18: m.version = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}
etcdserverpb_DowngradeRequest.DowngradeAction = etcdserverpb_DowngradeRequest_DowngradeAction;

class etcdserverpb_DowngradeResponse {
  constructor(properties) {
    this.header = null;
    this.version = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.version) != null && v !== "") w.uint32(18).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_DowngradeResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.version = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_StoredLease {
  constructor(properties) {
    this.ID = 0;
    this.TTL = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.ID) != null && v !== 0) typeof v === "bigint" ? w.uint32(8).bigint64(v) : w.uint32(8).int64(v);
    if ((v = m.TTL) != null && v !== 0) typeof v === "bigint" ? w.uint32(16).bigint64(v) : w.uint32(16).int64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_StoredLease();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.ID = r.exactInt64(); break;
        case 16: m.TTL = $saturated(r.exactInt64()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_StoredUser {
  constructor(properties) {
    this.name = $noBytes;
    this.password = $noBytes;
    this.roles = [];
    this.options = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.password) != null && v.length) w.uint32(18).bytes(v);
    if ((v = m.roles) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(26).string(v[i]);
    if ((v = m.options) != null) etcdserverpb_UserAddOptions.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_StoredUser();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.bytes(); break;
        case 18: m.password = r.bytes(); break;
        case 26: m.roles.push(r.stringVerify()); break;
        case 34: m.options = etcdserverpb_UserAddOptions.decode(r, r.size(), depth + 1, m.options); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_StoredRole {
  constructor(properties) {
    this.name = $noBytes;
    this.keyPermission = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.keyPermission) != null && v.length) for (let i = 0; i < v.length; i++) etcdserverpb_Permission.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_StoredRole();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.bytes(); break;
        case 18: m.keyPermission.push(etcdserverpb_Permission.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_LockRequest {
  constructor(properties) {
    this.name = $noBytes;
    this.lease = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.lease) != null && v !== 0) typeof v === "bigint" ? w.uint32(16).bigint64(v) : w.uint32(16).int64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_LockRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.bytes(); break;
        case 16: m.lease = r.exactInt64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_LockResponse {
  constructor(properties) {
    this.header = null;
    this.key = $noBytes;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.key) != null && v.length) w.uint32(18).bytes(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_LockResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.key = r.bytes(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_UnlockRequest {
  constructor(properties) {
    this.key = $noBytes;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.key) != null && v.length) w.uint32(10).bytes(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_UnlockRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.key = r.bytes(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_UnlockResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_UnlockResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_LeaderKey {
  constructor(properties) {
    this.name = $noBytes;
    this.key = $noBytes;
    this.rev = 0;
    this.lease = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.key) != null && v.length) w.uint32(18).bytes(v);
    if ((v = m.rev) != null && v !== 0) typeof v === "bigint" ? w.uint32(24).bigint64(v) : w.uint32(24).int64(v);
    if ((v = m.lease) != null && v !== 0) typeof v === "bigint" ? w.uint32(32).bigint64(v) : w.uint32(32).int64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_LeaderKey();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.bytes(); break;
        case 18: m.key = r.bytes(); break;
        case 24: m.rev = $saturated(r.exactInt64()); break;
        case 32: m.lease = r.exactInt64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_CampaignRequest {
  constructor(properties) {
    this.name = $noBytes;
    this.lease = 0;
    this.value = $noBytes;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.lease) != null && v !== 0) typeof v === "bigint" ? w.uint32(16).bigint64(v) : w.uint32(16).int64(v);
    if ((v = m.value) != null && v.length) w.uint32(26).bytes(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_CampaignRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.bytes(); break;
        case 16: m.lease = r.exactInt64(); break;
        case 26: m.value = r.bytes(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_CampaignResponse {
  constructor(properties) {
    this.header = null;
    this.leader = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.leader) != null) etcdserverpb_LeaderKey.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_CampaignResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.leader = etcdserverpb_LeaderKey.decode(r, r.size(), depth + 1, m.leader); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_LeaderRequest {
  constructor(properties) {
    this.name = $noBytes;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v.length) w.uint32(10).bytes(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_LeaderRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.bytes(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_LeaderResponse {
  constructor(properties) {
    this.header = null;
    this.kv = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.kv) != null) etcdserverpb_KeyValue.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_LeaderResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        case 18: m.kv = etcdserverpb_KeyValue.decode(r, r.size(), depth + 1, m.kv); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_ResignRequest {
  constructor(properties) {
    this.leader = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.leader) != null) etcdserverpb_LeaderKey.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_ResignRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.leader = etcdserverpb_LeaderKey.decode(r, r.size(), depth + 1, m.leader); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_ResignResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_ResignResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_ProclaimRequest {
  constructor(properties) {
    this.leader = null;
    this.value = $noBytes;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.leader) != null) etcdserverpb_LeaderKey.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.value) != null && v.length) w.uint32(18).bytes(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_ProclaimRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.leader = etcdserverpb_LeaderKey.decode(r, r.size(), depth + 1, m.leader); break;
        case 18: m.value = r.bytes(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class etcdserverpb_ProclaimResponse {
  constructor(properties) {
    this.header = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.header) != null) etcdserverpb_ResponseHeader.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new etcdserverpb_ProclaimResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.header = etcdserverpb_ResponseHeader.decode(r, r.size(), depth + 1, m.header); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const etcdserverpb = {
  ResponseHeader: etcdserverpb_ResponseHeader,
  KeyValue: etcdserverpb_KeyValue,
  RangeRequest: etcdserverpb_RangeRequest,
  RangeResponse: etcdserverpb_RangeResponse,
  RangeStreamResponse: etcdserverpb_RangeStreamResponse,
  PutRequest: etcdserverpb_PutRequest,
  PutResponse: etcdserverpb_PutResponse,
  DeleteRangeRequest: etcdserverpb_DeleteRangeRequest,
  DeleteRangeResponse: etcdserverpb_DeleteRangeResponse,
  RequestOp: etcdserverpb_RequestOp,
  ResponseOp: etcdserverpb_ResponseOp,
  Compare: etcdserverpb_Compare,
  TxnRequest: etcdserverpb_TxnRequest,
  TxnResponse: etcdserverpb_TxnResponse,
  CompactionRequest: etcdserverpb_CompactionRequest,
  CompactionResponse: etcdserverpb_CompactionResponse,
  Event: etcdserverpb_Event,
  WatchRequest: etcdserverpb_WatchRequest,
  WatchCreateRequest: etcdserverpb_WatchCreateRequest,
  WatchCancelRequest: etcdserverpb_WatchCancelRequest,
  WatchProgressRequest: etcdserverpb_WatchProgressRequest,
  WatchResponse: etcdserverpb_WatchResponse,
  LeaseGrantRequest: etcdserverpb_LeaseGrantRequest,
  LeaseGrantResponse: etcdserverpb_LeaseGrantResponse,
  LeaseRevokeRequest: etcdserverpb_LeaseRevokeRequest,
  LeaseRevokeResponse: etcdserverpb_LeaseRevokeResponse,
  LeaseKeepAliveRequest: etcdserverpb_LeaseKeepAliveRequest,
  LeaseKeepAliveResponse: etcdserverpb_LeaseKeepAliveResponse,
  LeaseTimeToLiveRequest: etcdserverpb_LeaseTimeToLiveRequest,
  LeaseTimeToLiveResponse: etcdserverpb_LeaseTimeToLiveResponse,
  LeaseLeasesRequest: etcdserverpb_LeaseLeasesRequest,
  LeaseStatus: etcdserverpb_LeaseStatus,
  LeaseLeasesResponse: etcdserverpb_LeaseLeasesResponse,
  Member: etcdserverpb_Member,
  MemberListRequest: etcdserverpb_MemberListRequest,
  MemberListResponse: etcdserverpb_MemberListResponse,
  AlarmType: etcdserverpb_AlarmType,
  AlarmRequest: etcdserverpb_AlarmRequest,
  AlarmMember: etcdserverpb_AlarmMember,
  AlarmResponse: etcdserverpb_AlarmResponse,
  StatusRequest: etcdserverpb_StatusRequest,
  StatusResponse: etcdserverpb_StatusResponse,
  DefragmentRequest: etcdserverpb_DefragmentRequest,
  DefragmentResponse: etcdserverpb_DefragmentResponse,
  MoveLeaderRequest: etcdserverpb_MoveLeaderRequest,
  MoveLeaderResponse: etcdserverpb_MoveLeaderResponse,
  AuthStatusRequest: etcdserverpb_AuthStatusRequest,
  AuthStatusResponse: etcdserverpb_AuthStatusResponse,
  AuthenticateRequest: etcdserverpb_AuthenticateRequest,
  AuthenticateResponse: etcdserverpb_AuthenticateResponse,
  AuthEnableRequest: etcdserverpb_AuthEnableRequest,
  AuthEnableResponse: etcdserverpb_AuthEnableResponse,
  AuthDisableRequest: etcdserverpb_AuthDisableRequest,
  AuthDisableResponse: etcdserverpb_AuthDisableResponse,
  UserAddOptions: etcdserverpb_UserAddOptions,
  Permission: etcdserverpb_Permission,
  AuthUserAddRequest: etcdserverpb_AuthUserAddRequest,
  AuthUserAddResponse: etcdserverpb_AuthUserAddResponse,
  AuthUserGetRequest: etcdserverpb_AuthUserGetRequest,
  AuthUserGetResponse: etcdserverpb_AuthUserGetResponse,
  AuthUserListRequest: etcdserverpb_AuthUserListRequest,
  AuthUserListResponse: etcdserverpb_AuthUserListResponse,
  AuthUserDeleteRequest: etcdserverpb_AuthUserDeleteRequest,
  AuthUserDeleteResponse: etcdserverpb_AuthUserDeleteResponse,
  AuthUserChangePasswordRequest: etcdserverpb_AuthUserChangePasswordRequest,
  AuthUserChangePasswordResponse: etcdserverpb_AuthUserChangePasswordResponse,
  AuthUserGrantRoleRequest: etcdserverpb_AuthUserGrantRoleRequest,
  AuthUserGrantRoleResponse: etcdserverpb_AuthUserGrantRoleResponse,
  AuthUserRevokeRoleRequest: etcdserverpb_AuthUserRevokeRoleRequest,
  AuthUserRevokeRoleResponse: etcdserverpb_AuthUserRevokeRoleResponse,
  AuthRoleAddRequest: etcdserverpb_AuthRoleAddRequest,
  AuthRoleAddResponse: etcdserverpb_AuthRoleAddResponse,
  AuthRoleGetRequest: etcdserverpb_AuthRoleGetRequest,
  AuthRoleGetResponse: etcdserverpb_AuthRoleGetResponse,
  AuthRoleListRequest: etcdserverpb_AuthRoleListRequest,
  AuthRoleListResponse: etcdserverpb_AuthRoleListResponse,
  AuthRoleDeleteRequest: etcdserverpb_AuthRoleDeleteRequest,
  AuthRoleDeleteResponse: etcdserverpb_AuthRoleDeleteResponse,
  AuthRoleGrantPermissionRequest: etcdserverpb_AuthRoleGrantPermissionRequest,
  AuthRoleGrantPermissionResponse: etcdserverpb_AuthRoleGrantPermissionResponse,
  AuthRoleRevokePermissionRequest: etcdserverpb_AuthRoleRevokePermissionRequest,
  AuthRoleRevokePermissionResponse: etcdserverpb_AuthRoleRevokePermissionResponse,
  MemberAddRequest: etcdserverpb_MemberAddRequest,
  MemberAddResponse: etcdserverpb_MemberAddResponse,
  MemberRemoveRequest: etcdserverpb_MemberRemoveRequest,
  MemberRemoveResponse: etcdserverpb_MemberRemoveResponse,
  MemberUpdateRequest: etcdserverpb_MemberUpdateRequest,
  MemberUpdateResponse: etcdserverpb_MemberUpdateResponse,
  MemberPromoteRequest: etcdserverpb_MemberPromoteRequest,
  MemberPromoteResponse: etcdserverpb_MemberPromoteResponse,
  HashKVRequest: etcdserverpb_HashKVRequest,
  HashKVResponse: etcdserverpb_HashKVResponse,
  SnapshotRequest: etcdserverpb_SnapshotRequest,
  SnapshotResponse: etcdserverpb_SnapshotResponse,
  DowngradeRequest: etcdserverpb_DowngradeRequest,
  DowngradeResponse: etcdserverpb_DowngradeResponse,
  StoredLease: etcdserverpb_StoredLease,
  StoredUser: etcdserverpb_StoredUser,
  StoredRole: etcdserverpb_StoredRole,
  LockRequest: etcdserverpb_LockRequest,
  LockResponse: etcdserverpb_LockResponse,
  UnlockRequest: etcdserverpb_UnlockRequest,
  UnlockResponse: etcdserverpb_UnlockResponse,
  LeaderKey: etcdserverpb_LeaderKey,
  CampaignRequest: etcdserverpb_CampaignRequest,
  CampaignResponse: etcdserverpb_CampaignResponse,
  LeaderRequest: etcdserverpb_LeaderRequest,
  LeaderResponse: etcdserverpb_LeaderResponse,
  ResignRequest: etcdserverpb_ResignRequest,
  ResignResponse: etcdserverpb_ResignResponse,
  ProclaimRequest: etcdserverpb_ProclaimRequest,
  ProclaimResponse: etcdserverpb_ProclaimResponse,
};

const v3electionpb = {
};

const v3lockpb = {
};

export { etcdserverpb, v3electionpb, v3lockpb };

export const proto = etcdserverpb;
