// The files of the application's own bucket go to the backup pod's PVC, and come back in a restore.
#include <gmock/gmock.h>

#include <fstream>
#include <iterator>
#include <map>
#include <sstream>

#include "e2e/servers/bucket.h"
#include "e2e/servers/writer.h"

namespace {

using namespace e2e;
using testing::HasSubstr;

class BucketBackup : public DatabaseTest {
  protected:
    // In the bucket's container, which has no shell. `path` is the file of one object.
    RunResult onObject(const std::string& app, const std::string& code) const {
        return kubectl({"exec", app + "-bucket-0", "-c", "bucket", "--", "/patroni/bin/python3",
                        "-I", "-c", "import os; path = '/data/files/picture.png'; " + code});
    }
};

TEST_F(BucketBackup, ADeletedFileComesBackFromThePvc) {
    apply(withDatabase("resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 512Mi}}, "
                       "replicas: 0, backup: {storage: {sizeGiB: 1}}") +
          "  bucket: {storage: {sizeGiB: 1}}\n");
    ASSERT_TRUE(becomesReady("shop", 240s));
    ASSERT_TRUE(eventually(180s, "the database and the files have a backup", [&] {
        return conditionIs("shop", "BackupReady", "True");
    })) << condition("shop", "BackupReady");
    EXPECT_NE(field("scalableapp", "shop", "/status/backup/files/last/finishedAt"), "");

    const auto written =
        onObject("shop",
                 "os.write(os.open(path, os.O_CREAT | os.O_WRONLY, 0o644), b'pixels'); "
                 "os.setxattr(path, 'user.content-type', b'image/png')");
    ASSERT_TRUE(written.ok()) << written.err;
    // A whole second after the first backups. The commit lets a recovery reach it.
    const auto time = ask(primary(),
                          "select to_char(clock_timestamp() at time zone 'UTC', "
                          "'YYYY-MM-DD\"T\"HH24:MI:SS\"Z\"') from pg_sleep(2)")
                          .substr(0, 20);
    ask(primary(), "create table written as select 7 as number");
    ASSERT_TRUE(kubectl({"create", "job", "scheduled", "--from=cronjob/shop-files"}).ok());
    ASSERT_TRUE(
        kubectl({"wait", "--for=condition=Complete", "job/scheduled", "--timeout=120s"}, "", 130s)
            .ok());
    ASSERT_TRUE(onObject("shop", "os.remove(path)").ok());
    const auto taken = plugin({"backup", "now", "shop"}, 120s);
    EXPECT_THAT(taken.out, HasSubstr("stored for 0 files")) << taken.err;
    EXPECT_THAT(plugin({"backup", "list", "shop"}).out, HasSubstr("COPY-OF-FILES"));

    const auto restore = plugin({"restore", "shop", "--time", time, "--name", "back"});
    ASSERT_TRUE(restore.ok()) << restore.err;
    EXPECT_THAT(restore.out, HasSubstr("s after that time."));
    apply(restore.out);
    ASSERT_TRUE(eventually(180s, "the restored bucket is ready", [&] {
        return conditionIs("back", "BucketReady", "True");
    })) << condition("back", "BucketReady");
    EXPECT_EQ(
        onObject("back", "print(open(path).read(), os.getxattr(path, 'user.content-type'))").out,
        "pixels b'image/png'\n");
    EXPECT_NE(field("scalableapp", "back", "/status/bucket/restored/copy"), "");
    EXPECT_TRUE(becomesReady("back", 240s));
}

class BucketRestore : public WithBucket<BucketBackup> {
  protected:
    // Runs the commands in the comments of a printed manifest. Returns their output.
    std::string follow(const std::string& printed, const std::string& sql) const {
        std::string out;
        std::istringstream lines(printed);
        for (std::string line; std::getline(lines, line);) {
            const std::string begin = "#      kubectl ";
            if (!line.starts_with(begin) || line.ends_with(">swap.yaml")) {
                continue;
            }
            std::istringstream command(line.substr(begin.size()));
            std::vector<std::string> words{std::istream_iterator<std::string>(command), {}};
            const bool isPsql = words.front() == "scalableapp";
            if (isPsql) {
                words.erase(words.begin());
                words.resize(words.size() - 2);  // plugin() adds the same -n
                words.insert(words.end(), {"--", "-Atc", sql});
            }
            const auto result = isPsql ? plugin(words) : cluster(words, "", 400s);
            EXPECT_TRUE(result.ok()) << line << result.err;
            out += result.out;
        }
        return out;
    }
};

TEST_F(BucketRestore, ThePrintedStepsBringBackEveryFile) {
    if (!havePower()) {
        GTEST_SKIP() << "the S3 server's image needs the local cluster";
    }
    ASSERT_NO_FATAL_FAILURE(startStore());
    apply(kBucketSecrets);
    const auto original =
        withDatabase(
            "resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 512Mi}}, "
            "replicas: 0, backup: {" +
            inBucket() + "}") +
        "  bucket: {storage: {sizeGiB: 1}}\n";
    apply(original);
    ASSERT_TRUE(eventually(400s, "there is a backup",
                           [&] { return conditionIs("shop", "BackupReady", "True"); }));
    ASSERT_TRUE(onObject("shop",
                         "os.mkdir('/data/new'); "
                         "[open(f'/data/new/{n}', 'w').write(str(n)) for n in range(5000)]; "
                         "os.rename('/data/new', path)")
                    .ok());
    ask(primary(),
        "create table written as select 4711 as number; grant select on written to public");
    ASSERT_TRUE(plugin({"backup", "now", "shop"}, 240s).ok());
    ASSERT_TRUE(kubectl({"delete", "scalableapp", "shop", "--cascade=foreground"}, "", 180s).ok());
    ASSERT_TRUE(kubectl({"delete", "pvc", "--all"}, "", 180s).ok());

    std::ofstream(file()) << original;
    const auto printed = plugin({"restore", "shop", "-f", file(), "--name", "shop"});
    ASSERT_TRUE(printed.ok()) << printed.err;
    apply(printed.out);
    EXPECT_THAT(follow(printed.out, "select number from written"), HasSubstr("4711"));
    EXPECT_EQ(field("scalableapp", "shop", "/status/bucket/restored/files"), "5000");
    apply(original);
    ASSERT_TRUE(becomesReady("shop", 300s));
    EXPECT_TRUE(eventually(120s, "the bucket has every file", [&] {
        return onObject("shop", "print(len(os.listdir(path)))").out == "5000\n";
    }));
}

class LostCluster : public WithBucket<BucketBackup> {
  protected:
    void syncFromGit(bool startsEmpty = false) const {
        const auto synced = kubectl(
            {"apply", "--server-side", "--force-conflicts", "--field-manager=gitops", "-f", "-"},
            kBucketSecrets + ("---\n" + files_.at("shop.yaml")));
        ASSERT_TRUE(synced.ok()) << synced.err;
        ASSERT_TRUE(startsEmpty || becomesReady("shop", 400s));
        ASSERT_TRUE(eventually(400s, "there is a backup",
                               [&] { return conditionIs("shop", "BackupReady", "True"); }));
    }

