// Texts of others, without the passwords in them: a program that fails prints the URL it used.
//
//   base::withoutPasswords("cannot reach postgres://shop:geheim@db/shop")
//       // "cannot reach postgres://shop:***@db/shop"
//
// What it knows: the password of a URL, and the value after `password=` and `passwd=` in any letter
// case. A text without them comes back as it is.
#pragma once

#include <string>
#include <string_view>

namespace base {

std::string withoutPasswords(std::string_view text);

// Whether the name of a variable or an option suggests that its value is a secret.
bool suggestsSecret(std::string_view name);

// The same for a word in a sentence, where `KeyError` and `passed` are no such names.
bool suggestsSecretInText(std::string_view word);

}  // namespace base
