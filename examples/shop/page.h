// The page that people see, and the files that it needs. They are part of the program: the folder
// page/ has them, and the build puts them in.
//
//   shop::Response front = shop::page();
//   for (shop::Route& file : shop::pageFiles()) { ... }     // /static/shop.css and others
//
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "shop/routes.h"

namespace shop {

// `bucketOrigin`: where pictures come from and go to, if there is a bucket.
Response page(const std::string& bucketOrigin = "");
std::vector<Route> pageFiles();

}  // namespace shop
