// Removes the values from an SQL statement, so that it is safe to show.
//
//   load::withoutConstants("SELECT * FROM users WHERE mail = 'a@b.c'");   // "... WHERE mail = ?"
//   load::withoutConstants("ALTER ROLE app PASSWORD 'secret'");           // "ALTER ROLE ..."
#pragma once

#include <string>
#include <string_view>

namespace cli::load {

// Returns one short line without strings, numbers and comments. A statement that is not a query
// keeps only its leading keywords and table name, because its values may be bare words. The input
// may be truncated anywhere.
std::string withoutConstants(std::string_view sql);

}  // namespace cli::load
