// The migration of the everyday page's application. It runs the SQL file that its image has.
#include <libpq-fe.h>

#include <cstdlib>
#include <fstream>
#include <iostream>
#include <string>

int main() {
    std::string sql;
    std::getline(std::ifstream(MIGRATION_FILE), sql);
    if (std::getenv("VERBOSE") != nullptr) {
        std::cout << sql << '\n';
    }
    PGconn* connection = PQconnectdb(std::getenv("DATABASE_URL"));
    PGresult* result = PQexec(connection, sql.c_str());
    const bool done = PQresultStatus(result) == PGRES_COMMAND_OK;
    std::cout << (done ? "migration applied\n" : PQerrorMessage(connection));
    PQclear(result);
    PQfinish(connection);
    return done ? 0 : 1;
}
