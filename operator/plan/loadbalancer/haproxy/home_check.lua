
-- Asks for the home page while a visitor waits and no web pod answers anybody. This continues pods.lua, in the same file.
-- The request passes the public frontend, whose rules in home_check.cfg record how it ends.
local home_check = {
    after_ms = tonumber("{{longWait}}"),
    every_seconds = 20,
    patience_seconds = 58,  -- so that a slow page is no hang
    at_a_time = 3,
    most_redirects = 3,
    body_seconds = 2,  -- the page may be a stream
    sent_at = 0,
    origin = nil,  -- of the check that is due
}

-- Returns the target of a redirect that home_check.cfg wants to have followed.
local function read_home_page(socket)
    local target, line = nil, socket:receive("*l")
    while line ~= nil and line ~= "" do
        target = line:match("^x%-scalableapp%-follow: (.+)$") or target
        line = socket:receive("*l")
    end
    -- A client that leaves in the middle of a response would appear in the application's log.
    local deadline = core.now().sec + home_check.body_seconds
    socket:settimeout(home_check.body_seconds)
    while line ~= nil and core.now().sec <= deadline do
        line = socket:receive(1024)
    end
    return target
end

local function request_page(port, is_https, host, path, redirects_left)
    local socket, target = core.tcp(), nil
    socket:settimeout(home_check.patience_seconds)
    if socket:connect("127.0.0.1", port) then
        -- With another host or scheme, many applications refuse or redirect before they do any work.
        socket:send("GET " .. path .. " HTTP/1.1\r\nHost: " .. host .. "\r\nUser-Agent: {{agent}}\r\nAccept: text/html, */*\r\n"
            .. "Max-Forwards: " .. redirects_left .. "\r\nConnection: close\r\n"
            .. (is_https and "X-Forwarded-Proto: https\r\n" or "") .. "\r\n")
        target = read_home_page(socket)
    end
    socket:close()
    return target
end

-- The path and query to which `target` leads from `path`.
local function redirected_path(path, target)
    target = target:gsub("#.*", ""):gsub("[^!-~]", function(byte) return ("%%%02X"):format(byte:byte()) end)
    local below_host = target:match("^%a*:?//[^/?]*(.*)$")
    if below_host ~= nil then
        return below_host:sub(1, 1) == "/" and below_host or "/" .. below_host
    end
    return target:sub(1, 1) == "/" and target or path:match("^[^?]*/") .. target
end

local function send_home_check(origin)
    local port, scheme, host = origin:match("^(%d+) (%S*) ([%w%.%-_:%[%]]+)$")
    if port == nil then
        return
    end
    local path, is_https = "/", scheme == "https"
    for redirects_left = home_check.most_redirects, 0, -1 do
        local target = request_page(tonumber(port), is_https, host, path, redirects_left)
        if target == nil then
            return
        end
        path, is_https = redirected_path(path, target), is_https or target:find("^https:") ~= nil
    end
end

for _ = 1, home_check.at_a_time do
    repeat_task("home check", 500, function()
        local origin = home_check.origin
        home_check.origin = nil
        if origin ~= nil then
            send_home_check(origin)
        end
    end)
end

-- The operator's poll calls this, because a task of HAProxy 2.6 cannot read variables.
core.register_action("check_home", { "http-req" }, function(txn)
    local now, waiter_at = txn.f:date(0, "ms"), txn:get_var("proc.waiter_at")
    if waiter_at > txn:get_var("proc.answered_at") and now - waiter_at >= home_check.after_ms
        and now - home_check.sent_at >= home_check.every_seconds * 1000 then
        home_check.sent_at, home_check.origin = now, txn:get_var("proc.waiter_origin")
    end
end)
