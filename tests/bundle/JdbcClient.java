import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** JdbcClient URL: a pool of ten connections with the driver's defaults. For each line "NUMBER auto|transaction" of its input it runs a
 * query on that connection, and prints "ok" or the error. */
public class JdbcClient {
    public static void main(String[] arguments) throws Exception {
        var pool = new Connection[10];
        var input = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = input.readLine()) != null;) {
            int number = Integer.parseInt(line.split(" ")[0]);
            // As HikariCP does when it lends a connection that has been idle for half a second.
            if (pool[number] == null || !pool[number].isValid(2)) {
                pool[number] = DriverManager.getConnection(arguments[0]);
            }
            System.out.println(query(pool[number], line.endsWith("auto")));
        }
    }

    static String query(Connection connection, boolean commitsItself) {
        try (PreparedStatement statement = connection.prepareStatement("SELECT * FROM orders WHERE n > ?")) {
            connection.setAutoCommit(commitsItself);
            statement.setInt(1, 0);
            try (var rows = statement.executeQuery()) {
                if (!rows.next() || rows.getInt("n") != 7) {
                    return "a wrong row";
                }
            } finally {
                if (!commitsItself) {
                    connection.rollback();
                }
            }
            return "ok";
        } catch (SQLException | RuntimeException error) {
            return error.toString().replace('\n', ' ');
        }
    }
}
