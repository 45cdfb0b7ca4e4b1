-- Deletes the keys that have an expiry, in all databases. A call looks at some of the keys, and the next one continues.
-- KEYS[1] stores the progress, and finally the term alone. ARGV: the term, and "jobs" if the set may hold jobs.
-- luacheck: globals redis KEYS ARGV
local term, has_jobs = ARGV[1], ARGV[2] == "jobs"
local keys_left = 25000  -- Redis answers nobody meanwhile, and Sentinel must not fail over

-- Job libraries use collections, but arq's jobs are strings. Celery's chords need their results, also with RabbitMQ as the broker.
local function may_be_job(key)
    if key:find("^spring:session:") then  -- hashes, unlike other frameworks' sessions
        return false
    end
    return key:find("^arq:") or key:find("^celery%-") or (has_jobs and redis.call("TYPE", key).ok ~= "string")
end

local function save(progress)
    redis.call("SELECT", 0)
    redis.call("DEL", KEYS[1])  -- a full Redis accepts SET from a script that has written already
    return redis.call("SET", KEYS[1], progress, "EX", 600)
end

local progress = redis.call("GET", KEYS[1]) or ""
if progress == term then
    return redis.status_reply("OK")
end
local database, cursor = progress:match("^" .. term .. " (%d+) (%d+)$")
database, cursor = tonumber(database or 0), cursor or "0"
while redis.pcall("SELECT", database).err == nil do
    local page = redis.call("SCAN", cursor, "COUNT", 1000)
    for _, key in ipairs(page[2]) do
        if redis.call("PTTL", key) >= 0 and not may_be_job(key) then
            redis.call("UNLINK", key)
        end
    end
    cursor, keys_left = page[1], keys_left - #page[2]
    database = cursor == "0" and database + 1 or database
    if keys_left <= 0 then
        return save(term .. " " .. database .. " " .. cursor)
    end
end
return save(term)
