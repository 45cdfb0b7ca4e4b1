
-- Finds web pods that serve far worse than their peers. This continues pods.lua, in the same file.
--
-- HAProxy's counters only raise a suspicion, because an algorithm can send all requests for a broken URL, or too many
-- requests, to one pod. A trial decides: the pod gets at most half of its share, drawn at random. A busy pod is not sick, so
-- a trial sends it no request that the balancer would rather serve elsewhere.
local outlier_mode = os.getenv("OUTLIERS")  -- "remove", "report" or nil
local least_connections = os.getenv("LEAST_CONNECTIONS") ~= nil

local warm_up_ms = 120000
local remembered_ms = 3600000  -- for a pod that is unready
local shortest_window_ms, longest_window_ms = 1900, 60000
local slow_ms = 2000
local shortest_trial_ms, longest_trial_ms = tonumber(os.getenv("SHORTEST_TRIAL_MS") or 6000), 120000
local quiet_ms, retest_requests = 3900, 2
local longest_work_ms = 60000  -- a retest waits this long for the pod's open requests
-- Without a trial, a pod is named once it has been suspect for this many requests. A few long ones do not make it slow.
local naming_requests, naming_waiting = 40, 8
local rest_ms = 30000  -- after a trial that found nothing
local out_ms = 300000
local lasting_ms = 10000  -- a shorter state is not reported
-- A sequential test of "fails 50 times as often as its peers". A pod like its peers loses at most one trial in 100,000.
local worse_by, proven, disproven = 50, math.log(100000), -6

local pods = {}  -- by address: those that pass their check
local pod_count = 0
local warm_ups = {}  -- by address: when the pod first served after a start of its containers
local on_trial = {}  -- a list of pods; replaced as a whole, because requests interrupt the task that builds it
local samples, first_sample, last_sample = {}, 1, 0  -- by number: sampled requests that wait for a response
local started_at, window_began, busy_at, reach_changed_at = nil, 0, 0, 0
local report, polled_at = "", 0

local function now_ms()
    local now = core.now()
    return now.sec * 1000 + now.usec // 1000
end

local function put_back(pod, now)
    if pod.trial or pod.out_until then
        pod.server:set_weight(tostring(full_weight))
        pod.rests_until = now + rest_ms
    end
    pod.trial, pod.out_until, pod.suspected_at = nil, nil, nil
end

local function count(pod, stats, now)
    local good = stats.hrsp_1xx + stats.hrsp_2xx + stats.hrsp_3xx + stats.hrsp_4xx
    local unanswered = stats.stot - good - stats.hrsp_5xx - stats.hrsp_other
    -- `scur` alone would include WebSockets and downloads, and `unanswered` the requests that ended without a response.
    pod.abandoned = math.max(pod.abandoned, unanswered - stats.scur)
    pod.quiet_since = good == pod.good and pod.quiet_since or now
    pod.sent, pod.good = stats.stot, good
    pod.window = pod.window or { sent = pod.sent, good = good, waited_ms = 0 }
    pod.waiting = math.max(0, unanswered - pod.abandoned)
    pod.window.waited_ms = pod.window.waited_ms + 1000 * pod.waiting
end

local function read_pods(now, came)
    local found, number = {}, 0
    each_web_server(function(backend, name, server, address)
        local stats = server:get_stats()
        local pod = pods[address]
        local same = pod ~= nil and pod.name == name
        local withheld = same and (pod.trial or pod.out_until) and stats.status:sub(1, 5) == "DRAIN"
        if found[address] or not (stats.status:sub(1, 2) == "UP" or withheld) then
            return
        end
        if not same then
            local since = pod and pod.since or (now - started_at < lasting_ms and 0 or now)
            pod = { address = address, backend = backend, name = name, server = server, since = since, abandoned = 0, rests_until = 0,
                    up_since = pod and pod.up_since or since }
        end
        pod.since = came[address] and came[address].since * 1000 or pod.since
        count(pod, stats, now)
        found[address], number = pod, number + 1
    end)
    for address, pod in pairs(pods) do
        if found[address] ~= pod then
            put_back(pod, now)
        end
    end
    if (number == 0) ~= (pod_count == 0) then
        reach_changed_at = now
    end
    pods, pod_count = found, number
