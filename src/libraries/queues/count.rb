# Each job passes through Sidekiq's scheduler: see CountingPrograms. Usage: count.rb URL NAME
require 'logger'
require 'sidekiq'
require 'sidekiq/scheduled'

url, name = ARGV
Redis.silence_deprecations = true
Sidekiq.logger = Logger.new($stderr, level: :warn)
Sidekiq.redis = { url: url, network_timeout: 60 }

def report(what, value) = $stdout.syswrite("#{what} #{value}\n")

def repeat
  loop do
    begin
      yield
    rescue Redis::BaseError => e
      report('error', e.inspect)
    end
    sleep 0.2
  end
end

subscribed = Queue.new
Thread.new do
  repeat do
    Redis.new(url: url, timeout: 60).subscribe(name) do |on|
      on.subscribe { subscribed.close }
      on.message { |_, message| report('heard', message) }
    end
  end
end
subscribed.pop

scheduler = Sidekiq::Scheduled::Enq.new
repeat do
  Sidekiq.redis do |store|
    number = store.incr(name)
    report('counted', number)
    store.zadd("#{name}:schedule", 0, JSON.generate(class: 'Job', queue: name, args: [number]))
    scheduler.enqueue_jobs(["#{name}:schedule"])
    report('took', JSON.parse(store.rpop("queue:#{name}") || '{}').dig('args', 0))
    store.publish(name, number)
  end
end
