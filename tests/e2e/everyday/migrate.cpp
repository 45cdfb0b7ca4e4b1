// The migration of the everyday page's application. It runs the SQL file that its image has.
#include <libpq-fe.h>
#include <netinet/in.h>
#include <netinet/tcp.h>

#include <cstdlib>
#include <fstream>
#include <iostream>
#include <string>

int main() {
    std::string sql;
    std::getline(std::ifstream(MIGRATION_FILE), sql);
    PGconn* connection = PQconnectdb(std::getenv("DATABASE_URL"));
    if (std::getenv("VERBOSE") != nullptr) {
        int timeout = 0;
        socklen_t size = sizeof timeout;
        getsockopt(PQsocket(connection), IPPROTO_TCP, TCP_USER_TIMEOUT, &timeout, &size);
        std::cout << sql << "\nTCP_USER_TIMEOUT " << timeout << '\n';
    }
    PGresult* result = PQexec(connection, sql.c_str());
    const bool done = PQresultStatus(result) == PGRES_COMMAND_OK;
    std::cout << (done ? "migration applied\n" : PQerrorMessage(connection));
    PQclear(result);
    PQfinish(connection);
    return done ? 0 : 1;
}
