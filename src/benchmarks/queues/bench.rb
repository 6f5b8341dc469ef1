# Prints jobs a second of Sidekiq and the number of all its jobs, for bench.mjs:
# ruby bench.rb PORT SECONDS CONCURRENCY
require 'json'
require 'logger'
require 'sidekiq'
require 'sidekiq/launcher'

port, seconds, concurrency = ARGV[0], ARGV[1].to_f, ARGV[2].to_i
DONE = Thread::Queue.new
Redis.silence_deprecations = true
Sidekiq.redis = { url: "redis://127.0.0.1:#{port}/0", size: concurrency + 5 }
Sidekiq.logger = Sidekiq::Logger.new($stderr, level: Logger::WARN)

# Each job adds the next one, so the figure includes adding.
class Job
  include Sidekiq::Worker

  def perform
    DONE << Job.perform_async
  end
end

def now = Process.clock_gettime(Process::CLOCK_MONOTONIC)

Sidekiq.redis { |redis| redis.del('queue:default') }
Sidekiq::Client.push_bulk('class' => Job, 'args' => [[]] * (4 * concurrency))
Sidekiq::Launcher.new(Sidekiq.options.merge(queues: ['default'], concurrency: concurrency)).run
(2 * concurrency).times { DONE.pop }
start, before = now, DONE.size
sleep seconds
puts JSON.generate(rate: (DONE.size - before) / (now - start), jobs: 2 * concurrency + DONE.size)
$stdout.flush
exit!(0)
