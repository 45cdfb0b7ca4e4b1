#include "runtime/heap.h"

#include <gtest/gtest.h>
#include <malloc.h>
#include <unistd.h>

#include <fstream>
#include <string>
#include <vector>

namespace {

class Heap : public testing::Test {
    void SetUp() override {
        if (mallinfo2().arena == 0) {
            GTEST_SKIP() << "a sanitizer has replaced glibc's heap";
        }
    }
};

long residentMiB() {
    long all = 0;
    long resident = 0;
    std::ifstream("/proc/self/statm") >> all >> resident;
    return resident * sysconf(_SC_PAGESIZE) >> 20U;
}

TEST_F(Heap, WhatABurstLeftBelowALiveBlockGoesBackToTheKernel) {
    std::vector<std::string> burst(1024, std::string(32U << 10U, 'x'));
    const std::string kept = std::move(burst.back());
    burst.clear();
    const long before = residentMiB();
    runtime::trimHeap();
    EXPECT_GT(before - residentMiB(), 16);
}

TEST_F(Heap, ASecondLargeBlockStaysOutOfTheHeapToo) {
    runtime::configureHeap(4);
    for (int scrape = 0; scrape < 2; ++scrape) {
        const size_t before = mallinfo2().arena;
        const std::string page(8U << 20U, 'x');
        EXPECT_LT(mallinfo2().arena, before + page.size() / 2);
    }
}

}  // namespace
