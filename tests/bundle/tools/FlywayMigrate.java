import org.flywaydb.core.Flyway;

/** FlywayMigrate FOLDER: migrates the database of DATABASE_URL. */
public class FlywayMigrate {
    public static void main(String[] arguments) {
        var url = java.net.URI.create(System.getenv("DATABASE_URL"));
        var login = url.getUserInfo().split(":");
        Flyway.configure()
            .dataSource("jdbc:postgresql://" + url.getHost() + url.getPath(), login[0], login[1])
            .locations("filesystem:" + arguments[0])
            .load()
            .migrate();
    }
}
