# Adds jobs of Sidekiq and runs them, as JobProgram.java describes:
# ruby jobs.rb sidekiq WORKERS SENTINEL_PORT...
require 'logger'
require 'sidekiq'
require 'sidekiq/launcher'

_, workers, *ports = ARGV.map(&:to_i)
PAUSE = Mutex.new
$stdout.sync = true
Redis.silence_deprecations = true
Sidekiq.redis = {
  url: 'redis://synod/0',
  sentinels: ports.map { |port| { host: '127.0.0.1', port: port } },
  size: workers + 5,
  network_timeout: 15
}
Sidekiq.logger.level = Logger::ERROR

class Job
  include Sidekiq::Worker

  def perform(number)
    PAUSE.synchronize { $stdout.write("ran #{number}\n") }
  end
end

Sidekiq::Launcher.new(Sidekiq.options.merge(queues: ['default'], concurrency: workers)).run
$stdin.each_line do |line|
  case line.split
  in ['pause'] then PAUSE.lock
  in ['resume'] then PAUSE.unlock
  in ['add', from, to]
    Job.perform_bulk((from.to_i...to.to_i).map { |number| [number] })
    $stdout.write("added #{to}\n")
  end
end
exit!(0)
