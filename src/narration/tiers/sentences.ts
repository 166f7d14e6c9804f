import type { Address } from '../../engine/kernel/role.ts'
import type { AwaitedRepliesOfWebRequest, WebTiersFact } from '../../protocols/tiers/facts.ts'
import { INDEX_REBUILD_ms } from '../../protocols/tiers/latencies.ts'
import { formatWebTiersMessage, type WebTiersMessage } from '../../protocols/tiers/messages.ts'
import { DATABASE_NODE, INDEX_NODE } from '../../protocols/tiers/names.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { explanation } from '../explanation.ts'
import {
  changedValueInSentence,
  keyInSentence,
  messageInSentence,
  nodeInSentence,
  say,
  wrongValueInSentence,
} from '../sentence.ts'

const quote = (message: WebTiersMessage) => messageInSentence(formatWebTiersMessage(message))
const webServer = (self: Address) => say`Web server ${nodeInSentence(self)}`
const replica = (self: Address) => say`Replica ${nodeInSentence(self)}`
const INDEX = nodeInSentence(INDEX_NODE)
const DATABASE = say`Database ${nodeInSentence(DATABASE_NODE)}`

function formatMissingReplies({ verb, count, next }: AwaitedRepliesOfWebRequest): string {
  const noun = verb === 'request' ? 'shard' : 'replica'
  if (count > 1) return `${count} ${noun}s`
  return next === DATABASE_NODE ? 'the database' : `${noun} ${next}`
}

