
-- Switches the maintenance page on while `web.rollout: Recreate` interrupts the application. This continues pods.lua, in the same file.
local interruption = {
    is_on = false,
    starting_since = nil,
    -- Until then, a server's last check may be that of an old pod.
    checked_after_seconds = 5,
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

-- The page has to end also while no operator runs.
local function new_pod_serves(step)
    local now = core.now().sec
    interruption.starting_since = step == "starting" and (interruption.starting_since or now) or nil
    local serves = false
    if step == "starting" and now - interruption.starting_since > interruption.checked_after_seconds then
        each_web_server(function(_, _, server)
            serves = serves or is_up(server)
        end)
    end
    return serves
end

repeat_task("interruption", 200, function()
    local step = interruption_step()
    local is_on = not new_pod_serves(step) and step ~= nil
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
