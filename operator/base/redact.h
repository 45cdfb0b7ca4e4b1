// Masks passwords in text from other programs, which often print a connection URL when they fail.
//
//   base::withoutPasswords("cannot reach postgres://shop:secret@db/shop")
//       // "cannot reach postgres://shop:***@db/shop"
//
// It masks the password of a URL, and the value after `password=` or `passwd=` in any letter case.
#pragma once

#include <string>
#include <string_view>

namespace base {

std::string withoutPasswords(std::string_view text);

// Whether the name of a variable or an option suggests that its value is a secret.
bool suggestsSecret(std::string_view name);

// Whether a word of free text suggests a secret. It is stricter than suggestsSecret(): words such
// as `KeyError` and `passed` do not match.
bool suggestsSecretInText(std::string_view word);

}  // namespace base
