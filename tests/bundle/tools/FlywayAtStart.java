import java.sql.Connection;
import org.flywaydb.core.Flyway;
import org.postgresql.ds.PGSimpleDataSource;

/** FlywayAtStart URL FOLDER: a program that migrates as it starts, as Spring Boot does, and keeps a connection from before. */
public class FlywayAtStart {
    public static void main(String[] arguments) throws Exception {
        var source = new PGSimpleDataSource();
        source.setURL(arguments[0]);
        try (Connection own = source.getConnection()) {
            for (int use = 0; use < 6; use++) {
                try (var statement = own.prepareStatement("SELECT now()")) {
                    statement.execute();
                }
            }
            Flyway.configure().dataSource(source).baselineOnMigrate(true).locations("filesystem:" + arguments[1]).load().migrate();
            own.createStatement().execute("SELECT n FROM orders");
        }
    }
}
