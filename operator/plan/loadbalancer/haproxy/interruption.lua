
-- Switches the maintenance page on while `web.rollout: Recreate` interrupts the application. This continues pods.lua, in the same file.
local interruption = {
    is_on = false,
    starting_since = nil,
    -- Until then, a server's last check may be that of an old pod.
    checked_after_seconds = 5,
    ended_at = nil,
    -- The kubelet may find a new pod ready before HAProxy's own check does.
    first_check_seconds = 10,
}

local function interruption_step()
    local file = io.open(file_name)
    if file == nil then
        return nil
    end
    local step = ("\n" .. file:read("a")):match("\ninterrupted (%a+)")
    file:close()
    return step
end

local function any_web_server_is_up()
    local found = false
    each_web_server(function(_, _, server)
        found = found or is_up(server)
    end)
    return found
end

local function awaits_first_check(step)
    local now = core.now().sec
    interruption.ended_at = step == nil and interruption.is_on and (interruption.ended_at or now) or nil
    return interruption.ended_at ~= nil and now - interruption.ended_at < interruption.first_check_seconds and not any_web_server_is_up()
end

-- The page has to end also while no operator runs.
local function new_pod_serves(step)
    local now = core.now().sec
    interruption.starting_since = step == "starting" and (interruption.starting_since or now) or nil
    return step == "starting" and now - interruption.starting_since > interruption.checked_after_seconds and any_web_server_is_up()
end

repeat_task("interruption", 200, function()
    local step = interruption_step()
    local serves, awaits = new_pod_serves(step), awaits_first_check(step)
    local is_on = awaits or (step ~= nil and not serves)
    if is_on ~= interruption.is_on then
        local switch = core.backends.interruption.servers.page
        if is_on then
            switch:set_ready()
        else
            switch:set_maint()
        end
        interruption.is_on = is_on
    end
end)
