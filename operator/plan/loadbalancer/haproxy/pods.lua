-- Rendered by the ScalableApp operator; a change here does not last.
local file_name = "{{file}}"
local new_seconds = tonumber("{{newSeconds}}")
local warm_up_seconds = tonumber(os.getenv("WARM_UP_SECONDS") or 0)
local full_weight = tonumber(os.getenv("FULL_WEIGHT") or 1)
local given = {}    -- by server: the address that a newcomer's server has
local drained = {}  -- by server: the address that gets nothing new
local named_since = {}  -- by address: a newcomer that names know, by when it got ready

local gone_seconds = 60  -- after that, the address is somebody else's

local function read_file()
    local came, going, started = {}, {}, {}
    local file = io.open(file_name)
    if file == nil then
        return came, going, false, started
    end
    local now = core.now().sec
    local held = false
    for line in file:lines() do
        held = held or line == "hold"
        local running, start = line:match("^started (%S+) (%d+)$")
        if running ~= nil then
            started[running] = start
        end
        local pool, ip, port, since = line:match("^(%S+) (%S+) (%d+) (%-?%d+)$")
        if pool ~= nil then
            local address = ip .. ":" .. port
            since = tonumber(since)
            if since < 0 then
                going[address] = now + since < gone_seconds or nil
            elseif math.abs(now - since) < new_seconds then
                came[address] = { pool = pool, ip = ip, port = tonumber(port), since = since }
            end
        end
    end
    file:close()
    for address in pairs(going) do
        came[address] = nil
    end
    return came, going, held, started
end

local function is_up(server)
    return server:get_weight() > 0 and server:get_stats().status:sub(1, 2) == "UP"
end

-- Somebody who stays: nothing is taken from the last ones.
local function others_serve(named, newcomers, came, going)
    for _, server in pairs(named) do
        if not going[server:get_addr()] and is_up(server) then
            return true
        end
    end
    for key, server in pairs(newcomers) do
        if came[given[key]] ~= nil and is_up(server) then
            return true
        end
    end
    return false
end

-- Names have the last word on a pod that they knew: what is told grows old where this balancer is
-- on its own way out.
local function is_news(address, pod, known)
    if known[address] then
        named_since[address] = pod.since
    end
    return named_since[address] ~= pod.since
end

local function forget_names_of_others(came)
    for address in pairs(named_since) do
        if came[address] == nil then
            named_since[address] = nil
        end
    end
end

local function serve_newcomers(newcomers, known, came)
    local served, free = {}, {}
    for key, server in pairs(newcomers) do
        local address = given[key]
        if address ~= nil and came[address] ~= nil and not known[address] then
            served[address] = true
        else
            if address ~= nil then
                server:set_maint()
                given[key] = nil
            end
            local pool = key:match("/(.*):")
            free[pool] = free[pool] or {}
            table.insert(free[pool], key)
        end
    end
    for address, pod in pairs(came) do
        local key = is_news(address, pod, known) and not served[address] and free[pod.pool]
            and table.remove(free[pod.pool])
        if key then
            newcomers[key]:set_addr(pod.ip, pod.port)
            newcomers[key]:set_ready()
            given[key] = address
        end
    end
end

-- Until the server has another address, or the address another pod.
local function drain(named, came, going, may_drain)
    for key, server in pairs(named) do
        local address = server:get_addr()
        local before = drained[key]
        if before ~= nil and (before ~= address or came[address] ~= nil or not may_drain) then
            server:set_ready()
            drained[key] = nil
        end
        if going[address] and may_drain and drained[key] == nil then
            server:set_drain()
            drained[key] = address
        end
    end
end

local function follow()
    local came, going = read_file()
    if next(came) == nil and next(going) == nil and next(given) == nil and next(drained) == nil then
        return
    end
    for backend_name, backend in pairs(core.backends) do
        local named, newcomers, known = {}, {}, {}
        for name, server in pairs(backend.servers) do
            local key = backend_name .. "/" .. name
            if name:find(":", 1, true) then
                newcomers[key] = server
            else
                named[key] = server
                known[server:get_addr()] = true
            end
        end
        -- Requests interrupt this task, so drained servers return before the last newcomer leaves.
        if next(drained) ~= nil and not others_serve(named, newcomers, came, going) then
            drain(named, came, going, false)
        end
        serve_newcomers(newcomers, known, came)
        if next(going) ~= nil or next(drained) ~= nil then
            drain(named, came, going, others_serve(named, newcomers, came, going))
        end
    end
    forget_names_of_others(came)
end

local function repeat_task(name, milliseconds, step)
    core.register_task(function()
        while true do
            local done, problem = pcall(step)
            if not done then
                core.Warning(name .. ": " .. tostring(problem))
            end
            core.msleep(milliseconds)
        end
    end)
end

repeat_task("web pods", 200, follow)

local function each_web_server(visit)
    for backend_name, backend in pairs(core.backends) do
        if backend_name == "web" or backend_name:find("^zone%-") then
            for name, server in pairs(backend.servers) do
                local address = server:get_addr()
                if address ~= "127.0.0.1:1" and not address:find("<", 1, true) then
                    visit(backend_name, name, server, address)
                end
            end
        end
    end
end

-- HAProxy counts a server as up before its first check. A 4xx keeps a pod in service, but does not show that the path is right.
core.register_fetches("passed_checks", function()
    local passed = 0
    each_web_server(function(_, _, server)
        local stats = server:get_stats()
        -- While a check runs, its code is 0 and the status begins with an asterisk.
        if stats.check_status == "L4OK" or (stats.check_status == "L7OK" and stats.check_code < 400) then
            passed = passed + 1
        end
    end)
    return passed
end)