    static std::vector<std::string> commandsOfTheManual() {
        std::ifstream page(E2E_EXAMPLES "/../docs/disaster-recovery.md");
        std::vector<std::string> out;
        bool inSection = false;
        for (std::string line; std::getline(page, line);) {
            if (line.starts_with("## ")) {
                inSection = line.starts_with("## A lost cluster");
            } else if (inSection && line.starts_with("kubectl ")) {
                out.push_back(line.substr(line.find(' ')));
            }
        }
        return out;
    }

    void enter(const std::string& command, const std::string& uid) {
        std::vector<std::string> arguments;
        std::string input;
        std::string output = "terminal";
        std::istringstream line(command);
        for (std::string word; line >> word;) {
            if (word.starts_with('>')) {
                output = word.substr(1);
            } else if (files_.contains(word)) {
                input = files_.at(word);
                arguments.emplace_back("-");
            } else {
                arguments.push_back(word == "UID" ? uid : word);
            }
        }
        const auto result = arguments.front() == "scalableapp"
                                ? plugin({arguments.begin() + 1, arguments.end()}, 400s)
                                : kubectl(arguments, input, 400s);
        ASSERT_TRUE(result.ok()) << command << "\n" << result.err;
        files_[output] += result.out;
    }

    std::map<std::string, std::string> files_;
};

// A deleted namespace stands for the lost cluster, and server-side apply for GitOps.
TEST_F(LostCluster, TheManualBringsBackRowsAndFilesUnderTheOriginalName) {
    if (!havePower()) {
        GTEST_SKIP() << "the S3 server's image needs the local cluster";
    }
    const auto commands = commandsOfTheManual();
    ASSERT_FALSE(commands.empty());
    ASSERT_NO_FATAL_FAILURE(startStore());
    files_["shop.yaml"] =
        withDatabase(
            "resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 512Mi}}, "
            "replicas: 0, backup: {" +
            inBucket() + "}") +
        "  bucket: {storage: {sizeGiB: 1}}\n";
    ASSERT_NO_FATAL_FAILURE(syncFromGit());
    ASSERT_TRUE(onObject("shop", "print('pixels', file=open(path, 'w'), flush=True)").ok());
    ask(primary(), "create table written as select 4711 as number");
    ASSERT_TRUE(plugin({"backup", "now", "shop"}, 240s).ok());
    const std::string lost = field("scalableapp", "shop", "/metadata/uid");
    ASSERT_TRUE(cluster({"delete", "namespace", ns()}, "", 300s).ok());
    ASSERT_TRUE(cluster({"create", "namespace", ns()}).ok());

    ASSERT_NO_FATAL_FAILURE(syncFromGit(true));
    ASSERT_TRUE(eventually(180s, "the first release waits for a decision", [&] {
        return base::textAt(condition("shop", "Stalled"), "/reason") == "EarlierRepository";
    }));
    EXPECT_TRUE(list("pods", "scalableapp.dev/tier=web").empty());
    EXPECT_EQ(ask(primary(), "select to_regclass('written') is null"), "t\n");
    const auto checked = plugin({"check", "shop"});
    EXPECT_FALSE(checked.ok());
    EXPECT_THAT(checked.out, HasSubstr("--repository " + lost));
    const auto unchosen = plugin({"restore", "shop"});
    EXPECT_FALSE(unchosen.ok());
    EXPECT_THAT(unchosen.err, HasSubstr(lost));

    for (const auto& command : commands) {
        ASSERT_NO_FATAL_FAILURE(enter(command, lost));
    }
    EXPECT_THAT(files_["terminal"], testing::ContainsRegex(lost + " +20[^ ]+Z .* earlier"));
    ASSERT_NO_FATAL_FAILURE(syncFromGit());
    // Removing `restore` replaces the pods once more.
    EXPECT_TRUE(eventually(240s, "the rows and files are back, and `check` passes", [&] {
        return plugin({"psql", "shop", "--", "-Atc", "select number from written"}).out ==
                   "4711\n" &&
               onObject("shop", "print(open(path).read(), end='')").out == "pixels\n" &&
               plugin({"check", "shop"}).ok();
    }));
    EXPECT_THAT(plugin({"check", "shop"}).out, testing::Not(HasSubstr("EarlierRepository")));
    EXPECT_FALSE(list("pods", "scalableapp.dev/tier=web").empty());
}

}  // namespace
