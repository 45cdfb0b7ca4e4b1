import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** The JDBC driver: see ../pooler_drivers_test.py. */
public class Client {
    static final int CONNECTIONS = 8;
    static final int ROWS = Integer.parseInt(System.getenv("ROWS"));
    static final String[] STATEMENTS = {"SELECT id FROM notes WHERE id = ?", "DELETE FROM notes WHERE id = ? RETURNING id"};

    public static void main(String[] arguments) throws SQLException {
        var url = System.getenv("DATABASE_URL");
        var login = URI.create(url).getUserInfo().split(":");
        for (int number = 0; number < CONNECTIONS; number++) {
            var connection = DriverManager.getConnection("jdbc:postgresql://" + url.split("@")[1], login[0], login[1]);
            int first = number;
            new Thread(() -> {
                for (int id = first; id < ROWS; id += CONNECTIONS) {
                    System.out.println(outcome(connection, id));
                }
            }).start();
        }
    }

    static String outcome(Connection connection, int id) {
        try (var statement = connection.prepareStatement(STATEMENTS[id % 2])) {
            statement.setInt(1, id);
            try (var rows = statement.executeQuery()) {
                return rows.next() && rows.getInt(1) == id ? "ok" : "wrong";
            }
        } catch (SQLException error) {
            return error.toString().replace('\n', ' ');
        }
    }
}
