// Product pictures. The browser uploads the file straight to the bucket, and a worker makes the
// thumbnail. Visitors only get thumbnails, never the bytes that were uploaded.
//
//   shop::Pictures pictures(database, options.stores);
//   pictures.beginUpload(request);      // bytes=2048: a key, and a link to PUT the file to
//   pictures.add(request);              // product=3&key=KEY: queues it
//   pictures.makeThumbnail(key);        // in a worker; a second time changes nothing
//
// Thread safety: any thread.
#pragma once

#include <mutex>
#include <string>

#include "shop/database.h"
#include "shop/options.h"
#include "shop/routes.h"
#include "shop/stores/bucket.h"

namespace shop {

inline constexpr const char* kPictureQueue = "pictures";
inline constexpr int kLargestPicture = 8 * 1024 * 1024;

class Pictures {
  public:
    // Done includes a file that was refused. Lost: a store does not answer, so try again.
    enum class Outcome { Done, NoSuchPicture, Lost };

    Pictures(Database& database, const Stores& stores)
        : database_(database), bucket_(stores.bucket), queue_(stores.queue) {}

    Response beginUpload(const Request& request) const;
    Response add(const Request& request);
    // The newest thumbnail of each product or, with ?key=KEY, the state of one upload.
    Response list(const Request& request);
    Outcome makeThumbnail(const std::string& key);

  private:
    Response state(const std::string& key);
    bool passOn(const std::string& key, const std::string& request);

    Database& database_;
    const Bucket bucket_;
    const std::string queue_;
    std::mutex decoding_;  // one picture in memory at a time
};

}  // namespace shop
