-- Compare-and-set, and a watch from the next revision, while the leader is killed. As APISIX does with lua-resty-etcd,
-- it holds revisions as numbers, and cjson writes those with 14 digits.
--
-- Prints "ready" once it is under way, and at the end what it wrote and saw, as JSON.
local cjson = require("cjson")
local ltn12 = require("ltn12")
local mime = require("mime")

local WRITES = 80
local url, ca = arg[1], os.getenv("CLIENT_CA")
local http = require(ca and "ssl.https" or "socket.http")
local token

local function base64(text)
  return (mime.b64(text))
end

local function send(method, request, sink)
  local body = cjson.encode(request)
  local _, status = http.request({
    url = url .. "/v3/" .. method,
    method = "POST",
    headers = { ["content-length"] = #body, authorization = token },
    source = ltn12.source.string(body),
    sink = sink,
    cafile = ca,
    verify = "peer",
  })
  return status
end

-- Returns nil if the node finds no leader.
local function call(method, request)
  local chunks = {}
  local status = send(method, request, ltn12.sink.table(chunks))
  if status == 503 then return nil end
  assert(status == 200, method .. ": " .. status .. " " .. table.concat(chunks))
  return cjson.decode(table.concat(chunks))
end

local function put(key, value)
  return { key = base64(key), value = base64(tostring(value)) }
end

-- Writes count/N if slot/N has not changed since it was read. Returns whether that was acknowledged.
local function compare_and_set(n)
  local slot = put("slot/" .. n, n)
  local read = call("kv/put", slot) and call("kv/range", { key = slot.key })
  if not read then return false end
  local revision = tonumber(read.kvs[1].mod_revision)
  local response = call("kv/txn", {
    compare = { { key = slot.key, target = "MOD", result = "EQUAL", mod_revision = revision } },
    success = { { request_put = put("count/" .. n, n) } },
  })
  if not response then return false end
  assert(response.succeeded, "an uncontended compare-and-set failed at revision " .. read.kvs[1].mod_revision)
  return true
end

-- Returns the values under count/, from a revision up to the last write.
local function watch(revision)
  local seen, unread = {}, ""
  local request = { key = base64("count/"), range_end = base64("count0"), start_revision = revision }
  local status = send("watch", { create_request = request }, function(chunk)
    unread = (unread .. (chunk or "")):gsub("(.-)\n", function(line)
      local result = assert(cjson.decode(line).result, line)
      assert(not result.canceled, line)
      for _, event in ipairs(result.events or {}) do seen[#seen + 1] = tonumber((mime.unb64(event.kv.value))) end
      return ""
    end)
    if seen[#seen] == WRITES then return nil, "complete" end
    return true
  end)
  assert(status == "complete", status)
  return seen
end

if ca then
  token = call("auth/authenticate", { name = os.getenv("CLIENT_USER"), password = os.getenv("CLIENT_PASSWORD") }).token
end

-- The watch must begin exactly between these two writes.
local next_revision = tonumber(call("kv/put", put("count/before", -2)).header.revision) + 1
assert(call("kv/put", put("count/first", -1)))

local written = { -1 }
for n = 0, WRITES - 1 do
  if n == WRITES / 4 then
    print("ready")
    io.stdout:flush()
  end
  if compare_and_set(n) then written[#written + 1] = n end
end
assert(call("kv/put", put("count/end", WRITES)))

local seen = watch(next_revision)
assert(seen[1] == -1, "the watch began with " .. seen[1])
print(cjson.encode({ written = written, seen = seen }))
