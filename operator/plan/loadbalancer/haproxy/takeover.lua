
-- Holds a request while this region has just become the primary and its Redis still has old entries.
local function region_is_flushing()
    for _, server in pairs(core.backends["region.flushing"].servers) do
        local stats = server:get_stats()
        -- HAProxy counts a new member as up before its first check.
        if stats.status:sub(1, 2) == "UP" and (stats.check_status or ""):find("L7OK", 1, true) then
            return true
        end
    end
    return false
end

core.register_action("await_flush", { "http-req" }, function()
    local deadline = core.now().sec + 30  -- the members give up sooner
    while region_is_flushing() and core.now().sec < deadline do
        core.msleep(200)
    end
end)
