// The shop's front page and its static files, such as /static/shop.css. The build embeds them in
// the program from the folder page/.
#pragma once

#include <string>
#include <vector>

#include "shop/routes.h"

namespace shop {

// Returns the front page. `bucketOrigin` is the origin for picture uploads and downloads, if any.
Response page(const std::string& bucketOrigin = "");
std::vector<Route> pageFiles();

}  // namespace shop
