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

class lol_v1_RaftError {
  constructor(properties) {
    this.code = "";
    this.message = "";
    this.outcome = 0;
    this.retryable = false;
    this.leader = null;
    this.index = null;
    this.app = null;
    this.sessionWindow = null;
    this.reason = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.code) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.message) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.outcome) != null && v !== 0) w.uint32(24).int32(v);
    if ((v = m.retryable) != null && v !== false) w.uint32(32).bool(v);
    if ((v = m.leader) != null) lol_v1_LeaderHint.encode(v, w.uint32(42).fork(), depth + 1).ldelim();
    if ((v = m.index) != null) w.uint32(48).uint64(v);
    if ((v = m.app) != null) lol_v1_AppError.encode(v, w.uint32(58).fork(), depth + 1).ldelim();
    if ((v = m.sessionWindow) != null) w.uint32(480).uint32(v);
    if ((v = m.reason) != null) lol_v1_Reason.encode(v, w.uint32(490).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_RaftError();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.code = r.stringVerify(); break;
        case 18: m.message = r.stringVerify(); break;
        case 24: m.outcome = r.int32(); break;
        case 32: m.retryable = r.bool(); break;
        case 42: m.leader = lol_v1_LeaderHint.decode(r, r.size(), depth + 1, m.leader); break;
        case 48: m.index = r.uint64(); break;
        case 58: m.app = lol_v1_AppError.decode(r, r.size(), depth + 1, m.app); break;
        case 480: m.sessionWindow = r.uint32(); break;
        case 490: m.reason = lol_v1_Reason.decode(r, r.size(), depth + 1, m.reason); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_Reason {
  constructor(properties) {
    this.name = "";
    this.nodeId = "";
    this.clusterId = "";
    this.peerId = "";
    this.refusalMessage = "";
    this.refusalName = "";
    this.refusalNodeId = "";
    this.groups = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.nodeId) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.clusterId) != null && v !== "") w.uint32(26).string(v);
    if ((v = m.peerId) != null && v !== "") w.uint32(34).string(v);
    if ((v = m.refusalMessage) != null && v !== "") w.uint32(42).string(v);
    if ((v = m.refusalName) != null && v !== "") w.uint32(50).string(v);
    if ((v = m.refusalNodeId) != null && v !== "") w.uint32(58).string(v);
    if ((v = m.groups) != null && v !== "") w.uint32(66).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_Reason();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.stringVerify(); break;
        case 18: m.nodeId = r.stringVerify(); break;
        case 26: m.clusterId = r.stringVerify(); break;
        case 34: m.peerId = r.stringVerify(); break;
        case 42: m.refusalMessage = r.stringVerify(); break;
        case 50: m.refusalName = r.stringVerify(); break;
        case 58: m.refusalNodeId = r.stringVerify(); break;
        case 66: m.groups = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_AppError {
  constructor(properties) {
    this.code = "";
    this.details = $noBytes;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.code) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.details) != null && v.length) w.uint32(18).bytes(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_AppError();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.code = r.stringVerify(); break;
        case 18: m.details = r.bytes(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_v1_Outcome = $enum({"OUTCOME_UNSPECIFIED":0,"OUTCOME_NOT_APPLIED":1,"OUTCOME_UNKNOWN":2});

class lol_v1_LeaderHint {
  constructor(properties) {
    this.id = "";
    this.address = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.address) != null && v !== "") w.uint32(18).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_LeaderHint();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.id = r.stringVerify(); break;
        case 18: m.address = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_Hello {
  constructor(properties) {
    this.protocolMin = 0;
    this.protocolMax = 0;
    this.peer = null;
    this.client = null;
    this.role = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["peer","client"]) if (this[name] !== null) this.role = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.protocolMin) != null && v !== 0) w.uint32(8).uint32(v);
    if ((v = m.protocolMax) != null && v !== 0) w.uint32(16).uint32(v);
    if ((v = m.peer) != null) lol_v1_PeerHello.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.client) != null) lol_v1_ClientHello.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_Hello();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.protocolMin = r.uint32(); break;
        case 16: m.protocolMax = r.uint32(); break;
        case 26: { const v = lol_v1_PeerHello.decode(r, r.size(), depth + 1, m.peer); if (m.role !== undefined) m[m.role] = null; m.role = "peer"; m.peer = v; break; }
        case 34: { const v = lol_v1_ClientHello.decode(r, r.size(), depth + 1, m.client); if (m.role !== undefined) m[m.role] = null; m.role = "client"; m.client = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_PeerIdentity {
  constructor(properties) {
    this.clusterId = "";
    this.nodeId = "";
    this.storeId = "";
    this.incarnation = 0;
    this.clusterVersionMin = 0;
    this.clusterVersionMax = 0;
    this.maxMessageBytes = 0;
    this.rests = false;
    this.responds = false;
    this.history = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.clusterId) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.nodeId) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.storeId) != null && v !== "") w.uint32(26).string(v);
    if ((v = m.incarnation) != null && v !== 0) w.uint32(32).uint64(v);
    if ((v = m.clusterVersionMin) != null && v !== 0) w.uint32(40).uint32(v);
    if ((v = m.clusterVersionMax) != null && v !== 0) w.uint32(48).uint32(v);
    if ((v = m.maxMessageBytes) != null && v !== 0) w.uint32(480).uint64(v);
    if ((v = m.rests) != null && v !== false) w.uint32(488).bool(v);
    if ((v = m.responds) != null && v !== false) w.uint32(496).bool(v);
    if ((v = m.history) != null) lol_v1_StoreHistory.encode(v, w.uint32(506).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_PeerIdentity();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.clusterId = r.stringVerify(); break;
        case 18: m.nodeId = r.stringVerify(); break;
        case 26: m.storeId = r.stringVerify(); break;
        case 32: m.incarnation = r.uint64(); break;
        case 40: m.clusterVersionMin = r.uint32(); break;
        case 48: m.clusterVersionMax = r.uint32(); break;
        case 480: m.maxMessageBytes = r.uint64(); break;
        case 488: m.rests = r.bool(); break;
        case 496: m.responds = r.bool(); break;
        case 506: m.history = lol_v1_StoreHistory.decode(r, r.size(), depth + 1, m.history); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_StoreHistory {
  constructor(properties) {
    this.starts = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.starts) != null && v.length) w.uint32(10).uint64s(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_StoreHistory();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.starts.push(r.uint64()); break;
        case 10: r.uint64s(m.starts); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_PeerHello {
  constructor(properties) {
    this.identity = null;
    this.targetNodeId = "";
    this.token = $noBytes;
    this.address = "";
    this.dialledAddress = "";
    this.knowsCopies = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.identity) != null) lol_v1_PeerIdentity.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.targetNodeId) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.token) != null && v.length) w.uint32(26).bytes(v);
    if ((v = m.address) != null && v !== "") w.uint32(34).string(v);
    if ((v = m.dialledAddress) != null && v !== "") w.uint32(42).string(v);
    if ((v = m.knowsCopies) != null && v !== false) w.uint32(48).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_PeerHello();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.identity = lol_v1_PeerIdentity.decode(r, r.size(), depth + 1, m.identity); break;
        case 18: m.targetNodeId = r.stringVerify(); break;
        case 26: m.token = r.bytes(); break;
        case 34: m.address = r.stringVerify(); break;
        case 42: m.dialledAddress = r.stringVerify(); break;
        case 48: m.knowsCopies = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_ClientHello {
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
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_ClientHello();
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

class lol_v1_HelloReply {
  constructor(properties) {
    this.peer = null;
    this.client = null;
    this.refused = null;
    this.result = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["peer","client","refused"]) if (this[name] !== null) this.result = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.peer) != null) lol_v1_PeerAccepted.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.client) != null) lol_v1_ClientAccepted.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.refused) != null) lol_v1_Refused.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_HelloReply();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: { const v = lol_v1_PeerAccepted.decode(r, r.size(), depth + 1, m.peer); if (m.result !== undefined) m[m.result] = null; m.result = "peer"; m.peer = v; break; }
        case 18: { const v = lol_v1_ClientAccepted.decode(r, r.size(), depth + 1, m.client); if (m.result !== undefined) m[m.result] = null; m.result = "client"; m.client = v; break; }
        case 26: { const v = lol_v1_Refused.decode(r, r.size(), depth + 1, m.refused); if (m.result !== undefined) m[m.result] = null; m.result = "refused"; m.refused = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_PeerAccepted {
  constructor(properties) {
    this.protocol = 0;
    this.identity = null;
    this.address = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.protocol) != null && v !== 0) w.uint32(8).uint32(v);
    if ((v = m.identity) != null) lol_v1_PeerIdentity.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.address) != null && v !== "") w.uint32(26).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_PeerAccepted();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.protocol = r.uint32(); break;
        case 18: m.identity = lol_v1_PeerIdentity.decode(r, r.size(), depth + 1, m.identity); break;
        case 26: m.address = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_ClientAccepted {
  constructor(properties) {
    this.protocol = 0;
    this.duplex = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.protocol) != null && v !== 0) w.uint32(8).uint32(v);
    if ((v = m.duplex) != null && v !== false) w.uint32(16).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_ClientAccepted();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.protocol = r.uint32(); break;
        case 16: m.duplex = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_Refused {
  constructor(properties) {
    this.reason = 0;
    this.message = "";
    this.nodeId = "";
    this.grounds = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.reason) != null && v !== 0) w.uint32(8).int32(v);
    if ((v = m.message) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.nodeId) != null && v !== "") w.uint32(26).string(v);
    if ((v = m.grounds) != null) lol_v1_Reason.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_Refused();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.reason = r.int32(); break;
        case 18: m.message = r.stringVerify(); break;
        case 26: m.nodeId = r.stringVerify(); break;
        case 34: m.grounds = lol_v1_Reason.decode(r, r.size(), depth + 1, m.grounds); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_v1_RefusalReason = $enum({"REFUSAL_REASON_UNSPECIFIED":0,"REFUSAL_REASON_PROTOCOL_VERSION":1,"REFUSAL_REASON_CLUSTER_VERSION":2,"REFUSAL_REASON_WRONG_CLUSTER":3,"REFUSAL_REASON_WRONG_NODE":4,"REFUSAL_REASON_SAME_NODE":5,"REFUSAL_REASON_STORE_REFUSED":6,"REFUSAL_REASON_UNAUTHENTICATED":7,"REFUSAL_REASON_DUPLICATE":8,"REFUSAL_REASON_OVERLOADED":9,"REFUSAL_REASON_CLOSING":10});