end

-- A pod that was only unready is still warm. The file shows a restart only while an operator runs, which its polls prove.
local function keep_first_warm_ups(now, started)
    for address, start in pairs(started) do
        local pod, known = pods[address], warm_ups[address]
        if pod and known and polled_at < pod.up_since then
            pod.since = math.max(pod.since, pod.up_since)
        elseif pod then
            pod.since = known and known.start == start and known.since or pod.since
            warm_ups[address] = { start = start, since = pod.since, seen_at = now }
        end
    end
    for address, known in pairs(warm_ups) do
        if now - known.seen_at > remembered_ms then
            warm_ups[address] = nil
        end
    end
end

local function lower_median(values)
    table.sort(values)
    return values[(#values + 1) // 2] or 0
end

-- A window lasts until the pods have had a few requests each.
local function update_suspicions(now)
    local total, shares, waits = 0, {}, {}
    for _, pod in pairs(pods) do
        local window, sent = pod.window, pod.sent - pod.window.sent
        window.failed_share = sent > 0 and math.max(0, 1 - (pod.good - window.good) / sent) or 0
        window.wait_ms = window.waited_ms / math.max(1, sent)
        total = total + sent
        if sent > 0 then
            table.insert(shares, window.failed_share)
            table.insert(waits, window.wait_ms)
        end
    end
    local enough = total > 0 and total >= 3 * pod_count
    if now - window_began < (enough and shortest_window_ms or longest_window_ms) then
        return
    end
    local failing_from = lower_median(shares) + 0.3
    local slow_from = math.max(slow_ms, 10 * lower_median(waits))
    for _, pod in pairs(pods) do
        -- A window says nothing about a pod that the balancer avoided throughout.
        local sent = pod.sent - pod.window.sent
        if not pod.trial and not pod.out_until and (sent > 0 or not enough) then
            local slow = pod.window.wait_ms >= slow_from
            local suspect = enough and now >= pod.rests_until and (slow or pod.window.failed_share >= failing_from)
            local counted = (not slow or pod.waiting >= naming_waiting) and sent or 0
            pod.suspect_requests = (pod.suspected_at and pod.suspect_requests or 0) + counted
            pod.compared_at = now
            pod.suspected_at = suspect and (pod.suspected_at or now) or nil
            pod.fault, pod.slow_from = slow and "slow" or "failing", slow_from
        end
        pod.window = { sent = pod.sent, good = pod.good, waited_ms = 0 }
    end
    window_began, busy_at = now, enough and now or busy_at
end

local function oldest_since()
    local oldest = math.huge
    for _, pod in pairs(pods) do
        oldest = math.min(oldest, pod.since)
    end
    return oldest
end

-- A new pod gets the time of `web.warmUpSeconds`, and as much as its peers have had.
local function warms_up(pod, now)
    local age = now - pod.since
    return age < 1000 * warm_up_seconds or (age < warm_up_ms and now - pod.suspected_at < pod.since - oldest_since())
end

local function new_trial(began, now)
    return { began = began, ends_at = now + longest_trial_ms, evidence = 0, good = 0, failing = 0, slow = 0 }
end

local function settle(number, outcome)
    local sample = samples[number]
    samples[number] = nil
    if sample == nil then
        return
    end
    local of_peer = math.log((1 + sample.odds) / (1 + worse_by * sample.odds))
    if sample.trial then
        sample.trial.latest = outcome
        sample.trial[outcome] = sample.trial[outcome] + 1
        if outcome ~= "good" and sample.drawn then
            sample.trial.evidence = sample.trial.evidence + of_peer + math.log(worse_by)
        end
    elseif outcome ~= "good" then
        for _, pod in ipairs(sample.speaks_for) do
            local trial = pod.trial
            if trial then
                trial.evidence = trial.evidence + of_peer
            end
        end
    end
end

local function settle_overdue(now)
    for number = first_sample, last_sample do
        local sample = samples[number]
        if sample and now >= sample.slow_at then
            settle(number, "slow")
        end
        if number == first_sample and samples[number] == nil then
            first_sample = number + 1
        end
    end
end

local function take_out(pod, now, fault)
    pod.trial, pod.out_until, pod.fault = nil, now + out_ms, fault
    core.Warning(("web pod %s is taken out: it is %s, and its peers are not"):format(pod.address, fault))
end

local function judge(pod, now)
    local trial = pod.trial
    local bad = trial.failing + trial.slow
    local cleared_by = trial.retests_left and retest_requests or 6 + 3 * bad
    if trial.evidence <= disproven or trial.good >= cleared_by or now >= trial.ends_at then
        put_back(pod, now)
    elseif trial.retests_left then
        if bad > 0 and now - trial.began >= shortest_trial_ms then
            take_out(pod, now, "slow")
        end
    elseif trial.evidence >= proven and trial.latest ~= "good" then
        if trial.slow > trial.failing then
            -- An overloaded pod is slow only until it has worked off its queue, so it is tested again once it is quiet.
            pod.trial, pod.quiet_since = new_trial(trial.began, now), now
            pod.trial.retests_left, pod.trial.evidence = retest_requests, trial.evidence
        elseif now - trial.began >= shortest_trial_ms then
            take_out(pod, now, "failing")
        end
    end
end

local function run_trials(now, held)
    local room = outlier_mode == "remove" and pod_count // 3 or 0
    for _, pod in pairs(pods) do
        if held or (pod.out_until and now >= pod.out_until) or (room == 0 and (pod.trial or pod.out_until)) then
            put_back(pod, now)
            pod.rests_until = 0
        elseif pod.trial then
            judge(pod, now)
        end
        room = room - ((pod.trial or pod.out_until) and 1 or 0)
    end
    local tried = {}
    for _, pod in pairs(pods) do
        local suspected_again = pod.compared_at == now and pod.suspected_at and pod.suspected_at < now
        if room > 0 and suspected_again and not pod.trial and not pod.out_until and not warms_up(pod, now) then
            pod.trial = new_trial(now, now)
            pod.server:set_weight("0")
            room = room - 1
        end
        if pod.trial then
            table.insert(tried, pod)
        end
    end
    on_trial = tried
end

local function has_evidence_against(pod, now)
    if pod.trial then
        -- Slowness is proven only by the retest, which takes the pod out.
        return pod.trial.evidence >= proven and not pod.trial.retests_left and now - pod.suspected_at >= lasting_ms
    end
    return pod.suspected_at and pod.compared_at - pod.suspected_at >= lasting_ms and pod.suspect_requests >= naming_requests
        and not warms_up(pod, now)
end

-- On one line, because HAProxy 2.6 would escape a line break.
local function report_of(now)
    local findings = {}
    for address, pod in pairs(pods) do
        if pod.out_until or has_evidence_against(pod, now) then
            table.insert(findings, ("%s %s %s "):format(pod.out_until and "out" or "suspect", address, pod.fault))
        end
    end
    table.sort(findings)
    local reach = now - reach_changed_at < lasting_ms and "unknown" or pod_count == 0 and "none" or "some"
    return ("reaches %s %s "):format(reach, now - busy_at < longest_window_ms and "busy" or "idle") .. table.concat(findings)
end

local function compare()
    local now = now_ms()
    if started_at == nil then
        started_at, window_began, reach_changed_at = now, now, now
    end
    local came, _, held, started = read_file()
    read_pods(now, came)
    keep_first_warm_ups(now, started)
    settle_overdue(now)
    update_suspicions(now)
    run_trials(now, held)
    report = report_of(now)
end

-- The balancer prefers a pod with a lower value. That of a full bulkhead is infinite.
local function load_of(pod)
    local stats = pod.server:get_stats()
    if stats.slim and stats.slim > 0 and stats.scur >= stats.slim then
        return math.huge
    end
    return least_connections and stats.scur or 0
end

local function any_peer_has_at_most(load)
    for _, peer in pairs(pods) do
        if not peer.trial and not peer.out_until and load_of(peer) <= load then
            return true
        end
    end
    return false
end

local function is_avoided(pod)
    local load = load_of(pod)
    return load == math.huge or (load > 0 and any_peer_has_at_most(load - 1))
end

-- A pod on trial that serves well, and has more room than all of its peers.
local function preferred_pod()
    for _, pod in ipairs(on_trial) do
        local trial = pod.trial
        if trial and not trial.retests_left and (trial.latest or "good") == "good" and not any_peer_has_at_most(load_of(pod)) then
            return pod
        end
    end
end

local function is_too_busy(pod, now)
    local quiet_for = now - pod.quiet_since
    local awaits_retest = pod.trial.retests_left == retest_requests and quiet_for >= quiet_ms
    return (awaits_retest and pod.waiting > 0 and quiet_for < longest_work_ms) or is_avoided(pod)
end

-- While a pod gets no samples, its peers' common errors must not clear it.
local function pods_open_to_samples(now)
    local open = {}
    for _, pod in ipairs(on_trial) do
        if pod.trial and not is_too_busy(pod, now) then
            table.insert(open, pod)
        end
    end
    return open
end

local function admits_sample(pod, now)
    if pod.trial == nil then
        return false
    end
    if is_too_busy(pod, now) then
        -- Otherwise the trial of a pod that hangs would end before it had enough samples.
        pod.trial.ends_at = now + longest_trial_ms
        return false
    end
    local left = pod.trial.retests_left
    if left == nil then
        return true
    end
    if left == 0 or (left == retest_requests and now - pod.quiet_since < quiet_ms) then
        return false
    end
    pod.trial.retests_left = left - 1
    return true
end

-- Returns 1 if the request goes to a pod on trial. `proc.sample_at` keeps all but a few requests out of Lua.
local function draw_sample(txn)
    local now = now_ms()
    txn:set_var("proc.sample_at", now + (#on_trial == 0 and 250 or 100 // math.max(1, pod_count)))
    -- A retry has to reach another pod than the one that failed.
    if #on_trial == 0 or pod_count < 3 or txn:get_var("txn.until") then
        return 0
    end
    local preferred = preferred_pod()
    if preferred then
        txn:set_var("proc.sample_at", now)  -- a request that skipped Lua would wait at a peer
    end
    local pod = preferred or on_trial[txn.f:rand(2 * pod_count) + 1]
    if pod and not admits_sample(pod, now) then
        return 0
    end
    last_sample = last_sample + 1
    samples[last_sample] = {
        trial = pod and pod.trial,
        drawn = preferred == nil,  -- only a request that a peer could have got is evidence against the pod
        speaks_for = pod == nil and pods_open_to_samples(now),
        odds = 1 / (2 * pod_count - #on_trial),
        -- Peers that are nearly as slow speak for the pod.
        slow_at = now + (pod and pod.slow_from or on_trial[1].slow_from / 2),
    }
    txn:set_var("txn.sample", last_sample)
    if pod == nil then
        return 0
    end
    txn:set_var("txn.trial_backend", pod.backend)
    txn:set_var("txn.trial_server", pod.name)
    return 1
end

local function end_sample(txn)
    local number = txn:get_var("txn.sample")
    local sample = samples[number]
    if sample then
        local failed = txn:get_var("txn.sample_status") >= 500 or txn:get_var("txn.sample_retries") ~= "0"
        settle(number, now_ms() >= sample.slow_at and "slow" or failed and "failing" or "good")
    end
    return 0
end

if outlier_mode ~= nil then
    core.register_fetches("draw_sample", draw_sample)
    core.register_fetches("end_sample", end_sample)
    core.register_fetches("outliers", function()
        polled_at = now_ms()
        return report
    end)
    repeat_task("outliers", 1000, compare)
end
