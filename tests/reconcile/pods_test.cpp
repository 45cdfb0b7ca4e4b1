// Pods are asked all at once, and those that say nothing hold nothing up.
#include "reconcile/pods.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <future>

#include "reconcile/ask.h"
#include "support/http_stub.h"

namespace {

using namespace std::chrono_literals;
using plan::PodRequest;
using support::HttpStub;
using support::StubReply;
using support::StubRequest;

const kube::ObjectKey kAsked{"ns", "shop"};

PodRequest to(const HttpStub& server, const std::string& id) {
    return {.id = id, .address = "127.0.0.1", .port = server.port(), .path = "/state"};
}

HttpStub::Handler saying(const std::string& text, int status = 200) {
    return [=](const StubRequest& request, StubReply& reply) {
        EXPECT_EQ(request.target, "/state");
        reply.send(status, text);
    };
}

kube::ApiResult<std::string> noKey(const std::stop_token&) {
    return std::unexpected(
        kube::ApiError{.kind = kube::ErrorKind::Forbidden, .message = "may not read it"});
}

TEST(AskPods, AnswersHaveTheIdOfTheirQuestion) {
    HttpStub fine(saying("well"));
    HttpStub ill(saying("not so well", 503));
    HttpStub silent(
        [](const StubRequest&, StubReply& reply) { EXPECT_TRUE(reply.awaitPeerGone()); });
    PodRequest nowhere{.id = "nowhere", .address = "nowhere", .port = 1, .path = "/"};
    reconcile::Passwords passwords(noKey);
    auto answers = reconcile::askPods(
        kAsked, {to(silent, "silent"), to(fine, "fine"), nowhere, to(ill, "ill")}, passwords, {});
    ASSERT_EQ(answers.size(), 2U);
    EXPECT_EQ(answers["fine"].body, "well");
    EXPECT_EQ(answers["ill"].status, 503);
}

TEST(AskPods, APasswordIsFilledInOnlyWhereTheRequestAsksForIt) {
    HttpStub echo(
        [](const StubRequest& request, StubReply& reply) { reply.send(200, request.body); });
    const std::string body = R"({"password":"${password:a}","timezone":"${password:a}"})";
    std::vector<PodRequest> orders{to(echo, "plain"), to(echo, "login")};
    for (auto& order : orders) {
        order.method = "PUT";
        order.body = body;
    }
    orders[1].passwordAt = "/password";
    reconcile::Passwords passwords([](const std::stop_token&) { return std::string("key"); });
    auto answers = reconcile::askPods(kAsked, orders, passwords, {});
    EXPECT_EQ(answers["plain"].body, body);
    EXPECT_EQ(answers["login"].body, R"({"password":")" + *passwords.password(kAsked, "a", {}) +
                                         R"(","timezone":"${password:a}"})");
}

TEST(AskPods, WhatAnswersInThePodsPlaceIsNoAnswer) {
    HttpStub pod(saying("# all\nstate 1\n"));
    HttpStub mesh(saying("no healthy upstream", 503));
    std::vector<PodRequest> questions{to(pod, "pod"), to(mesh, "mesh")};
    for (auto& question : questions) {
        question.expects = "state ";
    }
    reconcile::Passwords passwords(noKey);
    auto answers = reconcile::askPods(kAsked, questions, passwords, {});
    EXPECT_TRUE(answers.contains("pod"));
    EXPECT_FALSE(answers.contains("mesh"));
}

TEST(AskPods, EachQuestionHasATimeOfItsOwn) {
    std::promise<void> gaveUp;
    HttpStub silent([&](const StubRequest&, StubReply& reply) {
        EXPECT_TRUE(reply.awaitPeerGone());
        gaveUp.set_value();
    });
    HttpStub late([&](const StubRequest&, StubReply& reply) {
        gaveUp.get_future().wait();
        reply.send(200, "at last");
    });
    auto brief = to(silent, "brief");
    brief.within = 50ms;
    auto patient = to(late, "patient");
    patient.within = 1min;
    reconcile::Passwords passwords(noKey);
    auto answers = reconcile::askPods(kAsked, {brief, patient}, passwords, {});
    EXPECT_FALSE(answers.contains("brief"));
    EXPECT_EQ(answers["patient"].body, "at last");
}

TEST(AskPods, WithoutTheKeyOfPasswordsTheOthersAreAsked) {
    HttpStub server(saying("well"));
    auto login = to(server, "login");
    login.login = plan::Login{.user = "operator", .purpose = "patroni"};
    int reads = 0;
    reconcile::Passwords passwords([&](const std::stop_token& stop) {
        ++reads;
        return noKey(stop);
    });
    auto answers = reconcile::askPods(
        kAsked, {login, to(server, "before"), login, to(server, "after")}, passwords, {});
    EXPECT_EQ(answers.size(), 2U);
    EXPECT_FALSE(answers.contains("login"));
    EXPECT_EQ(reads, 1) << "once is enough to know";
}

// An origin that takes no note of `Range` says more than anybody wants to know.
TEST(Ask, AnAnswerThatIsTooLongIsAnAnswer) {
    const std::string page(200000, 'x');
    support::HttpStub announced(
        [&](const support::StubRequest&, support::StubReply& reply) { reply.send(200, page); });
    support::HttpStub streamed([&](const support::StubRequest&, support::StubReply& reply) {
        reply.begin(404);
        reply.chunk(page);
        reply.end();
    });
    support::HttpStub broken([&](const support::StubRequest&, support::StubReply& reply) {
        reply.raw("HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nx");
    });
    auto at = [](const support::HttpStub& server) {
        return reconcile::Question{.address = "127.0.0.1",
                                   .port = static_cast<uint16_t>(server.port()),
                                   .path = "/origin/0"};
    };
    auto answers = reconcile::askAll({at(announced), at(streamed), at(broken)}, {});
    ASSERT_TRUE(answers[0]);
    EXPECT_EQ(answers[0]->status, 200);
    ASSERT_TRUE(answers[1]);
    EXPECT_EQ(answers[1]->status, 404);
    EXPECT_FALSE(answers[2]);
    EXPECT_TRUE(answers[0]->tooLong);
    EXPECT_TRUE(answers[1]->tooLong);

    auto patient = at(announced);
    patient.mostBytes = page.size();
    auto whole = reconcile::askAll({patient}, {}).at(0);
    ASSERT_TRUE(whole);
    EXPECT_FALSE(whole->tooLong);
    EXPECT_EQ(whole->body, page);
}

// Whoever stops does not wait for pods that say nothing.
TEST(Ask, AStopEndsIt) {
    support::HttpStub silent([](const support::StubRequest&, support::StubReply& reply) {
        EXPECT_TRUE(reply.awaitPeerGone());
    });
    std::stop_source stop;
    auto answers = std::async(std::launch::async, [&] {
        return reconcile::askAll({{.address = "127.0.0.1",
                                   .port = static_cast<uint16_t>(silent.port()),
                                   .path = "/epoch",
                                   .within = 1min}},
                                 stop.get_token());
    });
    ASSERT_TRUE(silent.awaitRequests(1));
    auto asked = std::chrono::steady_clock::now();
    stop.request_stop();
    EXPECT_FALSE(answers.get()[0]);
    EXPECT_LT(std::chrono::steady_clock::now() - asked, 20s);
}

}  // namespace
