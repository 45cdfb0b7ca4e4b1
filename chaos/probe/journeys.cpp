#include "chaos/probe/journeys.h"

#include <algorithm>
#include <utility>

namespace chaos::probe {
namespace {

// The steps of the login are numbered first.
const api::JourneyStep& stepAt(const api::ChaosJourney& journey, size_t index) {
    return index < journey.login.size() ? journey.login[index]
                                        : journey.steps.at(index - journey.login.size());
}

bool asksForLogin(unsigned status) {
    return status / 100 == 3 || status == 401 || status == 403;
}

}  // namespace

struct Journeys::Visit {
    size_t track = 0;
    size_t step = 0;
    std::shared_ptr<Session> session;
    Values values;
};

Journeys::Journeys(const std::vector<Script>& scripts, Headers common, std::string uniquePrefix,
                   Recorder& recorder)
    : common_(std::move(common)), uniquePrefix_(std::move(uniquePrefix)), recorder_(recorder) {
    tracks_.reserve(scripts.size());
    for (const auto& script : scripts) {
        tracks_.push_back({.script = script});
    }
}

// Smooth, so that a short fault meets the rare journeys too.
size_t Journeys::nextByWeight() {
    int64_t total = 0;
    for (auto& track : tracks_) {
        track.credit += track.script.journey.weight;
        total += track.script.journey.weight;
    }
    const auto chosen = std::ranges::max_element(tracks_, {}, &Track::credit);
    chosen->credit -= total;
    return static_cast<size_t>(chosen - tracks_.begin());
}

void Journeys::due(Micros intended) {
    const size_t index = betweenSteps_.empty() ? nextByWeight() : betweenSteps_.front()->track;
    tracks_[index].waiting.push_back(intended);
}

// Null while the journey's first login is in progress.
std::shared_ptr<Journeys::Visit> Journeys::visitFor(size_t index) {
    const auto paused = std::ranges::find_if(
        betweenSteps_, [&](const std::shared_ptr<Visit>& one) { return one->track == index; });
    if (paused != betweenSteps_.end()) {
        auto visit = *paused;
        betweenSteps_.erase(paused);
        return visit;
    }
    auto& track = tracks_[index];
    const auto& login = track.script.journey.login;
    if (track.sessions.empty() && track.loggingIn) {
        return nullptr;
    }
    const auto leastUsed = std::ranges::min_element(
        track.sessions, {}, [](const std::shared_ptr<Session>& one) { return one->visits; });
    auto visit = std::make_shared<Visit>();
    visit->track = index;
    if (leastUsed != track.sessions.end() &&
        ((*leastUsed)->visits == 0 || track.loggingIn || track.sessions.size() >= kMaxSessions)) {
        visit->session = *leastUsed;
        visit->step = login.size();
    } else {
        visit->session = std::make_shared<Session>(Session{{}, track.script.secrets, 0});
        track.loggingIn = !login.empty();
    }
    ++visit->session->visits;
    visit->values = visit->session->values;
    visit->values[api::kUniqueValue] = uniquePrefix_ + std::to_string(++begun_);
    return visit;
}

void Journeys::expire(Track& track, Micros now) {
    const auto& journey = track.script.journey;
    while (!track.waiting.empty() &&
           now >= track.waiting.front() + std::chrono::seconds(journey.timeoutSeconds)) {
        const auto intended = track.waiting.front();
        track.waiting.pop_front();
        recorder_.tally(intended, journey.name, true);
        recorder_.finished(intended, Outcome::Timeout, now - intended);
    }
}

std::optional<Journeys::Call> Journeys::next(Micros now) {
    for (size_t index = 0; index < tracks_.size(); ++index) {
        auto& track = tracks_[index];
        expire(track, now);
        auto visit = track.waiting.empty() ? nullptr : visitFor(index);
        if (!visit) {
            continue;
        }
        // The newest: after a login that hung, the oldest has too little time left for another.
        const auto intended = track.waiting.back();
        track.waiting.pop_back();
        const auto& journey = track.script.journey;
        return Call{.intended = intended,
                    .timeout = std::chrono::seconds(journey.timeoutSeconds),
                    .request = requestOfStep(stepAt(journey, visit->step), visit->values, common_,
                                             visit->session->cookies),
                    .visit = visit};
    }
    return std::nullopt;
}

Outcome Journeys::finished(const Call& call, const Reply& reply, base::WallTime now) {
    auto& visit = *call.visit;
    auto& track = tracks_[visit.track];
    const auto& journey = track.script.journey;
    const auto& step = stepAt(journey, visit.step);
    for (const auto& [name, value] : reply.headers) {
        if (name == "set-cookie") {
            visit.session->cookies.set(value, now);
        }
    }
    auto outcome = reply.outcome;
    for (size_t i = 0; outcome == Outcome::Ok && i < step.captures.size(); ++i) {
        const auto value = capturedValue(step.captures[i], reply, visit.session->cookies);
        visit.values[step.captures[i].name] = value.value_or("");
        outcome = value ? outcome : Outcome::Unexpected;
    }
    const bool failed = outcome != Outcome::Ok;
    recorder_.tally(call.intended, journey.name + "/" + step.name, failed);
    if (failed || visit.step + 1 == journey.login.size() + journey.steps.size()) {
        end(call, reply, failed);
        return outcome;
    }
    if (++visit.step == journey.login.size()) {
        visit.session->values = visit.values;
        track.sessions.push_back(visit.session);
        track.loggingIn = false;
    }
    betweenSteps_.push_back(call.visit);
    return outcome;
}

void Journeys::end(const Call& call, const Reply& reply, bool failed) {
    const auto& visit = *call.visit;
    auto& track = tracks_[visit.track];
    recorder_.tally(call.intended, track.script.journey.name, failed);
    --visit.session->visits;
    if (visit.step < track.script.journey.login.size()) {
        track.loggingIn = false;
    } else if (failed && asksForLogin(reply.status)) {
        std::erase(track.sessions, visit.session);
    }
}

}  // namespace chaos::probe
