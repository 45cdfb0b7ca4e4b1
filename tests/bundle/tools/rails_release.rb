# rails_release.rb serve|migrate FOLDER: an application on Active Record.
require "active_record"

ActiveRecord::Base.establish_connection(ENV.fetch("DATABASE_URL"))
class User < ActiveRecord::Base; end

if ARGV[0] == "migrate"
  ActiveRecord::MigrationContext.new(ARGV[1]).migrate
else
  User.create!(name: "a", email: "a@example.org")
  User.find_by!(email: "a@example.org").update!(name: "b")
end
