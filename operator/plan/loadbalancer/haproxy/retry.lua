-- Rendered by the ScalableApp operator; a change here does not last.
local names = {}  -- by backend: those of its servers, in any order

local function names_of(backend)
    if names[backend] == nil then
        names[backend] = {}
        for name in pairs(core.backends[backend].servers) do
            table.insert(names[backend], name)
        end
    end
    return names[backend]
end

-- Requests under way there; nil: not to be asked. What has no address is most, and told at once.
local function load_of(server, failed)
    local address = server:get_addr()
    if address == "127.0.0.1:1" or address:find("<", 1, true) then
        return nil
    end
    local stats = server:get_stats()
    if stats.sid == failed or stats.weight == 0 or stats.status:sub(1, 2) ~= "UP" then
        return nil
    end
    return stats.scur
end

-- The less busy one of two by chance; nil: there is no other.
local function another(txn, backend, failed)
    local all = names_of(backend)
    local first = txn.f:rand(#all)
    local best, least, found = nil, nil, 0
    for i = 0, #all - 1 do
        local name = all[(first + i) % #all + 1]
        local load = load_of(core.backends[backend].servers[name], failed)
        if load ~= nil then
            found = found + 1
            if best == nil or load < least then
                best, least = name, load
            end
            if found == 2 then
                break
            end
        end
    end
    return best
end

core.register_action("wait_to_retry", { "http-req" }, function(txn, base, most, backend)
    local tried = txn.f:sc0_http_req_cnt() - 1
    local longest = math.min(tonumber(base) * 2 ^ (tried - 1), tonumber(most)) // 1 | 0
    local wait = longest - txn.f:rand(longest // 2 + 1)
    local left = tonumber(txn:get_var("txn.until")) - txn.f:date(0, "ms") - wait
    if left <= 0 then
        txn:set_var("txn.late", 1)
        return
    end
    core.msleep(wait)
    txn:set_var("txn.left", left)
    -- Of the one that broke off there is no answer to remember it by.
    local failed = txn.f:sc0_get_gpt0()
    if failed == 0 then
        failed = tonumber(txn:get_var("proc.broken"))
    end
    local other = another(txn, backend, failed)
    if other ~= nil then
        txn:set_var("txn.other", other)
    end
end, 3)