class lol_v1_PeerBatch {
  constructor(properties) {
    this.messages = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.messages) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_PeerMessage.encode(v[i], w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_PeerBatch();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.messages.push(lol_v1_PeerMessage.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_PeerMessage {
  constructor(properties) {
    this.group = "";
    this.preVoteRequest = null;
    this.preVoteReply = null;
    this.voteRequest = null;
    this.voteReply = null;
    this.appendRequest = null;
    this.appendReply = null;
    this.heartbeat = null;
    this.heartbeatReply = null;
    this.storeRefused = null;
    this.timeoutNow = null;
    this.readIndexRequest = null;
    this.readIndexReply = null;
    this.snapshotOffer = null;
    this.snapshotReply = null;
    this.snapshotPull = null;
    this.snapshotChunk = null;
    this.snapshotGone = null;
    this.memberRemoved = null;
    this.hostBeat = null;
    this.peerRequest = null;
    this.peerResponse = null;
    this.body = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["preVoteRequest","preVoteReply","voteRequest","voteReply","appendRequest","appendReply","heartbeat","heartbeatReply","storeRefused","timeoutNow","readIndexRequest","readIndexReply","snapshotOffer","snapshotReply","snapshotPull","snapshotChunk","snapshotGone","memberRemoved","hostBeat","peerRequest","peerResponse"]) if (this[name] !== null) this.body = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.group) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.preVoteRequest) != null) lol_v1_PreVoteRequest.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.preVoteReply) != null) lol_v1_PreVoteReply.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.voteRequest) != null) lol_v1_VoteRequest.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    if ((v = m.voteReply) != null) lol_v1_VoteReply.encode(v, w.uint32(42).fork(), depth + 1).ldelim();
    if ((v = m.appendRequest) != null) lol_v1_AppendRequest.encode(v, w.uint32(50).fork(), depth + 1).ldelim();
    if ((v = m.appendReply) != null) lol_v1_AppendReply.encode(v, w.uint32(58).fork(), depth + 1).ldelim();
    if ((v = m.heartbeat) != null) lol_v1_Heartbeat.encode(v, w.uint32(66).fork(), depth + 1).ldelim();
    if ((v = m.heartbeatReply) != null) lol_v1_HeartbeatReply.encode(v, w.uint32(74).fork(), depth + 1).ldelim();
    if ((v = m.storeRefused) != null) lol_v1_StoreRefused.encode(v, w.uint32(82).fork(), depth + 1).ldelim();
    if ((v = m.timeoutNow) != null) lol_v1_TimeoutNow.encode(v, w.uint32(90).fork(), depth + 1).ldelim();
    if ((v = m.readIndexRequest) != null) lol_v1_ReadIndexRequest.encode(v, w.uint32(98).fork(), depth + 1).ldelim();
    if ((v = m.readIndexReply) != null) lol_v1_ReadIndexReply.encode(v, w.uint32(106).fork(), depth + 1).ldelim();
    if ((v = m.snapshotOffer) != null) lol_v1_SnapshotOffer.encode(v, w.uint32(130).fork(), depth + 1).ldelim();
    if ((v = m.snapshotReply) != null) lol_v1_SnapshotReply.encode(v, w.uint32(138).fork(), depth + 1).ldelim();
    if ((v = m.snapshotPull) != null) lol_v1_SnapshotPull.encode(v, w.uint32(146).fork(), depth + 1).ldelim();
    if ((v = m.snapshotChunk) != null) lol_v1_SnapshotChunk.encode(v, w.uint32(154).fork(), depth + 1).ldelim();
    if ((v = m.snapshotGone) != null) lol_v1_SnapshotGone.encode(v, w.uint32(162).fork(), depth + 1).ldelim();
    if ((v = m.memberRemoved) != null) lol_v1_MemberRemoved.encode(v, w.uint32(194).fork(), depth + 1).ldelim();
    if ((v = m.hostBeat) != null) lol_v1_HostBeat.encode(v, w.uint32(226).fork(), depth + 1).ldelim();
    if ((v = m.peerRequest) != null) lol_v1_PeerRequest.encode(v, w.uint32(258).fork(), depth + 1).ldelim();
    if ((v = m.peerResponse) != null) lol_v1_PeerResponse.encode(v, w.uint32(266).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_PeerMessage();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.group = r.stringVerify(); break;
        case 18: { const v = lol_v1_PreVoteRequest.decode(r, r.size(), depth + 1, m.preVoteRequest); if (m.body !== undefined) m[m.body] = null; m.body = "preVoteRequest"; m.preVoteRequest = v; break; }
        case 26: { const v = lol_v1_PreVoteReply.decode(r, r.size(), depth + 1, m.preVoteReply); if (m.body !== undefined) m[m.body] = null; m.body = "preVoteReply"; m.preVoteReply = v; break; }
        case 34: { const v = lol_v1_VoteRequest.decode(r, r.size(), depth + 1, m.voteRequest); if (m.body !== undefined) m[m.body] = null; m.body = "voteRequest"; m.voteRequest = v; break; }
        case 42: { const v = lol_v1_VoteReply.decode(r, r.size(), depth + 1, m.voteReply); if (m.body !== undefined) m[m.body] = null; m.body = "voteReply"; m.voteReply = v; break; }
        case 50: { const v = lol_v1_AppendRequest.decode(r, r.size(), depth + 1, m.appendRequest); if (m.body !== undefined) m[m.body] = null; m.body = "appendRequest"; m.appendRequest = v; break; }
        case 58: { const v = lol_v1_AppendReply.decode(r, r.size(), depth + 1, m.appendReply); if (m.body !== undefined) m[m.body] = null; m.body = "appendReply"; m.appendReply = v; break; }
        case 66: { const v = lol_v1_Heartbeat.decode(r, r.size(), depth + 1, m.heartbeat); if (m.body !== undefined) m[m.body] = null; m.body = "heartbeat"; m.heartbeat = v; break; }
        case 74: { const v = lol_v1_HeartbeatReply.decode(r, r.size(), depth + 1, m.heartbeatReply); if (m.body !== undefined) m[m.body] = null; m.body = "heartbeatReply"; m.heartbeatReply = v; break; }
        case 82: { const v = lol_v1_StoreRefused.decode(r, r.size(), depth + 1, m.storeRefused); if (m.body !== undefined) m[m.body] = null; m.body = "storeRefused"; m.storeRefused = v; break; }
        case 90: { const v = lol_v1_TimeoutNow.decode(r, r.size(), depth + 1, m.timeoutNow); if (m.body !== undefined) m[m.body] = null; m.body = "timeoutNow"; m.timeoutNow = v; break; }
        case 98: { const v = lol_v1_ReadIndexRequest.decode(r, r.size(), depth + 1, m.readIndexRequest); if (m.body !== undefined) m[m.body] = null; m.body = "readIndexRequest"; m.readIndexRequest = v; break; }
        case 106: { const v = lol_v1_ReadIndexReply.decode(r, r.size(), depth + 1, m.readIndexReply); if (m.body !== undefined) m[m.body] = null; m.body = "readIndexReply"; m.readIndexReply = v; break; }
        case 130: { const v = lol_v1_SnapshotOffer.decode(r, r.size(), depth + 1, m.snapshotOffer); if (m.body !== undefined) m[m.body] = null; m.body = "snapshotOffer"; m.snapshotOffer = v; break; }
        case 138: { const v = lol_v1_SnapshotReply.decode(r, r.size(), depth + 1, m.snapshotReply); if (m.body !== undefined) m[m.body] = null; m.body = "snapshotReply"; m.snapshotReply = v; break; }
        case 146: { const v = lol_v1_SnapshotPull.decode(r, r.size(), depth + 1, m.snapshotPull); if (m.body !== undefined) m[m.body] = null; m.body = "snapshotPull"; m.snapshotPull = v; break; }
        case 154: { const v = lol_v1_SnapshotChunk.decode(r, r.size(), depth + 1, m.snapshotChunk); if (m.body !== undefined) m[m.body] = null; m.body = "snapshotChunk"; m.snapshotChunk = v; break; }
        case 162: { const v = lol_v1_SnapshotGone.decode(r, r.size(), depth + 1, m.snapshotGone); if (m.body !== undefined) m[m.body] = null; m.body = "snapshotGone"; m.snapshotGone = v; break; }
        case 194: { const v = lol_v1_MemberRemoved.decode(r, r.size(), depth + 1, m.memberRemoved); if (m.body !== undefined) m[m.body] = null; m.body = "memberRemoved"; m.memberRemoved = v; break; }
        case 226: { const v = lol_v1_HostBeat.decode(r, r.size(), depth + 1, m.hostBeat); if (m.body !== undefined) m[m.body] = null; m.body = "hostBeat"; m.hostBeat = v; break; }
        case 258: { const v = lol_v1_PeerRequest.decode(r, r.size(), depth + 1, m.peerRequest); if (m.body !== undefined) m[m.body] = null; m.body = "peerRequest"; m.peerRequest = v; break; }
        case 266: { const v = lol_v1_PeerResponse.decode(r, r.size(), depth + 1, m.peerResponse); if (m.body !== undefined) m[m.body] = null; m.body = "peerResponse"; m.peerResponse = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_v1_Seat = $enum({"SEAT_UNSPECIFIED":0,"SEAT_NONE":1,"SEAT_OFFERED":2,"SEAT_TAKEN":3});

class lol_v1_PreVoteRequest {
  constructor(properties) {
    this.term = 0;
    this.lastIndex = 0;
    this.lastTerm = 0;
    this.seat = 0;
    this.standing = 0;
    this.bindsOtherStore = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.term) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.lastIndex) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.lastTerm) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.seat) != null && v !== 0) w.uint32(160).int32(v);
    if ((v = m.standing) != null && v !== 0) w.uint32(168).int32(v);
    if ((v = m.bindsOtherStore) != null && v !== false) w.uint32(176).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_PreVoteRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.term = r.uint64(); break;
        case 16: m.lastIndex = r.uint64(); break;
        case 24: m.lastTerm = r.uint64(); break;
        case 160: m.seat = r.int32(); break;
        case 168: m.standing = r.int32(); break;
        case 176: m.bindsOtherStore = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_PreVoteReply {
  constructor(properties) {
    this.term = 0;
    this.granted = false;
    this.standing = 0;
    this.clusterVersion = 0;
    this.appVersion = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.term) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.granted) != null && v !== false) w.uint32(16).bool(v);
    if ((v = m.standing) != null && v !== 0) w.uint32(168).int32(v);
    if ((v = m.clusterVersion) != null && v !== 0) w.uint32(176).uint32(v);
    if ((v = m.appVersion) != null && v !== 0) w.uint32(184).uint32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_PreVoteReply();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.term = r.uint64(); break;
        case 16: m.granted = r.bool(); break;
        case 168: m.standing = r.int32(); break;
        case 176: m.clusterVersion = r.uint32(); break;
        case 184: m.appVersion = r.uint32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_VoteRequest {
  constructor(properties) {
    this.term = 0;
    this.lastIndex = 0;
    this.lastTerm = 0;
    this.transfer = false;
    this.seat = 0;
    this.standing = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.term) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.lastIndex) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.lastTerm) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.transfer) != null && v !== false) w.uint32(32).bool(v);
    if ((v = m.seat) != null && v !== 0) w.uint32(160).int32(v);
    if ((v = m.standing) != null && v !== 0) w.uint32(168).int32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_VoteRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.term = r.uint64(); break;
        case 16: m.lastIndex = r.uint64(); break;
        case 24: m.lastTerm = r.uint64(); break;
        case 32: m.transfer = r.bool(); break;
        case 160: m.seat = r.int32(); break;
        case 168: m.standing = r.int32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_VoteReply {
  constructor(properties) {
    this.term = 0;
    this.granted = false;
    this.standing = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.term) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.granted) != null && v !== false) w.uint32(16).bool(v);
    if ((v = m.standing) != null && v !== 0) w.uint32(168).int32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_VoteReply();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.term = r.uint64(); break;
        case 16: m.granted = r.bool(); break;
        case 168: m.standing = r.int32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_AppendRequest {
  constructor(properties) {
    this.term = 0;
    this.prevIndex = 0;
    this.prevTerm = 0;
    this.commit = 0;
    this.entries = $noBytes;
    this.seat = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.term) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.prevIndex) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.prevTerm) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.commit) != null && v !== 0) w.uint32(32).uint64(v);
    if ((v = m.entries) != null && v.length) w.uint32(42).bytes(v);
    if ((v = m.seat) != null && v !== 0) w.uint32(160).int32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_AppendRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.term = r.uint64(); break;
        case 16: m.prevIndex = r.uint64(); break;
        case 24: m.prevTerm = r.uint64(); break;
        case 32: m.commit = r.uint64(); break;
        case 42: m.entries = r.bytes(); break;
        case 160: m.seat = r.int32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_AppendReply {
  constructor(properties) {
    this.term = 0;
    this.accepted = null;
    this.rejected = null;
    this.result = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["accepted","rejected"]) if (this[name] !== null) this.result = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.term) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.accepted) != null) lol_v1_AppendAccepted.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.rejected) != null) lol_v1_AppendRejected.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_AppendReply();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.term = r.uint64(); break;
        case 18: { const v = lol_v1_AppendAccepted.decode(r, r.size(), depth + 1, m.accepted); if (m.result !== undefined) m[m.result] = null; m.result = "accepted"; m.accepted = v; break; }
        case 26: { const v = lol_v1_AppendRejected.decode(r, r.size(), depth + 1, m.rejected); if (m.result !== undefined) m[m.result] = null; m.result = "rejected"; m.rejected = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_AppendAccepted {
  constructor(properties) {
    this.matchIndex = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.matchIndex) != null && v !== 0) w.uint32(8).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_AppendAccepted();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.matchIndex = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_AppendRejected {
  constructor(properties) {
    this.prevIndex = 0;
    this.hintIndex = 0;
    this.hintTerm = 0;
    this.committed = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.prevIndex) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.hintIndex) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.hintTerm) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.committed) != null && v !== false) w.uint32(160).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_AppendRejected();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.prevIndex = r.uint64(); break;
        case 16: m.hintIndex = r.uint64(); break;
        case 24: m.hintTerm = r.uint64(); break;
        case 160: m.committed = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_Heartbeat {
  constructor(properties) {
    this.term = 0;
    this.commit = 0;
    this.round = 0;
    this.seat = 0;
    this.rest = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.term) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.commit) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.round) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.seat) != null && v !== 0) w.uint32(160).int32(v);
    if ((v = m.rest) != null) w.uint32(224).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_Heartbeat();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.term = r.uint64(); break;
        case 16: m.commit = r.uint64(); break;
        case 24: m.round = r.uint64(); break;
        case 160: m.seat = r.int32(); break;
        case 224: m.rest = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_HeartbeatReply {
  constructor(properties) {
    this.term = 0;
    this.round = 0;
    this.rests = null;
    this.electionTimeoutMin = null;
    this.lacksState = false;
    this.lacksSpace = false;
    this.appliedIndex = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.term) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.round) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.rests) != null) w.uint32(224).uint64(v);
    if ((v = m.electionTimeoutMin) != null) w.uint32(321).double(v);
    if ((v = m.lacksState) != null && v !== false) w.uint32(328).bool(v);
    if ((v = m.lacksSpace) != null && v !== false) w.uint32(336).bool(v);
    if ((v = m.appliedIndex) != null && v !== 0) w.uint32(344).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_HeartbeatReply();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.term = r.uint64(); break;
        case 16: m.round = r.uint64(); break;
        case 224: m.rests = r.uint64(); break;
        case 321: m.electionTimeoutMin = r.double(); break;
        case 328: m.lacksState = r.bool(); break;
        case 336: m.lacksSpace = r.bool(); break;
        case 344: m.appliedIndex = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_HostBeat {
  constructor(properties) {
    this.named = 0;
    this.awake = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.named) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.awake) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(18).string(v[i]);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_HostBeat();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.named = r.uint64(); break;
        case 18: m.awake.push(r.stringVerify()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_PeerRequest {
  constructor(properties) {
    this.id = 0;
    this.topic = 0;
    this.payload = $noBytes;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.topic) != null && v !== 0) w.uint32(16).uint32(v);
    if ((v = m.payload) != null && v.length) w.uint32(26).bytes(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_PeerRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint64(); break;
        case 16: m.topic = r.uint32(); break;
        case 26: m.payload = r.bytes(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_PeerResponse {
  constructor(properties) {
    this.id = 0;
    this.payload = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.payload) != null) w.uint32(18).bytes(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_PeerResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint64(); break;
        case 18: m.payload = r.bytes(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_StoreRefused {
  constructor(properties) {
    this.term = 0;
    this.outdated = false;
    this.index = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.term) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.outdated) != null && v !== false) w.uint32(160).bool(v);
    if ((v = m.index) != null) w.uint32(168).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_StoreRefused();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.term = r.uint64(); break;
        case 160: m.outdated = r.bool(); break;
        case 168: m.index = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_TimeoutNow {
  constructor(properties) {
    this.term = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.term) != null && v !== 0) w.uint32(8).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_TimeoutNow();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.term = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_ReadIndexRequest {
  constructor(properties) {
    this.term = 0;
    this.asker = 0;
    this.id = 0;
    this.lease = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.term) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.asker) != null && v !== 0) w.uint32(16).uint32(v);
    if ((v = m.id) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.lease) != null && v !== false) w.uint32(32).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_ReadIndexRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.term = r.uint64(); break;
        case 16: m.asker = r.uint32(); break;
        case 24: m.id = r.uint64(); break;
        case 32: m.lease = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_ReadIndexReply {
  constructor(properties) {
    this.term = 0;
    this.asker = 0;
    this.id = 0;
    this.index = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.term) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.asker) != null && v !== 0) w.uint32(16).uint32(v);
    if ((v = m.id) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.index) != null && v !== 0) w.uint32(32).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_ReadIndexReply();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.term = r.uint64(); break;
        case 16: m.asker = r.uint32(); break;
        case 24: m.id = r.uint64(); break;
        case 32: m.index = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_MemberRemoved {
  constructor(properties) {
    this.term = 0;
    this.generation = 0;
    this.store = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.term) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.generation) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.store) != null && v !== "") w.uint32(26).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_MemberRemoved();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.term = r.uint64(); break;
        case 16: m.generation = r.uint64(); break;
        case 26: m.store = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_SnapshotOffer {
  constructor(properties) {
    this.term = 0;
    this.record = $noBytes;
    this.realm = null;
    this.stateSize = null;
    this.seat = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.term) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.record) != null && v.length) w.uint32(18).bytes(v);
    if ((v = m.realm) != null) w.uint32(26).string(v);
    if ((v = m.stateSize) != null) w.uint32(32).uint64(v);
    if ((v = m.seat) != null && v !== 0) w.uint32(160).int32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_SnapshotOffer();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.term = r.uint64(); break;
        case 18: m.record = r.bytes(); break;
        case 26: m.realm = r.stringVerify(); break;
        case 32: m.stateSize = r.uint64(); break;
        case 160: m.seat = r.int32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_v1_SnapshotReplyStatus = $enum({"SNAPSHOT_REPLY_STATUS_UNSPECIFIED":0,"SNAPSHOT_REPLY_STATUS_FETCHING":1,"SNAPSHOT_REPLY_STATUS_FAILED":2,"SNAPSHOT_REPLY_STATUS_NEEDED":3});

