
-- Asks for the home page while a visitor waits and no web pod answers anybody. This continues pods.lua, in the same file.
-- The request passes the public frontend, whose rules in home_check.cfg record how it ends.
local home_check = {
    after_ms = tonumber("{{longWait}}"),
    seconds = 20,  -- for one check, and between two
    most_parts = 64,  -- of the response that are read
    sent_at = 0,
    origin = nil,  -- of the check that is due
}

local function send_home_check(origin)
    local port, scheme, host = origin:match("^(%d+) (%S*) ([%w%.%-_:%[%]]+)$")
    if port == nil then
        return
    end
    local socket = core.tcp()
    socket:settimeout(home_check.seconds)
    if socket:connect("127.0.0.1", tonumber(port)) then
        -- With another host or scheme, many applications refuse or redirect before they do any work.
        socket:send("GET / HTTP/1.1\r\nHost: " .. host .. "\r\nUser-Agent: {{agent}}\r\nAccept: text/html, */*\r\nConnection: close\r\n"
            .. (scheme == "https" and "X-Forwarded-Proto: https\r\n" or "") .. "\r\n")
        for _ = 1, home_check.most_parts do
            if socket:receive(16384) == nil then
                break
            end
        end
    end
    socket:close()
end

repeat_task("home check", 500, function()
    local origin = home_check.origin
    home_check.origin = nil
    if origin ~= nil then
        send_home_check(origin)
    end
end)

-- The operator's poll calls this, because a task of HAProxy 2.6 cannot read variables.
core.register_action("check_home", { "http-req" }, function(txn)
    local now, waiter_at = txn.f:date(0, "ms"), txn:get_var("proc.waiter_at")
    if waiter_at > txn:get_var("proc.answered_at") and now - waiter_at >= home_check.after_ms
        and now - home_check.sent_at >= home_check.seconds * 1000 then
        home_check.sent_at, home_check.origin = now, txn:get_var("proc.waiter_origin")
    end
end)
