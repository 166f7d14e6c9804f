import type { Glossary } from '../terms.ts'

export const cloudTerms: Glossary = {
  'load balancer': 'A server that receives all requests and distributes them among the web servers.',
  'web server':
    'A server in the first tier. It stores no data of its own, so any web server can handle any request.',
  shard: 'A subset of the data, selected by key and stored on a few replicas.',
  cache: 'A fast store of recently used values. Its contents may be out of date.',
  'cache miss|miss|misses':
    'A request for a key that is not in the cache. It must be answered by the slower store behind the cache.',
  'fan-out':
    'The number of servers that one request queries in parallel. The request must wait for the slowest reply.',
  'tail latency': 'The response time of the slowest few requests, such as the 99th percentile.',
  'hedged request|hedge|hedged|hedging':
    'A duplicate request sent to a second replica after a short wait. The first reply is used.',
  'hot key': 'A key so popular that its shard is overloaded while other shards are idle.',
}