class lol_v1_SnapshotReply {
  constructor(properties) {
    this.term = 0;
    this.index = 0;
    this.status = 0;
    this.received = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.term) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.index) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.status) != null && v !== 0) w.uint32(24).int32(v);
    if ((v = m.received) != null && v !== 0) w.uint32(32).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_SnapshotReply();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.term = r.uint64(); break;
        case 16: m.index = r.uint64(); break;
        case 24: m.status = r.int32(); break;
        case 32: m.received = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_SnapshotPull {
  constructor(properties) {
    this.tag = $noBytes;
    this.offset = 0;
    this.length = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.tag) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.offset) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.length) != null && v !== 0) w.uint32(24).uint32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_SnapshotPull();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.tag = r.bytes(); break;
        case 16: m.offset = r.uint64(); break;
        case 24: m.length = r.uint32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_SnapshotChunk {
  constructor(properties) {
    this.tag = $noBytes;
    this.offset = 0;
    this.data = $noBytes;
    this.checksum = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.tag) != null && v.length) w.uint32(10).bytes(v);
    if ((v = m.offset) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.data) != null && v.length) w.uint32(26).bytes(v);
    if ((v = m.checksum) != null && v !== 0) w.uint32(37).fixed32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_SnapshotChunk();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.tag = r.bytes(); break;
        case 16: m.offset = r.uint64(); break;
        case 26: m.data = r.bytes(); break;
        case 37: m.checksum = r.fixed32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_SnapshotGone {
  constructor(properties) {
    this.tag = $noBytes;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.tag) != null && v.length) w.uint32(10).bytes(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_SnapshotGone();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.tag = r.bytes(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_LinkMessage {
  constructor(properties) {
    this.frame = null;
    this.ping = null;
    this.pong = null;
    this.goodbye = null;
    this.body = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["frame","ping","pong","goodbye"]) if (this[name] !== null) this.body = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.frame) != null) w.uint32(10).bytes(v);
    if ((v = m.ping) != null) lol_v1_Ping.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.pong) != null) lol_v1_Pong.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.goodbye) != null) lol_v1_Goodbye.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_LinkMessage();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: { const v = r.bytes(); if (m.body !== undefined) m[m.body] = null; m.body = "frame"; m.frame = v; break; }
        case 18: { const v = lol_v1_Ping.decode(r, r.size(), depth + 1, m.ping); if (m.body !== undefined) m[m.body] = null; m.body = "ping"; m.ping = v; break; }
        case 26: { const v = lol_v1_Pong.decode(r, r.size(), depth + 1, m.pong); if (m.body !== undefined) m[m.body] = null; m.body = "pong"; m.pong = v; break; }
        case 34: { const v = lol_v1_Goodbye.decode(r, r.size(), depth + 1, m.goodbye); if (m.body !== undefined) m[m.body] = null; m.body = "goodbye"; m.goodbye = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_Ping {
  constructor(properties) {
    this.sequence = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.sequence) != null && v !== 0) w.uint32(8).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_Ping();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.sequence = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_Pong {
  constructor(properties) {
    this.sequence = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.sequence) != null && v !== 0) w.uint32(8).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_Pong();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.sequence = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_Goodbye {
  constructor(properties) {
    this.code = 0;
    this.reason = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.code) != null && v !== 0) w.uint32(8).uint32(v);
    if ((v = m.reason) != null && v !== "") w.uint32(18).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_Goodbye();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.code = r.uint32(); break;
        case 18: m.reason = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_ClientFrame {
  constructor(properties) {
    this.calls = [];
    this.pulls = [];
    this.cancels = [];
    this.inputs = [];
    this.windows = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.calls) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_Call.encode(v[i], w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.pulls) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_StreamPull.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.cancels) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_Cancel.encode(v[i], w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.inputs) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_StreamInput.encode(v[i], w.uint32(34).fork(), depth + 1).ldelim();
    if ((v = m.windows) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_StreamWindow.encode(v[i], w.uint32(42).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_ClientFrame();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.calls.push(lol_v1_Call.decode(r, r.size(), depth + 1)); break;
        case 18: m.pulls.push(lol_v1_StreamPull.decode(r, r.size(), depth + 1)); break;
        case 26: m.cancels.push(lol_v1_Cancel.decode(r, r.size(), depth + 1)); break;
        case 34: m.inputs.push(lol_v1_StreamInput.decode(r, r.size(), depth + 1)); break;
        case 42: m.windows.push(lol_v1_StreamWindow.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_ServerFrame {
  constructor(properties) {
    this.replies = [];
    this.items = [];
    this.ends = [];
    this.windows = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.replies) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_Reply.encode(v[i], w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.items) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_StreamItem.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.ends) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_StreamEnd.encode(v[i], w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.windows) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_StreamWindow.encode(v[i], w.uint32(34).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_ServerFrame();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.replies.push(lol_v1_Reply.decode(r, r.size(), depth + 1)); break;
        case 18: m.items.push(lol_v1_StreamItem.decode(r, r.size(), depth + 1)); break;
        case 26: m.ends.push(lol_v1_StreamEnd.decode(r, r.size(), depth + 1)); break;
        case 34: m.windows.push(lol_v1_StreamWindow.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_Call {
  constructor(properties) {
    this.id = 0;
    this.timeout = null;
    this.traceparent = "";
    this.credential = "";
    this.write = null;
    this.query = null;
    this.status = null;
    this.watchStatus = null;
    this.takeSnapshot = null;
    this.readSnapshot = null;
    this.changeMembership = null;
    this.transferLeadership = null;
    this.tune = null;
    this.session = null;
    this.raiseClusterVersion = null;
    this.invoke = null;
    this.invokeStream = null;
    this.invokeDuplex = null;
    this.forwarded = false;
    this.tracestate = "";
    this.request = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["write","query","status","watchStatus","takeSnapshot","readSnapshot","changeMembership","transferLeadership","tune","session","raiseClusterVersion","invoke","invokeStream","invokeDuplex"]) if (this[name] !== null) this.request = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.timeout) != null) w.uint32(16).uint32(v);
    if ((v = m.traceparent) != null && v !== "") w.uint32(26).string(v);
    if ((v = m.credential) != null && v !== "") w.uint32(34).string(v);
    if ((v = m.write) != null) lol_v1_WriteRequest.encode(v, w.uint32(42).fork(), depth + 1).ldelim();
    if ((v = m.query) != null) lol_v1_QueryRequest.encode(v, w.uint32(50).fork(), depth + 1).ldelim();
    if ((v = m.status) != null) lol_v1_StatusRequest.encode(v, w.uint32(58).fork(), depth + 1).ldelim();
    if ((v = m.watchStatus) != null) lol_v1_WatchStatusRequest.encode(v, w.uint32(66).fork(), depth + 1).ldelim();
    if ((v = m.takeSnapshot) != null) lol_v1_TakeSnapshotRequest.encode(v, w.uint32(74).fork(), depth + 1).ldelim();
    if ((v = m.readSnapshot) != null) lol_v1_ReadSnapshotRequest.encode(v, w.uint32(82).fork(), depth + 1).ldelim();
    if ((v = m.changeMembership) != null) lol_v1_ChangeMembershipRequest.encode(v, w.uint32(90).fork(), depth + 1).ldelim();
    if ((v = m.transferLeadership) != null) lol_v1_TransferLeadershipRequest.encode(v, w.uint32(98).fork(), depth + 1).ldelim();
    if ((v = m.tune) != null) lol_v1_TuneRequest.encode(v, w.uint32(106).fork(), depth + 1).ldelim();
    if ((v = m.session) != null) lol_v1_SessionRequest.encode(v, w.uint32(114).fork(), depth + 1).ldelim();
    if ((v = m.raiseClusterVersion) != null) lol_v1_RaiseClusterVersionRequest.encode(v, w.uint32(162).fork(), depth + 1).ldelim();
    if ((v = m.invoke) != null) lol_v1_InvokeRequest.encode(v, w.uint32(170).fork(), depth + 1).ldelim();
    if ((v = m.invokeStream) != null) lol_v1_InvokeRequest.encode(v, w.uint32(178).fork(), depth + 1).ldelim();
    if ((v = m.invokeDuplex) != null) lol_v1_InvokeDuplexRequest.encode(v, w.uint32(186).fork(), depth + 1).ldelim();
    if ((v = m.forwarded) != null && v !== false) w.uint32(256).bool(v);
    if ((v = m.tracestate) != null && v !== "") w.uint32(266).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_Call();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint64(); break;
        case 16: m.timeout = r.uint32(); break;
        case 26: m.traceparent = r.stringVerify(); break;
        case 34: m.credential = r.stringVerify(); break;
        case 42: { const v = lol_v1_WriteRequest.decode(r, r.size(), depth + 1, m.write); if (m.request !== undefined) m[m.request] = null; m.request = "write"; m.write = v; break; }
        case 50: { const v = lol_v1_QueryRequest.decode(r, r.size(), depth + 1, m.query); if (m.request !== undefined) m[m.request] = null; m.request = "query"; m.query = v; break; }
        case 58: { const v = lol_v1_StatusRequest.decode(r, r.size(), depth + 1, m.status); if (m.request !== undefined) m[m.request] = null; m.request = "status"; m.status = v; break; }
        case 66: { const v = lol_v1_WatchStatusRequest.decode(r, r.size(), depth + 1, m.watchStatus); if (m.request !== undefined) m[m.request] = null; m.request = "watchStatus"; m.watchStatus = v; break; }
        case 74: { const v = lol_v1_TakeSnapshotRequest.decode(r, r.size(), depth + 1, m.takeSnapshot); if (m.request !== undefined) m[m.request] = null; m.request = "takeSnapshot"; m.takeSnapshot = v; break; }
        case 82: { const v = lol_v1_ReadSnapshotRequest.decode(r, r.size(), depth + 1, m.readSnapshot); if (m.request !== undefined) m[m.request] = null; m.request = "readSnapshot"; m.readSnapshot = v; break; }
        case 90: { const v = lol_v1_ChangeMembershipRequest.decode(r, r.size(), depth + 1, m.changeMembership); if (m.request !== undefined) m[m.request] = null; m.request = "changeMembership"; m.changeMembership = v; break; }
        case 98: { const v = lol_v1_TransferLeadershipRequest.decode(r, r.size(), depth + 1, m.transferLeadership); if (m.request !== undefined) m[m.request] = null; m.request = "transferLeadership"; m.transferLeadership = v; break; }
        case 106: { const v = lol_v1_TuneRequest.decode(r, r.size(), depth + 1, m.tune); if (m.request !== undefined) m[m.request] = null; m.request = "tune"; m.tune = v; break; }
        case 114: { const v = lol_v1_SessionRequest.decode(r, r.size(), depth + 1, m.session); if (m.request !== undefined) m[m.request] = null; m.request = "session"; m.session = v; break; }
        case 162: { const v = lol_v1_RaiseClusterVersionRequest.decode(r, r.size(), depth + 1, m.raiseClusterVersion); if (m.request !== undefined) m[m.request] = null; m.request = "raiseClusterVersion"; m.raiseClusterVersion = v; break; }
        case 170: { const v = lol_v1_InvokeRequest.decode(r, r.size(), depth + 1, m.invoke); if (m.request !== undefined) m[m.request] = null; m.request = "invoke"; m.invoke = v; break; }
        case 178: { const v = lol_v1_InvokeRequest.decode(r, r.size(), depth + 1, m.invokeStream); if (m.request !== undefined) m[m.request] = null; m.request = "invokeStream"; m.invokeStream = v; break; }
        case 186: { const v = lol_v1_InvokeDuplexRequest.decode(r, r.size(), depth + 1, m.invokeDuplex); if (m.request !== undefined) m[m.request] = null; m.request = "invokeDuplex"; m.invokeDuplex = v; break; }
        case 256: m.forwarded = r.bool(); break;
        case 266: m.tracestate = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_Cancel {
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
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_Cancel();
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

class lol_v1_StreamPull {
  constructor(properties) {
    this.id = 0;
    this.count = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.count) != null && v !== 0) w.uint32(16).uint32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_StreamPull();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint64(); break;
        case 16: m.count = r.uint32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_StreamInput {
  constructor(properties) {
    this.id = 0;
    this.value = $noBytes;
    this.end = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.value) != null && v.length) w.uint32(18).bytes(v);
    if ((v = m.end) != null && v !== false) w.uint32(24).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_StreamInput();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint64(); break;
        case 18: m.value = r.bytes(); break;
        case 24: m.end = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_StreamWindow {
  constructor(properties) {
    this.id = 0;
    this.bytes = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.bytes) != null && v !== 0) w.uint32(16).uint32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_StreamWindow();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint64(); break;
        case 16: m.bytes = r.uint32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_Reply {
  constructor(properties) {
    this.id = 0;
    this.error = null;
    this.write = null;
    this.query = null;
    this.status = null;
    this.takeSnapshot = null;
    this.changeMembership = null;
    this.transferLeadership = null;
    this.tune = null;
    this.session = null;
    this.raiseClusterVersion = null;
    this.invoke = null;
    this.result = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["error","write","query","status","takeSnapshot","changeMembership","transferLeadership","tune","session","raiseClusterVersion","invoke"]) if (this[name] !== null) this.result = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.error) != null) lol_v1_RaftError.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.write) != null) lol_v1_WriteResponse.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.query) != null) lol_v1_QueryResponse.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    if ((v = m.status) != null) lol_v1_StatusResponse.encode(v, w.uint32(42).fork(), depth + 1).ldelim();
    if ((v = m.takeSnapshot) != null) lol_v1_TakeSnapshotResponse.encode(v, w.uint32(50).fork(), depth + 1).ldelim();
    if ((v = m.changeMembership) != null) lol_v1_ChangeMembershipResponse.encode(v, w.uint32(58).fork(), depth + 1).ldelim();
    if ((v = m.transferLeadership) != null) lol_v1_TransferLeadershipResponse.encode(v, w.uint32(66).fork(), depth + 1).ldelim();
    if ((v = m.tune) != null) lol_v1_TuneResponse.encode(v, w.uint32(74).fork(), depth + 1).ldelim();
    if ((v = m.session) != null) lol_v1_SessionResponse.encode(v, w.uint32(82).fork(), depth + 1).ldelim();
    if ((v = m.raiseClusterVersion) != null) lol_v1_RaiseClusterVersionResponse.encode(v, w.uint32(162).fork(), depth + 1).ldelim();
    if ((v = m.invoke) != null) lol_v1_InvokeResponse.encode(v, w.uint32(170).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_Reply();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint64(); break;
        case 18: { const v = lol_v1_RaftError.decode(r, r.size(), depth + 1, m.error); if (m.result !== undefined) m[m.result] = null; m.result = "error"; m.error = v; break; }
        case 26: { const v = lol_v1_WriteResponse.decode(r, r.size(), depth + 1, m.write); if (m.result !== undefined) m[m.result] = null; m.result = "write"; m.write = v; break; }
        case 34: { const v = lol_v1_QueryResponse.decode(r, r.size(), depth + 1, m.query); if (m.result !== undefined) m[m.result] = null; m.result = "query"; m.query = v; break; }
        case 42: { const v = lol_v1_StatusResponse.decode(r, r.size(), depth + 1, m.status); if (m.result !== undefined) m[m.result] = null; m.result = "status"; m.status = v; break; }
        case 50: { const v = lol_v1_TakeSnapshotResponse.decode(r, r.size(), depth + 1, m.takeSnapshot); if (m.result !== undefined) m[m.result] = null; m.result = "takeSnapshot"; m.takeSnapshot = v; break; }
        case 58: { const v = lol_v1_ChangeMembershipResponse.decode(r, r.size(), depth + 1, m.changeMembership); if (m.result !== undefined) m[m.result] = null; m.result = "changeMembership"; m.changeMembership = v; break; }
        case 66: { const v = lol_v1_TransferLeadershipResponse.decode(r, r.size(), depth + 1, m.transferLeadership); if (m.result !== undefined) m[m.result] = null; m.result = "transferLeadership"; m.transferLeadership = v; break; }
        case 74: { const v = lol_v1_TuneResponse.decode(r, r.size(), depth + 1, m.tune); if (m.result !== undefined) m[m.result] = null; m.result = "tune"; m.tune = v; break; }
        case 82: { const v = lol_v1_SessionResponse.decode(r, r.size(), depth + 1, m.session); if (m.result !== undefined) m[m.result] = null; m.result = "session"; m.session = v; break; }
        case 162: { const v = lol_v1_RaiseClusterVersionResponse.decode(r, r.size(), depth + 1, m.raiseClusterVersion); if (m.result !== undefined) m[m.result] = null; m.result = "raiseClusterVersion"; m.raiseClusterVersion = v; break; }
        case 170: { const v = lol_v1_InvokeResponse.decode(r, r.size(), depth + 1, m.invoke); if (m.result !== undefined) m[m.result] = null; m.result = "invoke"; m.invoke = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_StreamItem {
  constructor(properties) {
    this.id = 0;
    this.status = null;
    this.snapshotPart = null;
    this.invokeItem = null;
    this.item = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["status","snapshotPart","invokeItem"]) if (this[name] !== null) this.item = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.status) != null) lol_v1_StatusResponse.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.snapshotPart) != null) lol_v1_SnapshotPart.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.invokeItem) != null) lol_v1_InvokeItem.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_StreamItem();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint64(); break;
        case 18: { const v = lol_v1_StatusResponse.decode(r, r.size(), depth + 1, m.status); if (m.item !== undefined) m[m.item] = null; m.item = "status"; m.status = v; break; }
        case 26: { const v = lol_v1_SnapshotPart.decode(r, r.size(), depth + 1, m.snapshotPart); if (m.item !== undefined) m[m.item] = null; m.item = "snapshotPart"; m.snapshotPart = v; break; }
        case 34: { const v = lol_v1_InvokeItem.decode(r, r.size(), depth + 1, m.invokeItem); if (m.item !== undefined) m[m.item] = null; m.item = "invokeItem"; m.invokeItem = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_StreamEnd {
  constructor(properties) {
    this.id = 0;
    this.error = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.error) != null) lol_v1_RaftError.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_StreamEnd();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.id = r.uint64(); break;
        case 18: m.error = lol_v1_RaftError.decode(r, r.size(), depth + 1, m.error); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_InvokeRequest {
  constructor(properties) {
    this.service = "";
    this.method = "";
    this.payload = $noBytes;
    this.toLeader = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.service) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.method) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.payload) != null && v.length) w.uint32(26).bytes(v);
    if ((v = m.toLeader) != null) lol_v1_ToLeader.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_InvokeRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.service = r.stringVerify(); break;
        case 18: m.method = r.stringVerify(); break;
        case 26: m.payload = r.bytes(); break;
        case 34: m.toLeader = lol_v1_ToLeader.decode(r, r.size(), depth + 1, m.toLeader); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_ToLeader {
  constructor(properties) {
    this.group = "";
    this.standIn = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.group) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.standIn) != null && v !== false) w.uint32(16).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_ToLeader();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.group = r.stringVerify(); break;
        case 16: m.standIn = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_InvokeDuplexRequest {
  constructor(properties) {
    this.service = "";
    this.method = "";
    this.toLeader = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.service) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.method) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.toLeader) != null) lol_v1_ToLeader.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_InvokeDuplexRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.service = r.stringVerify(); break;
        case 18: m.method = r.stringVerify(); break;
        case 26: m.toLeader = lol_v1_ToLeader.decode(r, r.size(), depth + 1, m.toLeader); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_InvokeResponse {
  constructor(properties) {
    this.value = $noBytes;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.value) != null && v.length) w.uint32(10).bytes(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_InvokeResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.value = r.bytes(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_InvokeItem {
  constructor(properties) {
    this.value = $noBytes;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.value) != null && v.length) w.uint32(10).bytes(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_InvokeItem();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.value = r.bytes(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_WriteRequest {
  constructor(properties) {
    this.group = "";
    this.session = 0;
    this.sequence = 0;
    this.payload = $noBytes;
    this.window = 0;
    this.onCommit = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.group) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.session) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.sequence) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.payload) != null && v.length) w.uint32(34).bytes(v);
    if ((v = m.window) != null && v !== 0) w.uint32(40).uint32(v);
    if ((v = m.onCommit) != null && v !== false) w.uint32(48).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_WriteRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.group = r.stringVerify(); break;
        case 16: m.session = r.uint64(); break;
        case 24: m.sequence = r.uint64(); break;
        case 34: m.payload = r.bytes(); break;
        case 40: m.window = r.uint32(); break;
        case 48: m.onCommit = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_WriteResponse {
  constructor(properties) {
    this.index = 0;
    this.value = $noBytes;
    this.onlyCommitted = false;
    this.refused = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.index) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.value) != null && v.length) w.uint32(18).bytes(v);
    if ((v = m.onlyCommitted) != null && v !== false) w.uint32(24).bool(v);
    if ((v = m.refused) != null && v !== false) w.uint32(32).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_WriteResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.index = r.uint64(); break;
        case 18: m.value = r.bytes(); break;
        case 24: m.onlyCommitted = r.bool(); break;
        case 32: m.refused = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_SessionRequest {
  constructor(properties) {
    this.group = "";
    this.operation = 0;
    this.session = 0;
    this.acknowledged = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.group) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.operation) != null && v !== 0) w.uint32(16).int32(v);
    if ((v = m.session) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.acknowledged) != null && v !== 0) w.uint32(32).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_SessionRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.group = r.stringVerify(); break;
        case 16: m.operation = r.int32(); break;
        case 24: m.session = r.uint64(); break;
        case 32: m.acknowledged = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_v1_SessionOperation = $enum({"SESSION_OPERATION_UNSPECIFIED":0,"SESSION_OPERATION_OPEN":1,"SESSION_OPERATION_KEEP":2,"SESSION_OPERATION_CLOSE":3});

