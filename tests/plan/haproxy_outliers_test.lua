-- Outlier detection against its absence, on a simulated clock: the real scripts in a model of HAProxy, with seeded visitors.
-- haproxy_outliers_test.cpp checks the same rules in a real HAProxy.
--   lua5.3 haproxy_outliers_test.lua FOLDER_OF_THE_SCRIPTS SEEDS
local folder, seeds = arg[1], tonumber(arg[2])
local step_ms, timeout_ms, late_ms = 20, 60000, 2000

local function read(name)
    local file = assert(io.open(folder .. "/" .. name))
    local text = file:read("a")
    file:close()
    return text
end

local script = read("pods.lua") .. read("outliers.lua")

-- math.random differs between versions of Lua.
local function generator(seed)
    local state = seed * 7919
    return function()
        state = state * 6364136223846793005 + 1442695040888963407
        return (state >> 11) / 2 ^ 53
    end
end

-- The order of `pairs` differs from run to run.
local function sorted_pairs(map)
    local keys, at = {}, 0
    for key in pairs(map) do
        keys[#keys + 1] = key
    end
    table.sort(keys)
    return function()
        at = at + 1
        return keys[at], map[keys[at]]
    end
end

local function new_server(number, limit)
    local server = { number = number, status = "UP", slim = limit, scur = 0, stot = 0, free_at = 0,
                     hrsp_1xx = 0, hrsp_2xx = 0, hrsp_3xx = 0, hrsp_4xx = 0, hrsp_5xx = 0, hrsp_other = 0 }
    server.get_stats = function() return server end
    server.get_addr = function() return "pod" .. number end
    server.set_weight = function(_, weight) server.status = weight == "0" and "DRAIN" or "UP" end
    return server
end

local Balancer = {}
Balancer.__index = Balancer

function Balancer.new(scene, seed, mode)
    local self = setmetatable({ scene = scene, now = 0, due = {}, servers = {}, fetches = {}, queue = {}, turn = 0, sample_at = 0,
                                random = generator(-seed), late = 0, harmed_at = 0 }, Balancer)
    for number = 1, scene.pods or 3 do
        self.servers[number] = new_server(number, scene.limit)
    end
    local variables = { OUTLIERS = mode, LEAST_CONNECTIONS = scene.least, WARM_UP_SECONDS = scene.warm_up }
    local haproxy = {
        backends = { web = { servers = self.servers } },
        now = function() return { sec = self:date() // 1000, usec = self:date() % 1000 * 1000 } end,
        msleep = coroutine.yield,
        register_fetches = function(name, fetch) self.fetches[name] = fetch end,
        register_task = function(task) self:resume(coroutine.wrap(task)) end,
        Warning = function(text) assert(text:find("is taken out"), text) end,
    }
    local globals = { core = haproxy, pairs = sorted_pairs, io = { open = function() end },
                      os = { getenv = function(name) return variables[name] end } }
    assert(load(script, "=web-pods.lua", "t", setmetatable(globals, { __index = _G })))()
    return self
end

function Balancer:date()
    return 1800000000000 + self.now
end

function Balancer:after(ms, action)
    local at = self.now + math.max(1, ms // step_ms) * step_ms
    self.due[at] = self.due[at] or {}
    table.insert(self.due[at], action)
end

function Balancer:resume(task)
    self:after(task(), function() self:resume(task) end)
end

local function has_room(server)
    return server.scur < (server.slim or math.huge)
end

function Balancer:choose(request)
    -- `use-server` skips the algorithm, and waits at a full server.
    local best = self.servers[request.kind.pod or request["txn.trial_server"]]
    if best then
        return has_room(best) and best
    end
    for offset = 0, #self.servers - 1 do
        local server = self.servers[(self.turn + offset) % #self.servers + 1]
        if server.status == "UP" and has_room(server) and (best == nil or (self.scene.least and server.scur < best.scur)) then
            best = server
        end
    end
    self.turn = best and best.number or self.turn
    return best
end

function Balancer:send(request, server)
    local kind = server.number == 1 and self.scene.fault or request.kind
    local takes, status = kind.ms or step_ms, kind.status or 200
    if self.scene.one_process then
        server.free_at = math.max(server.free_at, self.now) + takes
        takes = server.free_at - self.now
    end
    if kind == self.scene.fault then
        self.harmed_at = self.now
    end
    server.scur, server.stot = server.scur + 1, server.stot + 1
    self:after(math.min(takes, timeout_ms), function()
        if takes <= timeout_ms and not kind.aborted then
            local counter = ("hrsp_%dxx"):format(status // 100)
            server[counter] = server[counter] + 1
        end
        if request["txn.sample"] then
            request["txn.sample_status"], request["txn.sample_retries"] = status, "0"
            self.fetches.end_sample(request)
        end
        if self.now - request.began > (request.kind.ms or 0) + late_ms then
            self.late = self.late + 1
        end
        self:after(kind.open_ms or 0, function() server.scur = server.scur - 1 end)
    end)
end

function Balancer:accept(kind)
    local request = { kind = kind, began = self.now, get_var = rawget, set_var = rawset }
    if self.fetches.draw_sample and self:date() >= self.sample_at then
        request.f = { rand = function(_, below) return math.floor(self.random() * below) end }
        self.fetches.draw_sample(request)
        self.sample_at = request["proc.sample_at"]
    end
    table.insert(self.queue, request)
end

function Balancer:advance()
    for _ = 1, #self.queue do
        local request = table.remove(self.queue, 1)
        local server = self:choose(request)
        if server then
            self:send(request, server)
        else
            table.insert(self.queue, request)
        end
    end
    self.now = self.now + step_ms
    if self.due[self.now] then
        for _, action in ipairs(self.due[self.now]) do
            action()
        end
        self.due[self.now] = nil
    end
end

local function draw_kind(scene, chance)
    for _, kind in ipairs(scene) do
        chance = chance - kind.share
        if chance < 0 then
            return kind
        end
    end
    return {}
end

-- A sick scene ends with the finding that it expects.
local function run(scene, seed, mode)
    local balancer, random = Balancer.new(scene, seed, mode), generator(seed)
    if scene.joins_ms then
        balancer.servers[1].status = "DOWN"
        balancer:after(scene.joins_ms, function() balancer.servers[1].status = "UP" end)
    end
    while balancer.now < 1000 * (scene.seconds or 300) do
        if random() < scene.rate * step_ms / 1000 then
            balancer:accept(draw_kind(scene, random()))
        end
        for _, export in ipairs(balancer.now % 60000 == 10000 and scene.exports or {}) do
            balancer:after(export.after_ms or 0, function() balancer:accept(export) end)
        end
        balancer:advance()
        if mode and balancer.now % 1000 == 0 then
            balancer.finding = balancer.fetches.outliers():match("%a+ pod%d %a+") or balancer.finding
            if scene.expects and balancer.finding == scene.expects then
                break
            end
        end
    end
    return balancer
end

local export, upload = { ms = 40000 }, { share = 0.02, ms = 30000 }
local socket, aborted = { share = 0.05, status = 101, open_ms = 120000 }, { share = 0.02, ms = 5000, aborted = true, status = 400 }
local broken = { share = 0.2, status = 500 }

-- `rate` is in requests a second, `limit` is a bulkhead's share, and `exports` begin once a minute, at `pod` if that is set.
local healthy = {
    { name = "an export at the only process", rate = 10, least = true, one_process = true, exports = { { ms = 12000 } } },
    { name = "the same with round robin", rate = 10, one_process = true, exports = { export } },
    { name = "exports fill one pod's share", rate = 10, limit = 2, exports = { export, export, export, export } },
    { name = "exports at random", rate = 4, least = true, one_process = true, { share = 0.03, ms = 8000 } },
    { name = "the suspect becomes the only free pod", rate = 5, least = true, one_process = true,
      exports = { { pod = 1, ms = 4000 }, { pod = 1, ms = 4000, after_ms = 3900 }, { pod = 1, ms = 4000, after_ms = 7900 },
                  { pod = 2, ms = 9000, after_ms = 12500 }, { pod = 3, ms = 9000, after_ms = 12500 } } },
    { name = "one export on a quiet site", rate = 1, exports = { { ms = 58000 } } },
    { name = "the same with two pods", rate = 1, pods = 2, exports = { { ms = 58000 } } },
    { name = "a broken page", rate = 1, broken },
    { name = "a broken page with two pods", rate = 1, pods = 2, broken },
    { name = "half of all requests fail", rate = 5, least = true, { share = 0.5, status = 500 } },
    { name = "uploads with least connections", rate = 3, least = true, upload },
    { name = "uploads at a small bulkhead", rate = 3, limit = 2, upload },
    { name = "WebSockets and aborted uploads", rate = 2, socket, aborted },
    { name = "everything with two pods", rate = 2, pods = 2, socket, aborted, upload, broken },
    { name = "everything with six pods", rate = 10, pods = 6, least = true, socket, aborted, upload, broken },
}

local failing, slow, hung = { status = 500 }, { ms = 4000 }, { ms = 2 * timeout_ms }
local rare_error = { share = 0.03, status = 500 }
local sick = {
    { name = "a failing pod", rate = 20, fault = failing, expects = "out pod1 failing", seconds = 30 },
    { name = "a failing pod with least connections", rate = 20, least = true, fault = failing, expects = "out pod1 failing",
      seconds = 30, { share = 1, ms = 200 } },
    { name = "a slow pod", rate = 20, fault = slow, expects = "out pod1 slow", seconds = 40 },
    { name = "a slow pod with least connections", rate = 20, least = true, fault = slow, expects = "out pod1 slow", seconds = 90 },
    { name = "a slow pod with a bulkhead", rate = 20, limit = 2, fault = slow, expects = "out pod1 slow", seconds = 90 },
    { name = "a hung pod", rate = 20, fault = hung, expects = "out pod1 slow", seconds = 180, rare_error },
    { name = "a hung pod with a bulkhead", rate = 10, limit = 4, fault = hung, expects = "out pod1 slow", seconds = 600, rare_error },
    { name = "one of two pods fails", rate = 20, pods = 2, fault = failing, expects = "suspect pod1 failing", seconds = 30 },
    { name = "one of two pods is slow", rate = 20, pods = 2, fault = slow, expects = "suspect pod1 slow", seconds = 30 },
}

local passed = true
local function verdict(right, scene, text, ...)
    print((right and "ok    " or "WRONG ") .. scene.name .. ": " .. text:format(...))
    passed = passed and right
end

for _, scene in ipairs(healthy) do
    local named, late, late_without = 0, 0, 0
    for seed = 1, seeds do
        local with = run(scene, seed, "remove")
        named, late, late_without = named + (with.finding and 1 or 0), late + with.late, late_without + run(scene, seed, nil).late
    end
    -- Where visitors wait anyway, another order among equal pods changes their number a little.
    local no_worse = late <= 1.1 * late_without
    verdict(named == 0 and no_worse, scene, "%d runs named a pod; %d late requests, %d without", named, late, late_without)
end
for _, scene in ipairs(sick) do
    local missed, longest = 0, 0
    for seed = 1, seeds do
        local with = run(scene, seed, "remove")
        missed, longest = missed + (with.finding == scene.expects and 0 or 1), math.max(longest, with.now)
    end
    verdict(missed == 0, scene, "missed in %d runs; the longest took %d s", missed, longest // 1000)
end
for _, warm_up in ipairs({ 0, 200 }) do
    local scene = { name = "a slow new pod with a warm-up of " .. warm_up .. " s", rate = 20, fault = slow, expects = "out pod1 slow",
                    joins_ms = 15000, warm_up = warm_up }
    local with = run(scene, 1, "remove")
    verdict(with.finding == scene.expects and (with.now > 215000) == (warm_up > 0), scene, "found after %d s", with.now // 1000)
end
os.exit(passed)
