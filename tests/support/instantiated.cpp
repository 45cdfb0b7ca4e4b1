// What the tests do most, optimised although everything around it is not: text, and JSON trees. The
// linker keeps the first of many copies of a template's function, and this object is the first
// (sa_test). Simulated runs take half of the time.
#include "base/json.h"

using base::Json;

template class std::basic_string<char>;
template class std::vector<std::string>;
template class std::vector<Json>;
template class std::vector<std::pair<std::string, Json>>;
template struct base::OrderedMap<std::string, Json, std::less<>,
                                 std::allocator<std::pair<const std::string, Json>>>;
template class nlohmann::detail::serializer<Json>;

// Not the whole class: most of it is formats that nobody uses, and twice the time to compile.
template Json::basic_json(const Json&);
template Json::basic_json(Json&&) noexcept;
template Json::basic_json(Json::initializer_list_t, bool, Json::value_t);
template Json::~basic_json() noexcept;
template Json& Json::operator=(Json) noexcept;
template void Json::json_value::destroy(Json::value_t);
template void Json::assert_invariant(bool) const noexcept;
template Json& Json::operator[](std::string);
template const Json& Json::operator[](const std::string&) const;
template Json& Json::operator[](size_t);
template const Json& Json::operator[](size_t) const;
template std::string Json::dump(int, char, bool, Json::error_handler_t) const;
template Json::iterator Json::begin() noexcept;
template Json::iterator Json::end() noexcept;
template Json::const_iterator Json::begin() const noexcept;
template Json::const_iterator Json::end() const noexcept;
template void Json::push_back(const Json&);
template void Json::push_back(Json&&);
template size_t Json::size() const noexcept;
template bool Json::empty() const noexcept;

// Plans of a cluster with many pods look up labels, make strings and compare objects.
template Json::const_iterator Json::find(const char* const&) const;
template Json::const_iterator Json::find(const char*&) const;
template Json::const_iterator Json::find(const std::string&) const;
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
