#include "reconcile/pods.h"

#include <algorithm>
#include <utility>

#include "base/json.h"
#include "base/log.h"
#include "reconcile/ask.h"

namespace reconcile {
namespace {

using namespace std::chrono_literals;

constexpr auto kPatience = 10s;
constexpr auto kRound = 30s;
constexpr auto kWholeTime = 5s;  // at the beginning of each round: every pod is asked within it
constexpr std::chrono::milliseconds kMoment = 200ms;

bool needsPassword(const plan::PodRequest& request) {
    return request.login || !request.passwordAt.empty();
}

kube::ApiResult<std::string> bodyOf(const plan::PodRequest& request, const kube::ObjectKey& app,
                                    Passwords& passwords, const std::stop_token& stop) {
    if (request.passwordAt.empty()) {
        return request.body;
    }
    auto body = base::parseJson(request.body);
    auto placeholder = body ? base::stringAt(*body, request.passwordAt) : std::nullopt;
    if (!placeholder) {
        return request.body;
    }
    auto password = passwords.fill(*placeholder, app, stop);
    if (!password) {
        return password;
    }
    (*body)[base::Json::json_pointer(request.passwordAt)] = std::move(password).value();
    return base::dumpJson(*body);
}

kube::ApiResult<Question> questionOf(const plan::PodRequest& request, const kube::ObjectKey& app,
                                     Passwords& passwords, const std::stop_token& stop) {
    Question out{.address = request.address,
                 .port = static_cast<uint16_t>(request.port),
                 .path = request.path,
                 .method = request.method,
                 .within = request.within,
                 .mostBytes = request.mostBytes};
    auto body = bodyOf(request, app, passwords, stop);
    if (!body) {
        return base::failWith(body.error());
    }
    out.body = std::move(body).value();
    if (request.login) {
        auto password = passwords.password(app, request.login->purpose, stop);
        if (!password) {
            return base::failWith(password.error());
        }
        out.user = request.login->user;
        out.password = std::move(password).value();
    }
    return out;
}

}  // namespace

AskPods askPods(Passwords& passwords) {
    return [&passwords](const kube::ObjectKey& app, const std::vector<plan::PodRequest>& requests,
                        const std::stop_token& stop) {
        std::vector<Question> questions;
        std::vector<const plan::PodRequest*> asked;
        bool knowsKey = true;
        for (const auto& request : requests) {
            if (!knowsKey && needsPassword(request)) {
                continue;
            }
            auto question = questionOf(request, app, passwords, stop);
            if (!question) {
                base::logWarning("pods cannot be asked", {{"error", question.error().str()}});
                knowsKey = false;
                continue;
            }
            questions.push_back(std::move(question).value());
            asked.push_back(&request);
        }
        PodAnswers out;
        auto answers = askAll(questions, stop);
        for (size_t i = 0; i < asked.size(); ++i) {
            const auto& answer = answers[i];
            if (answer &&
                (answer->tooLong || answer->body.find(asked[i]->expects) != std::string::npos)) {
                out[asked[i]->id] = {answer->status, answer->body, answer->tooLong};
            }
        }
        return out;
    };
}

void Silence::shorten(const kube::ObjectKey& app, std::vector<plan::PodRequest>& questions,
                      base::WallTime now) {
    const std::lock_guard lock(mutex_);
    auto known = since_.find(app);
    if (known == since_.end()) {
        return;
    }
    for (auto& question : questions) {
        auto since = known->second.find(question.id);
        if (since == known->second.end()) {
            continue;
        }
        auto silent = now - since->second;
        if (silent >= kPatience && silent % kRound >= kWholeTime) {
            question.within = std::min(question.within, kMoment);
        }
    }
}

std::map<std::string, base::WallTime> Silence::record(
    const kube::ObjectKey& app, const std::vector<plan::PodRequest>& questions,
    const PodAnswers& answers, base::WallTime now) {
    const std::lock_guard lock(mutex_);
    auto before = std::exchange(since_[app], {});
    auto& since = since_[app];
    for (const auto& question : questions) {
        if (!answers.contains(question.id)) {
            auto known = before.find(question.id);
            since[question.id] = known == before.end() ? now : known->second;
        }
    }
    if (since.empty()) {
        since_.erase(app);
        return {};
    }
    return since;
}

void Silence::forget(const kube::ObjectKey& app) {
    const std::lock_guard lock(mutex_);
    since_.erase(app);
}

}  // namespace reconcile
