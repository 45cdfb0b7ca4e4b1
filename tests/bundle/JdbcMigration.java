import java.sql.Connection;
import java.sql.DriverManager;

/** JdbcMigration URL: migrates on one connection, and reads and writes its own log with prepared statements. */
public class JdbcMigration {
    public static void main(String[] arguments) throws Exception {
        try (Connection database = DriverManager.getConnection(arguments[0])) {
            database.createStatement().execute("CREATE TABLE steps (number int)");
            var note = database.prepareStatement("INSERT INTO steps VALUES (?)");
            var done = database.prepareStatement("SELECT * FROM steps");
            var orders = database.prepareStatement("SELECT n FROM orders");
            for (int step = 0; step < 60; step++) {
                if (step == 12) {
                    database.createStatement().execute("ALTER TABLE orders ALTER n TYPE bigint");
                } else if (step > 20 && step < 35) {
                    orders.execute();
                } else if (step == 35) {
                    database.createStatement().execute("ALTER TABLE orders ALTER n TYPE numeric");
                }
                note.setInt(1, step);
                note.execute();
                done.execute();
                Thread.sleep(200);
            }
        }
    }
}
