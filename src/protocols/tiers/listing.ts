import type { PseudocodeProcedure } from '../../engine/run/protocol.ts'
import { definePseudocodeProcedure } from '../definePseudocodeProcedure.ts'
import type { WebTiersConfig } from './config.ts'

export const createWebTiersPseudocode = ({ hedge_ms, replicas, updates }: WebTiersConfig): PseudocodeProcedure[] => [
  definePseudocodeProcedure('answer', 'web.request(key)', {
    ask: 'send get(key) to each of k shards',
    wait: 'wait for all k parts',
    ...(hedge_ms > 0 && replicas > 1 && { hedge: `  after ${hedge_ms} ms: send hedged request` }),
    retry: '  on timeout: try the next replica',
    index: '  no replica left: index.find(key)',
    reply: 'assemble the page and reply',
  }),
  definePseudocodeProcedure('update', 'web.update(key)', {
    write: 'v = db.write(key)',
    put: 'send put(key, v) to every replica',
    ...(updates === 'wait' && { wait: 'wait for all acknowledgments' }),
    reply: 'reply ok',
  }),
  definePseudocodeProcedure('ask', 'replica.get(key)', {
    if: 'if key is not in the cache',
    find: '  v = index.find(key)',
    keep: '  store(key, v)',
    return: 'return this shard’s part of the page',
  }),
  definePseudocodeProcedure('put', 'replica.put(key, v)', { keep: 'store(key, v)', return: 'return ack' }),
  definePseudocodeProcedure('keep', 'replica.store(key, v)', {
    if: 'if cache[key] is newer: return',
    store: 'cache[key] = v',
    evict: 'when full: evict least recently used',
  }),
  definePseudocodeProcedure('find', 'index.find(key)', {
    line: 'wait in the queue (drop when full)',
    place: 'row = db.read(location of key)',
    return: 'return row',
  }),
  definePseudocodeProcedure('db', 'database', {
    read: 'read: fetch the row from disk',
    write: 'write: append a new version',
    scan: 'scan: return all rows',
  }),
  definePseudocodeProcedure('rebuild', 'jobs.rebuild()', {
    scan: 'rows = db.scan()',
    work: 'record the location of each row',
    publish: 'replace the index',
  }),
  definePseudocodeProcedure('user', 'user', {
    send: 'send a request to the load balancer',
    wait: 'wait for the reply',
  }),
  definePseudocodeProcedure('balance', 'load balancer', {
    pass: 'forward to the next web server',
    back: 'forward the reply to the user',
  }),
]
