# Active Record: see ../pooler_drivers_test.py.
require "active_record"

CONNECTIONS = 8
ActiveRecord::Base.establish_connection(url: ENV.fetch("DATABASE_URL"), pool: CONNECTIONS)
class Note < ActiveRecord::Base; end

def outcome(id)
  right = id.even? ? Note.find(id).id == id : Note.delete(id) == 1
  right ? "ok" : "wrong"
rescue ActiveRecord::ActiveRecordError => error
  error.message.tr("\n", " ")
end

workers = Array.new(CONNECTIONS) do |first|
  Thread.new { (first...Integer(ENV.fetch("ROWS"))).step(CONNECTIONS).map { |id| outcome(id) } }
end
puts workers.flat_map(&:value)
