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

class lol_metrics_v1_Filter {
  constructor(properties) {
    this.prefixes = [];
    this.groups = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.prefixes) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(10).string(v[i]);
    if ((v = m.groups) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(18).string(v[i]);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_metrics_v1_Filter();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.prefixes.push(r.stringVerify()); break;
        case 18: m.groups.push(r.stringVerify()); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_metrics_v1_ReadRequest {
  constructor(properties) {
    this.filter = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.filter) != null) lol_metrics_v1_Filter.encode(v, w.uint32(10).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_metrics_v1_ReadRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.filter = lol_metrics_v1_Filter.decode(r, r.size(), depth + 1, m.filter); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_metrics_v1_WatchRequest {
  constructor(properties) {
    this.interval = 0;
    this.filter = null;
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.interval) != null && v !== 0) w.uint32(8).uint32(v);
    if ((v = m.filter) != null) lol_metrics_v1_Filter.encode(v, w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_metrics_v1_WatchRequest();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 8: m.interval = r.uint32(); break;
        case 18: m.filter = lol_metrics_v1_Filter.decode(r, r.size(), depth + 1, m.filter); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_metrics_v1_Sample {
  constructor(properties) {
    this.node = "";
    this.elapsed = 0;
    this.catalogue = [];
    this.families = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.node) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.elapsed) != null && v !== 0) w.uint32(16).uint64(v);
    if ((v = m.catalogue) != null && v.length) for (let i = 0; i < v.length; i++) lol_metrics_v1_Metric.encode(v[i], w.uint32(26).fork(), depth + 1).ldelim();
    if ((v = m.families) != null && v.length) for (let i = 0; i < v.length; i++) lol_metrics_v1_Family.encode(v[i], w.uint32(34).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_metrics_v1_Sample();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.node = r.stringVerify(); break;
        case 16: m.elapsed = r.uint64(); break;
        case 26: m.catalogue.push(lol_metrics_v1_Metric.decode(r, r.size(), depth + 1)); break;
        case 34: m.families.push(lol_metrics_v1_Family.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_metrics_v1_Type = $enum({"TYPE_UNSPECIFIED":0,"COUNTER":1,"GAUGE":2,"HISTOGRAM":3});

class lol_metrics_v1_Metric {
  constructor(properties) {
    this.name = "";
    this.type = 0;
    this.unit = "";
    this.help = "";
    this.labels = [];
    this.bounds = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.type) != null && v !== 0) w.uint32(16).int32(v);
    if ((v = m.unit) != null && v !== "") w.uint32(26).string(v);
    if ((v = m.help) != null && v !== "") w.uint32(34).string(v);
    if ((v = m.labels) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(42).string(v[i]);
    if ((v = m.bounds) != null && v.length) w.uint32(50).doubles(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_metrics_v1_Metric();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.stringVerify(); break;
        case 16: m.type = r.int32(); break;
        case 26: m.unit = r.stringVerify(); break;
        case 34: m.help = r.stringVerify(); break;
        case 42: m.labels.push(r.stringVerify()); break;
        case 49: m.bounds.push(r.double()); break;
        case 50: r.doubles(m.bounds); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_metrics_v1_Family {
  constructor(properties) {
    this.name = "";
    this.series = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.name) != null && v !== "") w.uint32(10).string(v);
    if ((v = m.series) != null && v.length) for (let i = 0; i < v.length; i++) lol_metrics_v1_Series.encode(v[i], w.uint32(18).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_metrics_v1_Family();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.name = r.stringVerify(); break;
        case 18: m.series.push(lol_metrics_v1_Series.decode(r, r.size(), depth + 1)); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_metrics_v1_Series {
  constructor(properties) {
    this.labels = [];
    this.counter = null;
    this.gauge = null;
    this.histogram = null;
    this.value = undefined;
    if (properties) $assign(this, properties);
    if (properties) for (const name of ["counter","gauge","histogram"]) if (this[name] !== null) this.value = name;
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.labels) != null && v.length) for (let i = 0; i < v.length; i++) w.uint32(10).string(v[i]);
    if ((v = m.counter) != null) w.uint32(16).uint64(v);
    if ((v = m.gauge) != null) w.uint32(25).double(v);
    if ((v = m.histogram) != null) lol_metrics_v1_Histogram.encode(v, w.uint32(34).fork(), depth + 1).ldelim();
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_metrics_v1_Series();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 10: m.labels.push(r.stringVerify()); break;
        case 16: { const v = r.uint64(); if (m.value !== undefined) m[m.value] = null; m.value = "counter"; m.counter = v; break; }
        case 25: { const v = r.double(); if (m.value !== undefined) m[m.value] = null; m.value = "gauge"; m.gauge = v; break; }
        case 34: { const v = lol_metrics_v1_Histogram.decode(r, r.size(), depth + 1, m.histogram); if (m.value !== undefined) m[m.value] = null; m.value = "histogram"; m.histogram = v; break; }
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

class lol_metrics_v1_Histogram {
  constructor(properties) {
    this.sum = 0;
    this.buckets = [];
    if (properties) $assign(this, properties);
  }
  static encode(m, w = $Writer.create(), depth = 0) {
    $checkDepth(depth);
    let v;
    if ((v = m.sum) != null && !Object.is(v, 0)) w.uint32(9).double(v);
    if ((v = m.buckets) != null && v.length) w.uint32(18).uint64s(v);
    return w;
  }
  static decode(r, length, depth = 0, before) {
    if (depth === 0 && !(r instanceof $Reader)) r = $Reader.create(r);
    const outer = $enter(r, length, depth), m = before ?? new lol_metrics_v1_Histogram();
    while (r.pos < r.len) {
      const tag = r.tag();
      switch (tag) {
        case 9: m.sum = r.double(); break;
        case 16: m.buckets.push(r.uint64()); break;
        case 18: r.uint64s(m.buckets); break;
        default: r.skipType(tag & 7, depth, tag >>> 3);
      }
    }
    r.len = outer;
    return m;
  }
}

const lol_metrics_v1 = {
  Filter: lol_metrics_v1_Filter,
  ReadRequest: lol_metrics_v1_ReadRequest,
  WatchRequest: lol_metrics_v1_WatchRequest,
  Sample: lol_metrics_v1_Sample,
  Type: lol_metrics_v1_Type,
  Metric: lol_metrics_v1_Metric,
  Family: lol_metrics_v1_Family,
  Series: lol_metrics_v1_Series,
  Histogram: lol_metrics_v1_Histogram,
};

const lol_metrics = {
  v1: lol_metrics_v1,
};

const lol = {
  metrics: lol_metrics,
};

export { lol };

export const proto = lol.metrics.v1;
