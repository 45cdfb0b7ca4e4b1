// The text of a statement, made safe to show.
//
//   load::withoutConstants("SELECT * FROM users WHERE mail = 'a@b.c'");   // "... WHERE mail = ?"
//   load::withoutConstants("ALTER ROLE app PASSWORD 'secret'");           // "ALTER ROLE ..."
//
// Thread safety: pure function.
#pragma once

#include <string>
#include <string_view>

namespace cli::load {

// One short line without strings, numbers and comments. Of a statement that is not a query, only
// the leading keywords and the name of a table remain, because there a value may be a bare word.
// The text may be cut off anywhere.
std::string withoutConstants(std::string_view sql);

}  // namespace cli::load
