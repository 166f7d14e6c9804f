import type { Glossary } from './terms.ts'

export const cloudGlossaryTerms: Glossary = {
  'load balancer': 'A server that receives all requests and distributes them among the web servers.',
  'web server': 'A server in the first tier. It stores no data of its own, so any web server can handle any request.',
  shard: 'One part of the data, stored on a few replicas. The key of an item decides which shard holds it.',
  cache: 'A fast store of recently used values. Its contents may be out of date.',
  'cache miss|miss|misses':
    'A request for a key that is not in the cache. The value must then be read from slower storage, such as a database.',
  'fan-out': 'The number of servers that one request queries in parallel. The request must wait for the slowest reply.',
  'tail latency': 'The response time of the slowest few requests, such as the 99th percentile.',
  'hedged request|hedge|hedged|hedging':
    'If a replica is slow to reply, the same request is also sent to a second replica. The reply that arrives first is used.',
  'hot key': 'A key so popular that its shard is overloaded while other shards are idle.',
  'utility computing': 'Renting computing resources and paying only for the amount that you use, as with electricity.',
  elasticity: 'The ability to add machines quickly when the load rises, and to release them when it falls.',
  hypervisor: 'Software that runs several virtual machines on one physical machine and isolates them from each other.',
  'IaaS|infrastructure as a service':
    'Infrastructure as a service: you rent virtual machines, and you manage the operating system and applications on them. Amazon EC2 is an example.',
  'PaaS|platform as a service':
    'Platform as a service: you write the application, and the provider manages everything that is needed to run it. Google App Engine is an example.',
  'SaaS|software as a service':
    'Software as a service: you use a complete application that the provider runs for you. Gmail is an example.',
  'scale out|scaling out|horizontal scaling':
    'Adding capacity by using more machines. Scaling up instead replaces a machine with a more powerful one.',
  virtualization:
    'Running several virtual machines, each with its own operating system, on one physical machine. A hypervisor divides the hardware among them.',
}
