// What plans of a cluster with many pods do most, optimised in the way of support/instantiated.cpp:
// looking up labels, making strings, and comparing objects.
#include <string>

#include "base/json.h"

using base::Json;

template Json::const_iterator Json::find(const char* const&) const;
template Json::const_iterator Json::find(const char*&) const;
template Json::const_iterator Json::find(const std::string&) const;
template Json::const_iterator Json::begin() const noexcept;
template Json::const_iterator Json::end() const noexcept;
template Json::const_iterator Json::cbegin() const noexcept;
template Json::const_iterator Json::cend() const noexcept;
template Json::object_t::iterator Json::object_t::find(const char* const&);
template Json::object_t::iterator Json::object_t::find(const std::string&);
template Json::object_t::const_iterator Json::object_t::find(const std::string&) const;
template class nlohmann::detail::iter_impl<const Json>;

template Json::basic_json(std::string&&);
template Json::basic_json(const std::string&);
template Json::json_value::json_value(Json::value_t);
template Json::json_value::json_value(const Json::string_t&);
template Json::json_value::json_value(Json::string_t&&);
template void nlohmann::detail::from_json(const Json&, Json::string_t&);

template bool Json::operator==(const Json&) const noexcept;