export const webTiersSentences: SentencesByFactKind<WebTiersFact> = {
  requestSent: ({ message, key }, self) => ({
    line: 'user.send',
    says: say`User ${nodeInSentence(self)} sends ${quote(message)} to the load balancer, to ${message.kind === 'update' ? 'write a new version of' : 'read'} page ${key}`,
  }),
  responseReceived({ message, missing }, self) {
    const noun = message.kind === 'page' ? 'part' : 'acknowledgment'
    const gaps =
      missing > 0 ? say` (${wrongValueInSentence(`${missing} ${noun}${missing === 1 ? '' : 's'} missing`)})` : ''
    return { line: 'user.wait', says: say`User ${nodeInSentence(self)} receives ${quote(message)}${gaps}` }
  },
  requestBalanced: ({ message, web }, self) => ({
    line: 'balance.pass',
    value: `${web}`,
    says: say`Load balancer ${nodeInSentence(self)} uses the web servers in turn, so it forwards ${quote(message)} to web server ${nodeInSentence(web)}`,
  }),
  responseForwarded: ({ message, user }, self) => ({
    line: 'balance.back',
    says: say`Load balancer ${nodeInSentence(self)} forwards the reply ${quote(message)} to user ${nodeInSentence(user)}`,
  }),

  pageLocated: ({ key, shards }, self) => ({
    says:
      shards.length > 1
        ? say`${webServer(self)} reads the page from ${shards.length} shards in parallel`
        : say`${webServer(self)} finds that page ${key} belongs to shard ${`${shards[0]}`}`,
  }),
  replicasQueried: ({ message, replicas, cause, tries }) => ({
    line: `answer.${cause}`,
    value: `${replicas.length} sent`,
    sends:
      replicas.length > 1
        ? say`sends ${quote(message)} to ${tries > 1 ? 'another' : 'one'} replica of each shard`
        : say`sends ${quote(message)} to replica ${replicas.map(nodeInSentence)}`,
  }),
  indexQueried: ({ key }) => ({
    line: 'answer.index',
    sends: say`sends ${messageInSentence(`find(${key})`)} directly to the index in the second tier`,
  }),
  writeSent: ({ key }, self) => ({
    line: 'update.write',
    says: say`${webServer(self)} starts the update by sending ${messageInSentence(`write(${key})`)} to the database`,
  }),
  updatePropagated: ({ message, replicaCount }, self) => ({
    line: 'update.put',
    value: `${replicaCount} sent`,
    says: say`${webServer(self)} updates the caches`,
    sends: say`sends ${quote(message)} to every replica of the page`,
  }),
  replyCounted: ({ from, missing }, self) => ({
    line: missing.verb === 'request' ? 'answer.wait' : 'update.wait',
    value: `${missing.count} left`,
    says: say`${webServer(self)} receives the reply from ${nodeInSentence(from)} and ${missing.count > 0 ? `is still waiting for ${formatMissingReplies(missing)}` : 'now has all the replies that it needs'}`,
  }),
  replyIgnored: ({ message, from }, self) => ({
    line: message.kind === 'part' || message.kind === 'row' ? 'answer.reply' : 'update.reply',
    says: say`${webServer(self)} ignores ${quote(message)} from ${nodeInSentence(from)}, because it is no longer waiting for this reply`,
  }),
  hedgeDue: ({ after_ms, missing }, self) =>
    explanation`After ${after_ms} ms, web server ${nodeInSentence(self)} is still waiting for ${formatMissingReplies(missing)}, so it makes a hedged request`,
  timedOut: ({ missing }, self) =>
    explanation`${wrongValueInSentence('Timeout')}: web server ${nodeInSentence(self)} is still waiting for ${formatMissingReplies(missing)}`,
  responseSent: ({ message }) => ({
    line: message.kind === 'page' ? 'answer.reply' : 'update.reply',
    sends: say`sends ${quote(message)} back to the user`,
  }),
  webServerRecovered: (_, self) => explanation`${webServer(self)} recovers. Any requests that it was handling are lost`,

  cacheHit: ({ key }, self) => ({
    line: 'ask.if',
    value: 'hit',
    outcome: false,
    says: say`Cache hit: replica ${nodeInSentence(self)} finds ${keyInSentence(key)} in memory`,
  }),
  cacheMiss: ({ key }, self) => ({
    line: 'ask.find',
    says: say`Cache miss: replica ${nodeInSentence(self)} does not have ${keyInSentence(key)}`,
    sends: say`sends ${messageInSentence(`find(${key})`)} to the index in the second tier`,
  }),
  versionCached: ({ key, version, evicted }, self) => ({
    line: evicted === undefined ? 'keep.store' : 'keep.evict',
    says:
      evicted === key
        ? say`${replica(self)} cannot cache ${keyInSentence(key)}, because its cache size is 0`
        : say`${replica(self)} ${changedValueInSentence(`caches version ${version}`)} of ${keyInSentence(key)}${evicted === undefined ? '' : say` and evicts the least recently used entry, ${keyInSentence(evicted)}`}`,
  }),
  olderVersionIgnored: ({ version }, self) => ({
    line: 'keep.if',
    says: say`${replica(self)} does not cache version ${version}, because it already has a newer version`,
  }),
  cacheEmptied: ({ cause }, self) => ({
    says:
      cause === 'crash'
        ? say`${replica(self)} recovers from its crash with ${changedValueInSentence('an empty cache')}`
        : say`${replica(self)} is cleared, so ${changedValueInSentence('its cache is now empty')}`,
  }),
  stalled: (_, self) =>
    explanation`${replica(self)} is busy with other work, so ${changedValueInSentence('its next reply will be slow')}`,
  replicaReplied: ({ message, web, isStalled }) => ({
    line: message.kind === 'part' ? 'ask.return' : 'put.return',
    sends: say`sends ${quote(message)} to web server ${nodeInSentence(web)}${isStalled ? ', but this reply will be slow' : ''}`,
  }),

  lookupQueued: ({ message, position }) => ({
    line: 'find.line',
    says: say`The ${INDEX} adds ${quote(message)} to its queue, at position ${position}`,
  }),
  lookupDropped: ({ message }) => ({
    line: 'find.line',
    says: say`The ${INDEX} ${wrongValueInSentence('drops')} ${quote(message)}, because its queue is full`,
  }),
  rowLocated: ({ key }) => ({
    line: 'find.place',
    says: say`The ${INDEX} looks up where ${keyInSentence(key)} is stored`,
    sends: say`sends ${messageInSentence(`read(${key})`)} to the database`,
  }),
  rowForwarded: ({ message, to, isForWebServer }) => ({
    line: 'find.return',
    says: say`The ${INDEX} forwards ${quote(message)} from the database to ${isForWebServer ? 'web server' : 'replica'} ${nodeInSentence(to)}`,
  }),
  indexSwitched: () => ({
    line: 'rebuild.publish',
    says: say`The ${INDEX} ${changedValueInSentence('switches to its new version')}, which the background job has built`,
  }),
  indexRecovered: () => explanation`The ${INDEX} recovers with an empty queue`,
  rowRead: ({ row, key, seeks }) => ({
    line: 'db.read',
    says: say`${DATABASE} reads ${keyInSentence(key)} from disk${seeks > 1 ? ' with two seeks, because the index is out of date' : ''}`,
    sends: say`returns ${quote(row)} to the index`,
  }),
  rowWritten: ({ key, version, web }) => ({
    line: 'db.write',
    says: say`${DATABASE} ${changedValueInSentence(`writes version ${version}`)} of ${keyInSentence(key)}`,
    sends: say`confirms the write to web server ${nodeInSentence(web)}`,
  }),
  tableSent: ({ to }) => ({
    line: 'db.scan',
    says: say`${DATABASE} sends its whole ${messageInSentence('table')} to the ${nodeInSentence(to)} node`,
  }),
  scanRequested: (_, self) => ({
    line: 'rebuild.scan',
    says: say`The ${nodeInSentence(self)} node starts a background job to rebuild the index`,
    sends: say`sends a ${messageInSentence('scan')} request to the database to read all rows`,
  }),
  rebuildStarted: (_, self) => ({
    line: 'rebuild.work',
    says: say`The ${nodeInSentence(self)} node processes all rows. This takes ${INDEX_REBUILD_ms / 1000} s, but no user is waiting for it`,
  }),
  rebuildFinished: (_, self) => ({
    line: 'rebuild.publish',
    says: say`The ${nodeInSentence(self)} node finishes the background job`,
    sends: say`sends the rebuilt index to the ${INDEX} node in a ${messageInSentence('publish')} message`,
  }),
  backgroundJobsRecovered: (_, self) =>
    explanation`The ${nodeInSentence(self)} node recovers. Any job that was running is lost`,
}
