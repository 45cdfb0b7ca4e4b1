
-- Decides whether the web pods are overloaded. This continues pods.lua, in the same file.
--
-- A visitor who leaves a long poll looks like one who gives up, so that counts as an error at once only during an overload.
local overload = {
    seconds_needed = 3,  -- of the last `seconds_kept`, so that a burst is none
    seconds_kept = 8,
    slower_ms = 1000,  -- than the fastest check, because a health path may always be slow
    most_pods = 16,  -- that are looked at
    fastest_ms = math.huge,
    signs = {},
    holds = false,
    answered = 0, unanswered = 0, left_queue = 0,
    slow_ms = tonumber(os.getenv("SLOW_MILLISECONDS") or 1000),
    queue_ms = 0,  -- since the queue was last empty
    queue_is_slow = false, left_late = 0,
}

local function has_slow_check(stats)
    local status, took = stats.check_status or "", stats.check_duration or 0
    if status:find("L7OK", 1, true) then
        overload.fastest_ms = math.min(overload.fastest_ms, took)
        return took >= overload.fastest_ms + overload.slower_ms
    end
    return status:find("L7TOUT", 1, true) ~= nil
end

-- Returns the number of queued requests, and whether most health checks are slow.
local function look_at_pods()
    local seen, slow, queued, backends = 0, 0, 0, {}
    each_web_server(function(backend, _, server)
        backends[backend] = true
        local stats = seen < overload.most_pods and server:get_stats()
        if stats and stats.status:sub(1, 5) ~= "MAINT" then
            seen, slow, queued = seen + 1, slow + (has_slow_check(stats) and 1 or 0), queued + stats.qcur
        end
    end)
    for backend in pairs(backends) do
        queued = queued + core.backends[backend]:get_stats().qcur
    end
    return queued, 2 * slow > seen
end

-- A request that is abandoned in the queue passes no rule, and has no status. The wait is long if the queue holds more than a
-- second's responses.
local function count_left_queue(queued)
    local stats = core.frontends.public:get_stats()
    local answered = stats.hrsp_2xx + stats.hrsp_3xx
    if overload.holds and queued > answered - overload.answered then
        overload.left_queue = overload.left_queue + stats.hrsp_other - overload.unanswered
    end
    -- Such a request is also a slow response if, at the last look, the queue was both older and longer than the threshold.
    if overload.queue_is_slow then
        overload.left_late = overload.left_late + stats.hrsp_other - overload.unanswered
    end
    overload.queue_ms = queued > 0 and overload.queue_ms + 1000 or 0
    overload.queue_is_slow = overload.queue_ms >= overload.slow_ms and queued * 1000 > (answered - overload.answered) * overload.slow_ms
    overload.answered, overload.unanswered = answered, stats.hrsp_other
end

repeat_task("overload", 1000, function()
    local queued, slow = look_at_pods()
    table.insert(overload.signs, 1, (queued > 0 or slow) and 1 or 0)
    overload.signs[overload.seconds_kept + 1] = nil
    local seconds = 0
    for _, sign in ipairs(overload.signs) do
        seconds = seconds + sign
    end
    overload.holds = seconds >= overload.seconds_needed
    count_left_queue(queued)
end)

core.register_fetches("overloaded", function()
    return overload.holds and 1 or 0
end)

core.register_fetches("left_queue", function()
    return overload.left_queue
end)

core.register_fetches("left_late", function()
    return overload.left_late
end)