class lol_v1_SessionResponse {
  constructor(properties) {
    this.session = 0;
    this.index = 0;
    this.ttl = 0;
    this.window = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.session) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.index) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.ttl) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.window) != null && v !== 0) w.uint32(32).uint32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_SessionResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.session = r.uint64(); break;
        case 16: m.index = r.uint64(); break;
        case 24: m.ttl = r.uint64(); break;
        case 32: m.window = r.uint32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_QueryRequest {
  constructor(properties) {
    this.group = "";
    this.linearizable = null;
    this.local = null;
    this.payload = $noBytes;
    this.lease = null;
    this.level = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["linearizable","local","lease"]) if (this[name] !== null) this.level = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.group) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.linearizable) != null) lol_v1_LinearizableRead.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.local) != null) lol_v1_LocalRead.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.payload) != null && v.length) w.uint32(34).bytes(v);
    if ((v = m.lease) != null) lol_v1_LeaseRead.encode(v, w.uint32(42).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_QueryRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.group = r.stringVerify(); break;
        case 18: { const v = lol_v1_LinearizableRead.decode(r, r.size(), depth + 1, m.linearizable); if (m.level !== undefined) m[m.level] = null; m.level = "linearizable"; m.linearizable = v; break; }
        case 26: { const v = lol_v1_LocalRead.decode(r, r.size(), depth + 1, m.local); if (m.level !== undefined) m[m.level] = null; m.level = "local"; m.local = v; break; }
        case 34: m.payload = r.bytes(); break;
        case 42: { const v = lol_v1_LeaseRead.decode(r, r.size(), depth + 1, m.lease); if (m.level !== undefined) m[m.level] = null; m.level = "lease"; m.lease = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_LinearizableRead {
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
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_LinearizableRead();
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

class lol_v1_LeaseRead {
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
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_LeaseRead();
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

class lol_v1_LocalRead {
  constructor(properties) {
    this.minIndex = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.minIndex) != null && v !== 0) w.uint32(8).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_LocalRead();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.minIndex = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_QueryResponse {
  constructor(properties) {
    this.index = 0;
    this.value = $noBytes;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.index) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.value) != null && v.length) w.uint32(18).bytes(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_QueryResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.index = r.uint64(); break;
        case 18: m.value = r.bytes(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_StatusRequest {
  constructor(properties) {
    this.group = "";
    this.checkSnapshots = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.group) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.checkSnapshots) != null && v !== false) w.uint32(16).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_StatusRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.group = r.stringVerify(); break;
        case 16: m.checkSnapshots = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_WatchStatusRequest {
  constructor(properties) {
    this.group = "";
    this.interval = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.group) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.interval) != null && v !== 0) w.uint32(16).uint32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_WatchStatusRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.group = r.stringVerify(); break;
        case 16: m.interval = r.uint32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_StatusResponse {
  constructor(properties) {
    this.status = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.status) != null) lol_v1_NodeStatus.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_StatusResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.status = lol_v1_NodeStatus.decode(r, r.size(), depth + 1, m.status); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_TakeSnapshotRequest {
  constructor(properties) {
    this.group = "";
    this.compact = false;
    this.erase = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.group) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.compact) != null && v !== false) w.uint32(16).bool(v);
    if ((v = m.erase) != null && v !== 0) w.uint32(24).uint32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_TakeSnapshotRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.group = r.stringVerify(); break;
        case 16: m.compact = r.bool(); break;
        case 24: m.erase = r.uint32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_TakeSnapshotResponse {
  constructor(properties) {
    this.index = 0;
    this.size = 0;
    this.erased = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.index) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.size) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.erased) != null && v !== false) w.uint32(24).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_TakeSnapshotResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.index = r.uint64(); break;
        case 16: m.size = r.uint64(); break;
        case 24: m.erased = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_ReadSnapshotRequest {
  constructor(properties) {
    this.group = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.group) != null && v !== "") w.uint32(10).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_ReadSnapshotRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.group = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_SnapshotPart {
  constructor(properties) {
    this.index = 0;
    this.size = 0;
    this.offset = 0;
    this.data = $noBytes;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.index) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.size) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.offset) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.data) != null && v.length) w.uint32(34).bytes(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_SnapshotPart();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.index = r.uint64(); break;
        case 16: m.size = r.uint64(); break;
        case 24: m.offset = r.uint64(); break;
        case 34: m.data = r.bytes(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_ChangeMembershipRequest {
  constructor(properties) {
    this.group = "";
    this.changes = [];
    this.expected = null;
    this.force = false;
    this.addReplica = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.group) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.changes) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_MemberChange.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.expected) != null) w.uint32(24).uint64(v);
    if ((v = m.force) != null && v !== false) w.uint32(32).bool(v);
    if ((v = m.addReplica) != null) lol_v1_AddReplica.encode(v, w.uint32(42).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_ChangeMembershipRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.group = r.stringVerify(); break;
        case 18: m.changes.push(lol_v1_MemberChange.decode(r, r.size(), depth + 1)); break;
        case 24: m.expected = r.uint64(); break;
        case 32: m.force = r.bool(); break;
        case 42: m.addReplica = lol_v1_AddReplica.decode(r, r.size(), depth + 1, m.addReplica); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_AddReplica {
  constructor(properties) {
    this.id = "";
    this.address = "";
    this.after = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.address) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.after) != null) w.uint32(24).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_AddReplica();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.id = r.stringVerify(); break;
        case 18: m.address = r.stringVerify(); break;
        case 24: m.after = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_MemberChange {
  constructor(properties) {
    this.add = null;
    this.remove = null;
    this.promote = null;
    this.demote = null;
    this.replace = null;
    this.renew = null;
    this.move = null;
    this.prioritize = null;
    this.change = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["add","remove","promote","demote","replace","renew","move","prioritize"]) if (this[name] !== null) this.change = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.add) != null) lol_v1_AddMember.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    if ((v = m.remove) != null) lol_v1_RemoveMember.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.promote) != null) lol_v1_PromoteMember.encode(v, w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.demote) != null) lol_v1_DemoteMember.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    if ((v = m.replace) != null) lol_v1_ReplaceMember.encode(v, w.uint32(42).fork(), depth + 1).ldelim();
    if ((v = m.renew) != null) lol_v1_RenewMember.encode(v, w.uint32(50).fork(), depth + 1).ldelim();
    if ((v = m.move) != null) lol_v1_MoveMember.encode(v, w.uint32(58).fork(), depth + 1).ldelim();
    if ((v = m.prioritize) != null) lol_v1_PrioritizeMember.encode(v, w.uint32(66).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_MemberChange();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: { const v = lol_v1_AddMember.decode(r, r.size(), depth + 1, m.add); if (m.change !== undefined) m[m.change] = null; m.change = "add"; m.add = v; break; }
        case 18: { const v = lol_v1_RemoveMember.decode(r, r.size(), depth + 1, m.remove); if (m.change !== undefined) m[m.change] = null; m.change = "remove"; m.remove = v; break; }
        case 26: { const v = lol_v1_PromoteMember.decode(r, r.size(), depth + 1, m.promote); if (m.change !== undefined) m[m.change] = null; m.change = "promote"; m.promote = v; break; }
        case 34: { const v = lol_v1_DemoteMember.decode(r, r.size(), depth + 1, m.demote); if (m.change !== undefined) m[m.change] = null; m.change = "demote"; m.demote = v; break; }
        case 42: { const v = lol_v1_ReplaceMember.decode(r, r.size(), depth + 1, m.replace); if (m.change !== undefined) m[m.change] = null; m.change = "replace"; m.replace = v; break; }
        case 50: { const v = lol_v1_RenewMember.decode(r, r.size(), depth + 1, m.renew); if (m.change !== undefined) m[m.change] = null; m.change = "renew"; m.renew = v; break; }
        case 58: { const v = lol_v1_MoveMember.decode(r, r.size(), depth + 1, m.move); if (m.change !== undefined) m[m.change] = null; m.change = "move"; m.move = v; break; }
        case 66: { const v = lol_v1_PrioritizeMember.decode(r, r.size(), depth + 1, m.prioritize); if (m.change !== undefined) m[m.change] = null; m.change = "prioritize"; m.prioritize = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_AddMember {
  constructor(properties) {
    this.id = "";
    this.address = "";
    this.role = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.address) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.role) != null && v !== 0) w.uint32(24).int32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_AddMember();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.id = r.stringVerify(); break;
        case 18: m.address = r.stringVerify(); break;
        case 24: m.role = r.int32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_RemoveMember {
  constructor(properties) {
    this.id = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== "") w.uint32(10).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_RemoveMember();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.id = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_PromoteMember {
  constructor(properties) {
    this.id = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== "") w.uint32(10).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_PromoteMember();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.id = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_DemoteMember {
  constructor(properties) {
    this.id = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== "") w.uint32(10).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_DemoteMember();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.id = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_ReplaceMember {
  constructor(properties) {
    this.id = "";
    this.byId = "";
    this.byAddress = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.byId) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.byAddress) != null && v !== "") w.uint32(26).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_ReplaceMember();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.id = r.stringVerify(); break;
        case 18: m.byId = r.stringVerify(); break;
        case 26: m.byAddress = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_RenewMember {
  constructor(properties) {
    this.id = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== "") w.uint32(10).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_RenewMember();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.id = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_MoveMember {
  constructor(properties) {
    this.id = "";
    this.address = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.address) != null && v !== "") w.uint32(18).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_MoveMember();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.id = r.stringVerify(); break;
        case 18: m.address = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_PrioritizeMember {
  constructor(properties) {
    this.id = "";
    this.priority = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.priority) != null && v !== 0) w.uint32(16).uint32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_PrioritizeMember();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.id = r.stringVerify(); break;
        case 16: m.priority = r.uint32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_ChangeMembershipResponse {
  constructor(properties) {
    this.index = 0;
    this.replica = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.index) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.replica) != null && v !== 0) w.uint32(16).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_ChangeMembershipResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.index = r.uint64(); break;
        case 16: m.replica = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_TransferLeadershipRequest {
  constructor(properties) {
    this.group = "";
    this.target = null;
    this.keep = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.group) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.target) != null) w.uint32(18).string(v);
    if ((v = m.keep) != null && v !== false) w.uint32(24).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_TransferLeadershipRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.group = r.stringVerify(); break;
        case 18: m.target = r.stringVerify(); break;
        case 24: m.keep = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_TransferLeadershipResponse {
  constructor(properties) {
    this.leader = "";
    this.term = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.leader) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.term) != null && v !== 0) w.uint32(16).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_TransferLeadershipResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.leader = r.stringVerify(); break;
        case 16: m.term = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_TuneRequest {
  constructor(properties) {
    this.group = "";
    this.settings = [];
    this.expected = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.group) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.settings) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_Setting.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    if ((v = m.expected) != null) w.uint32(24).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_TuneRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.group = r.stringVerify(); break;
        case 18: m.settings.push(lol_v1_Setting.decode(r, r.size(), depth + 1)); break;
        case 24: m.expected = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_Setting {
  constructor(properties) {
    this.name = "";
    this.number = null;
    this.text = null;
    this.tunable = false;
    this.group = false;
    this.flag = null;
    this.defaultNumber = null;
    this.defaultText = null;
    this.defaultFlag = null;
    this.unit = "";
    this.min = null;
    this.max = null;
    this.choices = [];
    this.value = undefined;
    this.default = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["number","text","flag"]) if (this[name] !== null) this.value = name;
    if (properties) for (const name of ["defaultNumber","defaultText","defaultFlag"]) if (this[name] !== null) this.default = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.number) != null) w.uint32(17).double(v);
    if ((v = m.text) != null) w.uint32(26).string(v);
    if ((v = m.tunable) != null && v !== false) w.uint32(32).bool(v);
    if ((v = m.group) != null && v !== false) w.uint32(40).bool(v);
    if ((v = m.flag) != null) w.uint32(48).bool(v);
    if ((v = m.defaultNumber) != null) w.uint32(57).double(v);
    if ((v = m.defaultText) != null) w.uint32(66).string(v);
    if ((v = m.defaultFlag) != null) w.uint32(72).bool(v);
    if ((v = m.unit) != null && v !== "") w.uint32(82).string(v);
    if ((v = m.min) != null) w.uint32(89).double(v);
    if ((v = m.max) != null) w.uint32(97).double(v);
    if ((v = m.choices) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(106).string(v[i]);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_Setting();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.stringVerify(); break;
        case 17: { const v = r.double(); if (m.value !== undefined) m[m.value] = null; m.value = "number"; m.number = v; break; }
        case 26: { const v = r.stringVerify(); if (m.value !== undefined) m[m.value] = null; m.value = "text"; m.text = v; break; }
        case 32: m.tunable = r.bool(); break;
        case 40: m.group = r.bool(); break;
        case 48: { const v = r.bool(); if (m.value !== undefined) m[m.value] = null; m.value = "flag"; m.flag = v; break; }
        case 57: { const v = r.double(); if (m.default !== undefined) m[m.default] = null; m.default = "defaultNumber"; m.defaultNumber = v; break; }
        case 66: { const v = r.stringVerify(); if (m.default !== undefined) m[m.default] = null; m.default = "defaultText"; m.defaultText = v; break; }
        case 72: { const v = r.bool(); if (m.default !== undefined) m[m.default] = null; m.default = "defaultFlag"; m.defaultFlag = v; break; }
        case 82: m.unit = r.stringVerify(); break;
        case 89: m.min = r.double(); break;
        case 97: m.max = r.double(); break;
        case 106: m.choices.push(r.stringVerify()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_TuneResponse {
  constructor(properties) {
    this.settings = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.settings) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_Setting.encode(v[i], w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_TuneResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.settings.push(lol_v1_Setting.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_RaiseClusterVersionRequest {
  constructor(properties) {
    this.group = "";
    this.version = 0;
    this.expected = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.group) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.version) != null && v !== 0) w.uint32(16).uint32(v);
    if ((v = m.expected) != null) w.uint32(24).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_RaiseClusterVersionRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.group = r.stringVerify(); break;
        case 16: m.version = r.uint32(); break;
        case 24: m.expected = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_RaiseClusterVersionResponse {
  constructor(properties) {
    this.index = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.index) != null && v !== 0) w.uint32(8).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_RaiseClusterVersionResponse();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.index = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_v1_SnapshotActivity = $enum({"SNAPSHOT_ACTIVITY_UNSPECIFIED":0,"SNAPSHOT_ACTIVITY_IDLE":1,"SNAPSHOT_ACTIVITY_TAKING":2,"SNAPSHOT_ACTIVITY_FETCHING":3,"SNAPSHOT_ACTIVITY_INSTALLING":4,"SNAPSHOT_ACTIVITY_UNREADABLE":5});

class lol_v1_SnapshotStatus {
  constructor(properties) {
    this.size = 0;
    this.activity = 0;
    this.received = 0;
    this.total = 0;
    this.failure = null;
    this.blocksReplica = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.size) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.activity) != null && v !== 0) w.uint32(16).int32(v);
    if ((v = m.received) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.total) != null && v !== 0) w.uint32(32).uint64(v);
    if ((v = m.failure) != null) w.uint32(42).string(v);
    if ((v = m.blocksReplica) != null && v !== false) w.uint32(48).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_SnapshotStatus();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.size = r.uint64(); break;
        case 16: m.activity = r.int32(); break;
        case 24: m.received = r.uint64(); break;
        case 32: m.total = r.uint64(); break;
        case 42: m.failure = r.stringVerify(); break;
        case 48: m.blocksReplica = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_v1_NodeRole = $enum({"NODE_ROLE_UNSPECIFIED":0,"NODE_ROLE_FOLLOWER":1,"NODE_ROLE_PRE_CANDIDATE":2,"NODE_ROLE_CANDIDATE":3,"NODE_ROLE_LEADER":4});

class lol_v1_NodeStatus {
  constructor(properties) {
    this.group = "";
    this.id = "";
    this.clusterId = "";
    this.storeId = "";
    this.role = 0;
    this.term = 0;
    this.leader = null;
    this.leaderAddress = null;
    this.commitIndex = 0;
    this.appliedIndex = 0;
    this.firstIndex = 0;
    this.lastIndex = 0;
    this.lastTerm = 0;
    this.durableIndex = 0;
    this.snapshotIndex = 0;
    this.clusterVersion = 0;
    this.phi = null;
    this.peers = [];
    this.failure = null;
    this.snapshot = null;
    this.membership = null;
    this.build = null;
    this.uptime = null;
    this.pending = null;
    this.disk = null;
    this.settings = [];
    this.divergence = null;
    this.problems = [];
    this.date = null;
    this.backup = null;
    this.ready = null;
    this.lastMigration = null;
    this.groupCount = null;
    this.appVersion = 0;
    this.statedAppVersion = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.group) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.id) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.clusterId) != null && v !== "") w.uint32(26).string(v);
    if ((v = m.storeId) != null && v !== "") w.uint32(34).string(v);
    if ((v = m.role) != null && v !== 0) w.uint32(40).int32(v);
    if ((v = m.term) != null && v !== 0) w.uint32(48).uint64(v);
    if ((v = m.leader) != null) w.uint32(58).string(v);
    if ((v = m.leaderAddress) != null) w.uint32(66).string(v);
    if ((v = m.commitIndex) != null && v !== 0) w.uint32(72).uint64(v);
    if ((v = m.appliedIndex) != null && v !== 0) w.uint32(80).uint64(v);
    if ((v = m.firstIndex) != null && v !== 0) w.uint32(88).uint64(v);
    if ((v = m.lastIndex) != null && v !== 0) w.uint32(96).uint64(v);
    if ((v = m.lastTerm) != null && v !== 0) w.uint32(104).uint64(v);
    if ((v = m.durableIndex) != null && v !== 0) w.uint32(112).uint64(v);
    if ((v = m.snapshotIndex) != null && v !== 0) w.uint32(120).uint64(v);
    if ((v = m.clusterVersion) != null && v !== 0) w.uint32(128).uint32(v);
    if ((v = m.phi) != null) w.uint32(137).double(v);
    if ((v = m.peers) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_PeerStatus.encode(v[i], w.uint32(146).fork(), depth + 1).ldelim();
    if ((v = m.failure) != null) w.uint32(154).string(v);
    if ((v = m.snapshot) != null) lol_v1_SnapshotStatus.encode(v, w.uint32(162).fork(), depth + 1).ldelim();
    if ((v = m.membership) != null) lol_v1_MembershipStatus.encode(v, w.uint32(170).fork(), depth + 1).ldelim();
    if ((v = m.build) != null) lol_v1_BuildStatus.encode(v, w.uint32(178).fork(), depth + 1).ldelim();
    if ((v = m.uptime) != null) w.uint32(185).double(v);
    if ((v = m.pending) != null) lol_v1_PendingStatus.encode(v, w.uint32(194).fork(), depth + 1).ldelim();
    if ((v = m.disk) != null) lol_v1_DiskStatus.encode(v, w.uint32(202).fork(), depth + 1).ldelim();
    if ((v = m.settings) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_Setting.encode(v[i], w.uint32(210).fork(), depth + 1).ldelim();
    if ((v = m.divergence) != null) lol_v1_DivergenceStatus.encode(v, w.uint32(218).fork(), depth + 1).ldelim();
    if ((v = m.problems) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_HostProblem.encode(v[i], w.uint32(234).fork(), depth + 1).ldelim();
    if ((v = m.date) != null) w.uint32(241).double(v);
    if ((v = m.backup) != null) lol_v1_BackupStatus.encode(v, w.uint32(250).fork(), depth + 1).ldelim();
    if ((v = m.ready) != null) w.uint32(256).bool(v);
    if ((v = m.lastMigration) != null) lol_v1_LastMigration.encode(v, w.uint32(266).fork(), depth + 1).ldelim();
    if ((v = m.groupCount) != null) w.uint32(320).uint32(v);
    if ((v = m.appVersion) != null && v !== 0) w.uint32(328).uint32(v);
    if ((v = m.statedAppVersion) != null && v !== 0) w.uint32(336).uint32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_NodeStatus();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.group = r.stringVerify(); break;
        case 18: m.id = r.stringVerify(); break;
        case 26: m.clusterId = r.stringVerify(); break;
        case 34: m.storeId = r.stringVerify(); break;
        case 40: m.role = r.int32(); break;
        case 48: m.term = r.uint64(); break;
        case 58: m.leader = r.stringVerify(); break;
        case 66: m.leaderAddress = r.stringVerify(); break;
        case 72: m.commitIndex = r.uint64(); break;
        case 80: m.appliedIndex = r.uint64(); break;
        case 88: m.firstIndex = r.uint64(); break;
        case 96: m.lastIndex = r.uint64(); break;
        case 104: m.lastTerm = r.uint64(); break;
        case 112: m.durableIndex = r.uint64(); break;
        case 120: m.snapshotIndex = r.uint64(); break;
        case 128: m.clusterVersion = r.uint32(); break;
        case 137: m.phi = r.double(); break;
        case 146: m.peers.push(lol_v1_PeerStatus.decode(r, r.size(), depth + 1)); break;
        case 154: m.failure = r.stringVerify(); break;
        case 162: m.snapshot = lol_v1_SnapshotStatus.decode(r, r.size(), depth + 1, m.snapshot); break;
        case 170: m.membership = lol_v1_MembershipStatus.decode(r, r.size(), depth + 1, m.membership); break;
        case 178: m.build = lol_v1_BuildStatus.decode(r, r.size(), depth + 1, m.build); break;
        case 185: m.uptime = r.double(); break;
        case 194: m.pending = lol_v1_PendingStatus.decode(r, r.size(), depth + 1, m.pending); break;
        case 202: m.disk = lol_v1_DiskStatus.decode(r, r.size(), depth + 1, m.disk); break;
        case 210: m.settings.push(lol_v1_Setting.decode(r, r.size(), depth + 1)); break;
        case 218: m.divergence = lol_v1_DivergenceStatus.decode(r, r.size(), depth + 1, m.divergence); break;
        case 234: m.problems.push(lol_v1_HostProblem.decode(r, r.size(), depth + 1)); break;
        case 241: m.date = r.double(); break;
        case 250: m.backup = lol_v1_BackupStatus.decode(r, r.size(), depth + 1, m.backup); break;
        case 256: m.ready = r.bool(); break;
        case 266: m.lastMigration = lol_v1_LastMigration.decode(r, r.size(), depth + 1, m.lastMigration); break;
        case 320: m.groupCount = r.uint32(); break;
        case 328: m.appVersion = r.uint32(); break;
        case 336: m.statedAppVersion = r.uint32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_LastMigration {
  constructor(properties) {
    this.name = "";
    this.state = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.state) != null && v !== "") w.uint32(18).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_LastMigration();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.stringVerify(); break;
        case 18: m.state = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_HostProblem {
  constructor(properties) {
    this.name = "";
    this.text = "";
    this.kind = "";
    this.failing = null;
    this.peers = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.text) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.kind) != null && v !== "") w.uint32(26).string(v);
    if ((v = m.failing) != null) w.uint32(32).bool(v);
    if ((v = m.peers) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(42).string(v[i]);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_HostProblem();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.stringVerify(); break;
        case 18: m.text = r.stringVerify(); break;
        case 26: m.kind = r.stringVerify(); break;
        case 32: m.failing = r.bool(); break;
        case 42: m.peers.push(r.stringVerify()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_BackupStatus {
  constructor(properties) {
    this.age = null;
    this.groupsAge = null;
    this.savesGroups = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.age) != null) w.uint32(9).double(v);
    if ((v = m.groupsAge) != null) w.uint32(17).double(v);
    if ((v = m.savesGroups) != null) w.uint32(24).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_BackupStatus();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 9: m.age = r.double(); break;
        case 17: m.groupsAge = r.double(); break;
        case 24: m.savesGroups = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_DivergenceStatus {
  constructor(properties) {
    this.index = 0;
    this.repairing = false;
    this.message = "";
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.index) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.repairing) != null && v !== false) w.uint32(16).bool(v);
    if ((v = m.message) != null && v !== "") w.uint32(26).string(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_DivergenceStatus();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.index = r.uint64(); break;
        case 16: m.repairing = r.bool(); break;
        case 26: m.message = r.stringVerify(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_VersionRange {
  constructor(properties) {
    this.min = 0;
    this.max = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.min) != null && v !== 0) w.uint32(8).uint32(v);
    if ((v = m.max) != null && v !== 0) w.uint32(16).uint32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_VersionRange();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.min = r.uint32(); break;
        case 16: m.max = r.uint32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_BuildStatus {
  constructor(properties) {
    this.version = "";
    this.versions = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.version) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.versions) != null) lol_v1_VersionRange.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_BuildStatus();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.version = r.stringVerify(); break;
        case 18: m.versions = lol_v1_VersionRange.decode(r, r.size(), depth + 1, m.versions); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_PendingStatus {
  constructor(properties) {
    this.writes = 0;
    this.writeBytes = 0;
    this.reads = 0;
    this.uncommittedBytes = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.writes) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.writeBytes) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.reads) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.uncommittedBytes) != null && v !== 0) w.uint32(32).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_PendingStatus();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.writes = r.uint64(); break;
        case 16: m.writeBytes = r.uint64(); break;
        case 24: m.reads = r.uint64(); break;
        case 32: m.uncommittedBytes = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_v1_DiskState = $enum({"DISK_STATE_UNSPECIFIED":0,"DISK_STATE_OK":1,"DISK_STATE_SLOW":2,"DISK_STATE_FULL":3});

class lol_v1_DiskStatus {
  constructor(properties) {
    this.state = 0;
    this.pendingWrites = 0;
    this.oldest = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.state) != null && v !== 0) w.uint32(8).int32(v);
    if ((v = m.pendingWrites) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.oldest) != null && !Object.is(v, 0)) w.uint32(25).double(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_DiskStatus();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.state = r.int32(); break;
        case 16: m.pendingWrites = r.uint64(); break;
        case 25: m.oldest = r.double(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_v1_MemberRole = $enum({"MEMBER_ROLE_UNSPECIFIED":0,"MEMBER_ROLE_VOTER":1,"MEMBER_ROLE_INCOMING":2,"MEMBER_ROLE_OUTGOING":3,"MEMBER_ROLE_LEARNER":4});

class lol_v1_MemberStatus {
  constructor(properties) {
    this.id = "";
    this.address = "";
    this.role = 0;
    this.store = null;
    this.priority = 0;
    this.promoting = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.address) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.role) != null && v !== 0) w.uint32(24).int32(v);
    if ((v = m.store) != null) w.uint32(34).string(v);
    if ((v = m.priority) != null && v !== 0) w.uint32(40).uint32(v);
    if ((v = m.promoting) != null && v !== false) w.uint32(48).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_MemberStatus();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.id = r.stringVerify(); break;
        case 18: m.address = r.stringVerify(); break;
        case 24: m.role = r.int32(); break;
        case 34: m.store = r.stringVerify(); break;
        case 40: m.priority = r.uint32(); break;
        case 48: m.promoting = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_MembershipStatus {
  constructor(properties) {
    this.index = 0;
    this.committed = false;
    this.joint = false;
    this.members = [];
    this.catchingUp = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.index) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.committed) != null && v !== false) w.uint32(16).bool(v);
    if ((v = m.joint) != null && v !== false) w.uint32(24).bool(v);
    if ((v = m.members) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_MemberStatus.encode(v[i], w.uint32(34).fork(), depth + 1).ldelim();
    if ((v = m.catchingUp) != null && v.length) for (let i = 0; i < v.length; i++) lol_v1_CatchUpStatus.encode(v[i], w.uint32(42).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_MembershipStatus();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.index = r.uint64(); break;
        case 16: m.committed = r.bool(); break;
        case 24: m.joint = r.bool(); break;
        case 34: m.members.push(lol_v1_MemberStatus.decode(r, r.size(), depth + 1)); break;
        case 42: m.catchingUp.push(lol_v1_CatchUpStatus.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_CatchUpStatus {
  constructor(properties) {
    this.id = "";
    this.matchIndex = 0;
    this.target = 0;
    this.round = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.matchIndex) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.target) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.round) != null && v !== 0) w.uint32(32).uint32(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_CatchUpStatus();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.id = r.stringVerify(); break;
        case 16: m.matchIndex = r.uint64(); break;
        case 24: m.target = r.uint64(); break;
        case 32: m.round = r.uint32(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_v1_PeerRole = $enum({"PEER_ROLE_UNSPECIFIED":0,"PEER_ROLE_VOTER":1,"PEER_ROLE_LEARNER":2});

class lol_v1_PeerStatus {
  constructor(properties) {
    this.id = "";
    this.address = "";
    this.role = 0;
    this.connected = false;
    this.replication = null;
    this.versions = null;
    this.oldCopy = false;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.id) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.address) != null && v !== "") w.uint32(18).string(v);
    if ((v = m.role) != null && v !== 0) w.uint32(24).int32(v);
    if ((v = m.connected) != null && v !== false) w.uint32(32).bool(v);
    if ((v = m.replication) != null) lol_v1_Replication.encode(v, w.uint32(42).fork(), depth + 1).ldelim();
    if ((v = m.versions) != null) lol_v1_VersionRange.encode(v, w.uint32(50).fork(), depth + 1).ldelim();
    if ((v = m.oldCopy) != null && v !== false) w.uint32(56).bool(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_PeerStatus();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.id = r.stringVerify(); break;
        case 18: m.address = r.stringVerify(); break;
        case 24: m.role = r.int32(); break;
        case 32: m.connected = r.bool(); break;
        case 42: m.replication = lol_v1_Replication.decode(r, r.size(), depth + 1, m.replication); break;
        case 50: m.versions = lol_v1_VersionRange.decode(r, r.size(), depth + 1, m.versions); break;
        case 56: m.oldCopy = r.bool(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_v1_ReplicationState = $enum({"REPLICATION_STATE_UNSPECIFIED":0,"REPLICATION_STATE_PROBE":1,"REPLICATION_STATE_REPLICATE":2,"REPLICATION_STATE_SNAPSHOT":3});

class lol_v1_Replication {
  constructor(properties) {
    this.state = 0;
    this.matchIndex = 0;
    this.nextIndex = 0;
    this.inflightMessages = 0;
    this.inflightBytes = 0;
    this.lastContact = 0;
    this.snapshot = null;
    this.roundTrip = null;
    this.phi = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.state) != null && v !== 0) w.uint32(8).int32(v);
    if ((v = m.matchIndex) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.nextIndex) != null && v !== 0) w.uint32(24).uint64(v);
    if ((v = m.inflightMessages) != null && v !== 0) w.uint32(32).uint64(v);
    if ((v = m.inflightBytes) != null && v !== 0) w.uint32(40).uint64(v);
    if ((v = m.lastContact) != null && !Object.is(v, 0)) w.uint32(49).double(v);
    if ((v = m.snapshot) != null) lol_v1_OfferedSnapshot.encode(v, w.uint32(58).fork(), depth + 1).ldelim();
    if ((v = m.roundTrip) != null) w.uint32(65).double(v);
    if ((v = m.phi) != null) w.uint32(73).double(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_Replication();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.state = r.int32(); break;
        case 16: m.matchIndex = r.uint64(); break;
        case 24: m.nextIndex = r.uint64(); break;
        case 32: m.inflightMessages = r.uint64(); break;
        case 40: m.inflightBytes = r.uint64(); break;
        case 49: m.lastContact = r.double(); break;
        case 58: m.snapshot = lol_v1_OfferedSnapshot.decode(r, r.size(), depth + 1, m.snapshot); break;
        case 65: m.roundTrip = r.double(); break;
        case 73: m.phi = r.double(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_v1_OfferedSnapshot {
  constructor(properties) {
    this.index = 0;
    this.size = 0;
    this.received = 0;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.index) != null && v !== 0) w.uint32(8).uint64(v);
    if ((v = m.size) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.received) != null && v !== 0) w.uint32(24).uint64(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_v1_OfferedSnapshot();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.index = r.uint64(); break;
        case 16: m.size = r.uint64(); break;
        case 24: m.received = r.uint64(); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_v1 = {
  RaftError: lol_v1_RaftError,
  Reason: lol_v1_Reason,
  AppError: lol_v1_AppError,
  Outcome: lol_v1_Outcome,
  LeaderHint: lol_v1_LeaderHint,
  Hello: lol_v1_Hello,
  PeerIdentity: lol_v1_PeerIdentity,
  StoreHistory: lol_v1_StoreHistory,
  PeerHello: lol_v1_PeerHello,
  ClientHello: lol_v1_ClientHello,
  HelloReply: lol_v1_HelloReply,
  PeerAccepted: lol_v1_PeerAccepted,
  ClientAccepted: lol_v1_ClientAccepted,
  Refused: lol_v1_Refused,
  RefusalReason: lol_v1_RefusalReason,
  PeerBatch: lol_v1_PeerBatch,
  PeerMessage: lol_v1_PeerMessage,
  Seat: lol_v1_Seat,
  PreVoteRequest: lol_v1_PreVoteRequest,
  PreVoteReply: lol_v1_PreVoteReply,
  VoteRequest: lol_v1_VoteRequest,
  VoteReply: lol_v1_VoteReply,
  AppendRequest: lol_v1_AppendRequest,
  AppendReply: lol_v1_AppendReply,
  AppendAccepted: lol_v1_AppendAccepted,
  AppendRejected: lol_v1_AppendRejected,
  Heartbeat: lol_v1_Heartbeat,
  HeartbeatReply: lol_v1_HeartbeatReply,
  HostBeat: lol_v1_HostBeat,
  PeerRequest: lol_v1_PeerRequest,
  PeerResponse: lol_v1_PeerResponse,
  StoreRefused: lol_v1_StoreRefused,
  TimeoutNow: lol_v1_TimeoutNow,
  ReadIndexRequest: lol_v1_ReadIndexRequest,
  ReadIndexReply: lol_v1_ReadIndexReply,
  MemberRemoved: lol_v1_MemberRemoved,
  SnapshotOffer: lol_v1_SnapshotOffer,
  SnapshotReplyStatus: lol_v1_SnapshotReplyStatus,
  SnapshotReply: lol_v1_SnapshotReply,
  SnapshotPull: lol_v1_SnapshotPull,
  SnapshotChunk: lol_v1_SnapshotChunk,
  SnapshotGone: lol_v1_SnapshotGone,
  LinkMessage: lol_v1_LinkMessage,
  Ping: lol_v1_Ping,
  Pong: lol_v1_Pong,
  Goodbye: lol_v1_Goodbye,
  ClientFrame: lol_v1_ClientFrame,
  ServerFrame: lol_v1_ServerFrame,
  Call: lol_v1_Call,
  Cancel: lol_v1_Cancel,
  StreamPull: lol_v1_StreamPull,
  StreamInput: lol_v1_StreamInput,
  StreamWindow: lol_v1_StreamWindow,
  Reply: lol_v1_Reply,
  StreamItem: lol_v1_StreamItem,
  StreamEnd: lol_v1_StreamEnd,
  InvokeRequest: lol_v1_InvokeRequest,
  ToLeader: lol_v1_ToLeader,
  InvokeDuplexRequest: lol_v1_InvokeDuplexRequest,
  InvokeResponse: lol_v1_InvokeResponse,
  InvokeItem: lol_v1_InvokeItem,
  WriteRequest: lol_v1_WriteRequest,
  WriteResponse: lol_v1_WriteResponse,
  SessionRequest: lol_v1_SessionRequest,
  SessionOperation: lol_v1_SessionOperation,
  SessionResponse: lol_v1_SessionResponse,
  QueryRequest: lol_v1_QueryRequest,
  LinearizableRead: lol_v1_LinearizableRead,
  LeaseRead: lol_v1_LeaseRead,
  LocalRead: lol_v1_LocalRead,
  QueryResponse: lol_v1_QueryResponse,
  StatusRequest: lol_v1_StatusRequest,
  WatchStatusRequest: lol_v1_WatchStatusRequest,
  StatusResponse: lol_v1_StatusResponse,
  TakeSnapshotRequest: lol_v1_TakeSnapshotRequest,
  TakeSnapshotResponse: lol_v1_TakeSnapshotResponse,
  ReadSnapshotRequest: lol_v1_ReadSnapshotRequest,
  SnapshotPart: lol_v1_SnapshotPart,
  ChangeMembershipRequest: lol_v1_ChangeMembershipRequest,
  AddReplica: lol_v1_AddReplica,
  MemberChange: lol_v1_MemberChange,
  AddMember: lol_v1_AddMember,
  RemoveMember: lol_v1_RemoveMember,
  PromoteMember: lol_v1_PromoteMember,
  DemoteMember: lol_v1_DemoteMember,
  ReplaceMember: lol_v1_ReplaceMember,
  RenewMember: lol_v1_RenewMember,
  MoveMember: lol_v1_MoveMember,
  PrioritizeMember: lol_v1_PrioritizeMember,
  ChangeMembershipResponse: lol_v1_ChangeMembershipResponse,
  TransferLeadershipRequest: lol_v1_TransferLeadershipRequest,
  TransferLeadershipResponse: lol_v1_TransferLeadershipResponse,
  TuneRequest: lol_v1_TuneRequest,
  Setting: lol_v1_Setting,
  TuneResponse: lol_v1_TuneResponse,
  RaiseClusterVersionRequest: lol_v1_RaiseClusterVersionRequest,
  RaiseClusterVersionResponse: lol_v1_RaiseClusterVersionResponse,
  SnapshotActivity: lol_v1_SnapshotActivity,
  SnapshotStatus: lol_v1_SnapshotStatus,
  NodeRole: lol_v1_NodeRole,
  NodeStatus: lol_v1_NodeStatus,
  LastMigration: lol_v1_LastMigration,
  HostProblem: lol_v1_HostProblem,
  BackupStatus: lol_v1_BackupStatus,
  DivergenceStatus: lol_v1_DivergenceStatus,
  VersionRange: lol_v1_VersionRange,
  BuildStatus: lol_v1_BuildStatus,
  PendingStatus: lol_v1_PendingStatus,
  DiskState: lol_v1_DiskState,
  DiskStatus: lol_v1_DiskStatus,
  MemberRole: lol_v1_MemberRole,
  MemberStatus: lol_v1_MemberStatus,
  MembershipStatus: lol_v1_MembershipStatus,
  CatchUpStatus: lol_v1_CatchUpStatus,
  PeerRole: lol_v1_PeerRole,
  PeerStatus: lol_v1_PeerStatus,
  ReplicationState: lol_v1_ReplicationState,
  Replication: lol_v1_Replication,
  OfferedSnapshot: lol_v1_OfferedSnapshot,
};

const lol = {
  v1: lol_v1,
};

export { lol };

export const proto = lol_v1;
export { lol_v1_PeerMessage as PeerMessage };
export { lol_v1_Seat as Seat };
export { lol_v1_SnapshotReplyStatus as SnapshotReplyStatus };
