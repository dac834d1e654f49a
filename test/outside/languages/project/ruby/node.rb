# A broadcast node. Its argument selects a variant: no-retry or panic.
require 'json'
require 'set'

class Node
  def initialize
    @lock = Mutex.new
    @seen = Set.new
    @unconfirmed = {}
    @last_id = 0
  end

  def run
    Thread.new { loop { resend } } unless ARGV.include?('no-retry')
    $stdin.each_line do |line|
      message = JSON.parse(line, symbolize_names: true)
      handler = Thread.new { @lock.synchronize { handle(message) } }
      handler.join unless @id
    end
  end

  private

  def post(dest, body)
    puts JSON.generate(src: @id, dest: dest, body: body)
  end

  def resend
    sleep 0.5
    @lock.synchronize { @unconfirmed.each_value { |message| post(*message) } }
  end

  def forward(peer, value)
    @last_id += 1
    post(*@unconfirmed[@last_id] = [peer, { type: 'gossip', msg_id: @last_id, message: value }])
  end

  def read_values
    raise 'the values are gone' if ARGV.include?('panic')

    @seen.to_a
  end

  def handle(message)
    body = message[:body]
    return @unconfirmed.delete(body[:in_reply_to]) if body[:in_reply_to]

    reply = { type: "#{body[:type]}_ok", in_reply_to: body[:msg_id] }
    @seen << body[:message] if body[:message]
    case body[:type]
    when 'init' then @id, @nodes = body.values_at(:node_id, :node_ids)
    when 'broadcast' then (@nodes - [@id]).each { |peer| forward(peer, body[:message]) }
    when 'read' then reply[:messages] = read_values
    end
    post(message[:src], reply)
  end
end

$stdout.sync = true
Thread.abort_on_exception = true
Node.new.run
