# For bench.mjs: prints Sidekiq's jobs a second, and the processor time of the busiest server for
# one job. The first jobs do not count.
# ruby bench.rb PORT SECONDS CONCURRENCY FIRST-JOBS PID...
require 'etc'
require 'json'
require 'logger'
require 'sidekiq'
require 'sidekiq/launcher'

port, seconds, concurrency, first_jobs, *pids = ARGV.map(&:to_i)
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

# User and system time of a process: fields 14 and 15 in proc(5), where the name is field 2.
def cpu_micros(pid)
  ticks = File.read("/proc/#{pid}/stat").split(') ').last.split[11, 2].sum(&:to_i)
  1e6 * ticks / Etc.sysconf(Etc::SC_CLK_TCK)
end

Sidekiq.redis { |redis| redis.del('queue:default') }
Sidekiq::Client.push_bulk('class' => Job, 'args' => [[]] * (4 * concurrency))
Sidekiq::Launcher.new(Sidekiq.options.merge(queues: ['default'], concurrency: concurrency)).run
first_jobs.times { DONE.pop }
start, before, cpu = now, DONE.size, pids.map { |pid| cpu_micros(pid) }
sleep seconds
jobs = DONE.size - before
busiest = pids.zip(cpu).map { |pid, earlier| cpu_micros(pid) - earlier }.max
puts JSON.generate(rate: jobs / (now - start), micros: busiest / jobs)
$stdout.flush
exit!(0)
