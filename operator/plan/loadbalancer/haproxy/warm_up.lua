
-- Keeps visitors at warm pods while those have room. This continues pods.lua, in the same file.
--
-- A cold pod's weight rises slowly, because some runtimes warm up only by serving. HAProxy's own `slowstart` would also hold the pod
-- back in a surge, when a slow response is better than none.
local pod_room = tonumber(os.getenv("POD_ROOM_PERCENT") or 0) / 100  -- this balancer's share; 0: unknown
local cold_since = {}  -- by address; the file forgets a pod sooner than a long warm-up ends
local any_is_lowered = false

local function follow_cold_pods(now)
    for address, pod in pairs((read_file())) do
        cold_since[address] = pod.since
    end
    for address, since in pairs(cold_since) do
        if now - since >= warm_up_seconds then
            cold_since[address] = nil
        end
    end
end

local function servers_by_backend()
    local backends = {}
    each_web_server(function(name, _, server, address)
        local backend = backends[name] or { servers = {}, warm = 0, cold = 0, at_warm = 0 }
        backends[name] = backend
        -- A weight of 0 belongs to outlier detection.
        if server:get_weight() > 0 then
            backend.servers[server] = cold_since[address] or false
            local stats = server:get_stats()
            local serves = stats.status:sub(1, 2) == "UP"
            if serves and cold_since[address] then
                backend.cold = backend.cold + 1
            elseif serves then
                backend.warm, backend.at_warm = backend.warm + 1, backend.at_warm + stats.scur
            end
        end
    end)
    return backends
end

-- If a pod's room is unknown, it takes up to half as much again as its even share.
local function warm_pods_have_room(backend)
    if pod_room > 0 then
        return backend.at_warm < backend.warm * pod_room
    end
    return 2 * backend.cold <= backend.warm
end

local function weigh()
    local now = core.now().sec
    follow_cold_pods(now)
    if next(cold_since) == nil and not any_is_lowered then
        return
    end
    any_is_lowered = false
    for _, backend in pairs(servers_by_backend()) do
        local have_room = warm_pods_have_room(backend)
        for server, since in pairs(backend.servers) do
            local weight = full_weight
            if since and have_room then
                weight = math.max(1, math.floor(full_weight * ((now - since) / warm_up_seconds) ^ 3))
                any_is_lowered = true
            end
            local present = server:get_weight()
            if present > 0 and present ~= weight then
                server:set_weight(tostring(weight))
            end
        end
    end
end

if full_weight > 1 then
    repeat_task("warm-up", 200, weigh)
end
