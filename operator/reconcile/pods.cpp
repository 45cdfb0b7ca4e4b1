#include "reconcile/pods.h"

#include <utility>

#include "base/json.h"
#include "base/log.h"

namespace reconcile {
namespace {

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
        return std::unexpected(body.error());
    }
    out.body = std::move(body).value();
    if (request.login) {
        auto password = passwords.password(app, request.login->purpose, stop);
        if (!password) {
            return std::unexpected(password.error());
        }
        out.user = request.login->user;
        out.password = std::move(password).value();
    }
    return out;
}

}  // namespace

std::vector<std::optional<Question>> withPasswords(const kube::ObjectKey& app,
                                                   const std::vector<plan::PodRequest>& requests,
                                                   Passwords& passwords,
                                                   const std::stop_token& stop) {
    std::vector<std::optional<Question>> out(requests.size());
    bool knowsKey = true;
    for (size_t i = 0; i < requests.size(); ++i) {
        if (!knowsKey && needsPassword(requests[i])) {
            continue;
        }
        auto question = questionOf(requests[i], app, passwords, stop);
        if (question) {
            out[i] = std::move(question).value();
        } else {
            base::logWarning("cannot log in to pods", {{"error", question.error().str()}});
            knowsKey = false;
        }
    }
    return out;
}

std::optional<plan::PodAnswer> answerTo(const plan::PodRequest& request,
                                        std::optional<Answer> answer) {
    if (!answer || (!answer->tooLong && answer->body.find(request.expects) == std::string::npos)) {
        return std::nullopt;
    }
    return plan::PodAnswer{answer->status, std::move(answer->body), answer->tooLong};
}

PodAnswers askPods(const kube::ObjectKey& app, const std::vector<plan::PodRequest>& requests,
                   Passwords& passwords, const std::stop_token& stop) {
    auto prepared = withPasswords(app, requests, passwords, stop);
    std::vector<Question> questions;
    questions.reserve(prepared.size());
    for (auto& question : prepared) {
        questions.push_back(std::move(question).value_or(Question{}));  // no address: no answer
    }
    auto answers = askAll(questions, stop);
    PodAnswers out;
    for (size_t i = 0; i < requests.size(); ++i) {
        if (auto answer = answerTo(requests[i], std::move(answers[i]))) {
            out[requests[i].id] = std::move(*answer);
        }
    }
    return out;
}

}  // namespace reconcile
