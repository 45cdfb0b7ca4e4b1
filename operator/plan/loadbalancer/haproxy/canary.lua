-- Rendered by the ScalableApp operator; a change here does not last.
-- Copies the canary's share from its file into the map that the rules read, until it expires.
local file_name = "{{file}}"
local in_force = nil

local function read_share()
    local file = io.open(file_name)
    if file == nil then
        return nil
    end
    local line = file:read("l") or ""
    local draw = (file:read("l") or ""):match("^draw (%d+)$")
    file:close()
    local expiry, share = line:match("^(%d+) (%d+:%d+:%d+:%d+)$")
    if share == nil or core.now().sec >= tonumber(expiry) then
        return nil
    end
    return share .. ":" .. (draw or share:match("^%d+"))
end

local function follow()
    local share = read_share()
    if share == in_force then
        return
    end
    if share == nil then
        core.del_map(file_name, "share")
    else
        core.set_map(file_name, "share", share)
    end
    in_force = share
end

core.register_task(function()
    while true do
        local done, problem = pcall(follow)
        if not done then
            core.Warning("canary: " .. tostring(problem))
        end
        core.msleep(200)
    end
end)
