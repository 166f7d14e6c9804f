import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { PastryOrTapestryFact } from '../../protocols/overlays/facts.ts'
import { formatIdDigits, sharedPrefixLength } from '../../protocols/overlays/prefix/digits.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import {
  describeMissingDhtReply,
  fewDhtNodesInSentence,
  dhtNodeInSentence as node,
  dhtNodeAtSentenceStart as subject,
} from '../dht/sentences.ts'
import { changedValueInSentence, keyInSentence, say } from '../sentence.ts'
import { formatShortNodeList, overlayKeysInSentence, targetKeyOrIdInSentence } from './phrases.ts'

const LINE_OF_CONTACT = {
  probe: 'probe.learn',
  probeReply: 'repair.learn',
  pastryArrival: 'arrived.learn',
  tapestryInsertion: 'insert.learn',
}
const LINE_OF_COPY = {
  tableRows: 'join.rows',
  leafSet: 'join.leaves',
  surrogateTable: 'join.copy',
  multicast: 'join.reached',
}

/** The sentences that describe the steps of Pastry and Tapestry, the two overlays that route by prefix. */
export const prefixOverlaySentences: SentencesByFactKind<PastryOrTapestryFact, DhtId> = {
  probeAnswered: () => ({ line: 'probe.reply', sends: say`replies with the nodes that it knows` }),
  probeTimedOut: ({ to, isRemoved }, self) => ({
    line: 'repair.forget',
    value: `${to}`,
    says: say`${describeMissingDhtReply(self, to)}${isRemoved ? say` and ${changedValueInSentence('removes it')} from its tables` : []}`,
  }),
  probingFinished: () => ({ line: 'repair.keys' }),
  liveContactLearned: ({ contact, source, isAdded, row }, self) => ({
    line: LINE_OF_CONTACT[source],
    value: `${contact}`,
    says: isAdded
      ? say`${subject(self)} ${changedValueInSentence('adds')} ${node(contact)} to ${row === undefined ? 'its leaf set' : `table row ${row}`}`
      : say`${subject(self)} learns that ${node(contact)} is alive; its tables do not change`,
  }),
  entriesCopied: ({ from, source, added }, self) => ({
    line: LINE_OF_COPY[source],
    value: formatShortNodeList(added),
    says:
      added.length === 0
        ? say`${subject(self)} finds no new entries in the list from ${node(from)}`
        : say`${subject(self)} receives a list from ${node(from)} and ${changedValueInSentence('adds')} ${fewDhtNodesInSentence(added)} to its tables`,
  }),
  tableBuilt: () => [],
  arrivalAnnounced: ({ to }) => ({
    line: 'join.announce',
    value: formatShortNodeList(to),
    sends: say`announces its arrival to ${fewDhtNodesInSentence(to)}`,
  }),

  pastryHopChosen({ task, hop: { next, owner, by }, leafRange, digits }, self) {
    const l = sharedPrefixLength(task.key, self, digits)
    const prefix = formatIdDigits(task.key, digits).slice(0, l + 1)
    const target = targetKeyOrIdInSentence(task)
    const choice = {
      leaves: say`finds ${target} in the range of its leaf set, where ${node(next)} is closest`,
      table: say`picks ${node(next)} from routing table row ${l} to match the prefix “${prefix}” of ${target}`,
      rare: say`has no usable entry for prefix “${prefix}”, but ${node(next)} is closer to ${target}`,
    }[by]
    return [
      {
        line: 'route.inLeaves',
        value: leafRange ? `${task.key} ∈ [${leafRange.join(', ')}]` : 'all nodes in L',
        outcome: by === 'leaves',
      },
      ...(by === 'leaves' ? [] : [{ line: 'route.shl', value: `l = ${l}` }]),
      { line: `route.${by}`, value: `${next}` },
      owner
        ? { line: 'route.deliver', says: say`${subject(self)} knows no node that is numerically closer to ${target}` }
        : { says: say`${subject(self)} ${choice}` },
    ]
  },
  tableRowsSent: ({ to }) => ({ sends: say`sends table rows to ${node(to)}` }),
  leafSetAndTableSent: ({ to }) => ({ sends: say`sends its leaf set and routing table to ${node(to)}` }),

  tapestryHopChosen({ task, hop: { next, owner }, digits }, self) {
    const target = targetKeyOrIdInSentence(task)
    if (owner)
      return {
        line: 'route.deliver',
        says:
          task.do === 'join'
            ? say`${subject(self)}, the surrogate of ${target}, sends its table`
            : say`${subject(self)} is the root of ${target}`,
      }
    const row = sharedPrefixLength(self, next, digits)
    const wanted = formatIdDigits(task.key, digits).charAt(row)
    const found = formatIdDigits(next, digits).charAt(row)
    return [
      { line: 'route.level', value: `l = ${row}` },
      { line: 'route.digit', value: wanted },
      ...(found === wanted ? [] : [{ line: 'route.surrogate', value: found }]),
      {
        line: 'route.table',
        value: `${next}`,
        says:
          found === wanted
            ? say`${subject(self)} picks ${node(next)}, its entry for digit ${wanted} in routing table row ${row}`
            : say`${subject(self)} has no usable entry for digit ${wanted} in row ${row}, so it takes the next digit, ${found}`,
      },
    ]
  },
  surrogateReached: () => [],
  objectPublished: ({ key, value }, self) => ({
    line: 'publish.keep',
    value,
    says: say`${subject(self)} ${changedValueInSentence('stores')} ${keyInSentence(key)} and publishes it`,
  }),
  objectsRepublished: ({ keys }) => ({ sends: say`republishes ${overlayKeysInSentence(keys)}` }),
  objectFound: ({ key }, self) => ({
    line: 'locate.here',
    says: say`${subject(self)} is a server for ${keyInSentence(key)}: it stores the object`,
  }),
  pointerFound: ({ key, server }, self) => ({
    line: 'locate.pointer',
    value: `${server}`,
    says: say`${subject(self)} has a pointer to ${node(server)}, the server of ${keyInSentence(key)}`,
  }),
  pointerStored: ({ key, server }) => ({
    line: 'publish.pointer',
    value: `${key} → ${server}`,
    says: say`It ${changedValueInSentence('stores a pointer')} to ${node(server)}`,
  }),
  pointersSent: ({ keys }) => ({
    line: 'insert.pointers',
    sends: say`hands over pointers for ${overlayKeysInSentence(keys)}`,
  }),
  pointersReceived: ({ keys, from }, self) => ({
    line: 'insert.pointers',
    says: say`${subject(self)} ${changedValueInSentence('stores the pointers')} for ${overlayKeysInSentence(keys)}, received from ${node(from)}`,
  }),
  multicastSent: ({ children }) => ({
    line: 'insert.multicast',
    value: formatShortNodeList(children),
    sends: say`multicasts to ${fewDhtNodesInSentence(children)}`,
  }),
  multicastAckReceived: ({ newcomer, reached }, self) => ({
    line: 'insert.ack',
    says: say`${subject(self)} learns that the multicast about ${node(newcomer)} has reached ${fewDhtNodesInSentence(reached)}`,
  }),
  multicastTimedOut: ({ to }, self) => ({ line: 'insert.multicast', says: describeMissingDhtReply(self, to) }),
  multicastAckSent: ({ parent }) => ({ line: 'insert.ack', sends: say`acknowledges the multicast to ${node(parent)}` }),
  multicastFinished: ({ newcomer }) => ({
    line: 'insert.ack',
    sends: say`tells ${node(newcomer)} which nodes the multicast reached`,
  }),
}
