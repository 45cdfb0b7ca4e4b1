# If requests that wait for the database or Redis took all of Puma's 16 threads, every pod would fail its health check.
class SpareThreads
  def initialize(app)
    @app = app
    @places = Concurrent::Semaphore.new(14)
  end

  def call(env)
    return @app.call(env) if env["PATH_INFO"] == "/up"

    @places.try_acquire { @app.call(env) } || [503, { "content-type" => "text/plain", "retry-after" => "1" }, ["busy\n"]]
  end
end

Rails.application.config.middleware.insert_before 0, SpareThreads
