#include "plan/database/default_image.h"

#include <algorithm>

#include "plan/common/image_tag.h"
#include "plan/database/observed.h"
#include "plan/database/pods.h"
#include "plan/stateful/data_image.h"

namespace plan {
namespace {

// The tags 17.12, 17-3.5, pg17 and 2.17.0-pg17 all mean 17. 0: not known.
int64_t majorOfImage(const std::string& image) {
    constexpr int64_t kOldest = 10;
    constexpr int64_t kNewest = 99;
    const auto tag = imageTagOf(image);
    const size_t marked = ("-" + tag.text).find("-pg");
    auto version = marked == std::string::npos ? Version() : versionIn(tag.text.substr(marked + 2));
    if (version.empty()) {
        version = tag.version;
    }
    return !version.empty() && version[0] >= kOldest && version[0] <= kNewest ? version[0] : 0;
}

// Empty: the tag names none.
std::string systemOfImage(const std::string& image) {
    const auto tag = imageTagOf(image).text;
    for (const std::string_view name :
         {"alpine", "bullseye", "bookworm", "trixie", "forky", "duke"}) {
        if (const size_t at = tag.find(name); at != std::string::npos) {
            return tag.substr(at, tag.find('-', at) - at);
        }
    }
    return "";
}

// C.UTF-8 sorts the same in every C library from Debian 12 on.
bool maySortByLibrary(const DatabaseCluster& cluster, bool withOldLibrary) {
    const auto* primary = cluster.primary();
    if (primary == nullptr || !primary->tags.collation) {
        return true;
    }
    return std::ranges::any_of(primary->tags.collation->uses, [&](const std::string& use) {
        return use == "libc" || use == "icu" || (withOldLibrary && use == "C.UTF-8");
    });
}

std::string stepToMajor(const Cluster& db, int64_t data, int64_t major) {
    const auto stay = "set `database.image` to an image of PostgreSQL " + std::to_string(data);
    if (major == db.remembered.database.keptMajorVersion) {
        return "to go back to the data from before the upgrade, set `database.upgradeTo` to " +
               std::to_string(major) + "; to delete that data, " + stay;
    }
    if (major < data) {
        return "PostgreSQL cannot be downgraded, so " + stay;
    }
    return "to upgrade, set `database.upgradeTo` to " + std::to_string(major) +
           (db.spec.backup ? "" : " and add `database.backup`") + "; to stay, " + stay;
}

// 0: not known.
int64_t reportedMajor(const Cluster& db, const DatabaseCluster& cluster) {
    const auto* primary = cluster.primary();
    const int64_t remembered = db.remembered.database.majorVersion;
    return primary == nullptr ? remembered : primary->tags.major.value_or(remembered);
}

std::string stepToPostgres(const Cluster& db, const Observed& observed,
                           const std::string& dataImage, const std::string& image) {
    const auto cluster = databaseCluster(db, observed);
    const int64_t tagged = majorOfImage(dataImage);
    const int64_t reported = reportedMajor(db, cluster);
    const int64_t data = reported > 0 ? reported : tagged;
    // Some repositories have other numbers in their tags, such as a date.
    const auto program = imageTagOf(image).program;
    const bool tagsAreVersions =
        program == "postgres" || program != imageTagOf(dataImage).program || tagged == data;
    const int64_t major = tagsAreVersions ? majorOfImage(image) : 0;
    if (data > 0 && major > 0 && major != data && major != db.spec.upgradeTo) {
        return stepToMajor(db, data, major);
    }
    if (postgresUser(dataImage) != postgresUser(image)) {
        return "the data belongs to another user ID, so set `database.image` to an image like the "
               "present one";
    }
    // A major upgrade rebuilds the affected indexes itself. Neither it nor a rollout that has begun
    // must turn back while no primary reports its collations.
    if (db.spec.reindexes || (major == db.spec.upgradeTo && major != tagged) ||
        image == templateImageOf(observed, db.tier())) {
        return "";
    }
    const auto before = systemOfImage(dataImage);
    const auto after = systemOfImage(image);
    if (before != after && maySortByLibrary(cluster, before == "bullseye" || after == "bullseye")) {
        return "another operating system may sort text differently, so set "
               "`database.collationChange: Reindex`, or set `database.image` to an image of the "
               "present system";
    }
    return "";
}

}  // namespace

std::optional<KeptImage> keptPostgresImage(const Cluster& db, const Observed& observed) {
    const auto stepTo = [&](const std::string& dataImage, const std::string& image) {
        return stepToPostgres(db, observed, dataImage, image);
    };
    const auto& known = db.remembered.database;
    return imageToKeep(observed, db.tier(), db.spec.image, stepTo,
                       known.timeline > 0 || known.majorVersion > 0);
}

}  // namespace plan
